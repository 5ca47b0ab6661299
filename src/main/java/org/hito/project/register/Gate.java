package org.hito.project.register;

/**
 * The review that ends a project stage and decides whether the project continues. G0 follows the idea, G1 the screening
 * and G2 the detailed plan. G3 ends each execution cycle, and G4 the whole execution.
 */
public enum Gate {
    G0(ProjectStage.IDEA),
    G1(ProjectStage.SCREENING),
    G2(ProjectStage.FORMULATION),
    G3(ProjectStage.EXECUTION),
    G4(ProjectStage.EXECUTION);

    private final ProjectStage stage;

    Gate(ProjectStage stage) {
        this.stage = stage;
    }

    public ProjectStage stage() {
        return stage;
    }

    Gate before() {
        return this == G0 ? G0 : values()[ordinal() - 1];
    }

    Gate after() {
        return values()[ordinal() + 1];
    }
}
