package org.hito.project.register;

/** The gates that a project passes: all five, or, for a small project, only those that fund it and close it. */
public enum ProjectPath {
    FULL(Gate.G0, "report-results"),
    SHORT(Gate.G2, "close-small-project");

    /** The variable by which {@link ProjectModels#GATING} chooses the path. */
    public static final String VARIABLE = "projectPath";

    private final Gate first;
    private final String resultsForm;

    ProjectPath(Gate first, String resultsForm) {
        this.first = first;
        this.resultsForm = resultsForm;
    }

    public Gate first() {
        return first;
    }

    /** The form in which the team reports the results and lessons. */
    public String resultsForm() {
        return resultsForm;
    }

    public boolean has(Gate gate) {
        return this == FULL || gate == Gate.G2 || gate == Gate.G4;
    }

    /** Whether a project at this gate has an earlier stage to go back to. */
    public boolean hasStageBefore(Gate gate) {
        return this == FULL && gate != Gate.G0;
    }

    Gate after(Gate gate) {
        return this == SHORT ? Gate.G4 : gate.after();
    }
}
