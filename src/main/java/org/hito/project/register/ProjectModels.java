package org.hito.project.register;

import java.util.Map;
import java.util.Set;

/** The keys and element ids of the BPMN models that run a project. */
public final class ProjectModels {

    public static final String GATING = "project-gating";
    public static final String STAGE = "project-stage";
    public static final String SHORT_STAGE = "project-short-stage";
    public static final String GATE = "project-gate";

    public static final Set<String> ALL = Set.of(GATING, STAGE, SHORT_STAGE, GATE);

    /** The form that proposes a small project, and that revises its proposal. */
    public static final String SMALL_PROPOSAL = "propose-small-project";

    /** The first step of {@link #GATE}. The choice of the decider follows it. */
    public static final String ASSESSMENT = "ServiceTask_AssessGate";

    /** The user task in which a person can pass a gate. */
    public static final String APPROVAL = "UserTask_DecideGate";

    /** The user tasks in which a person decides at a gate. */
    public static final Set<String> DECISIONS = Set.of(APPROVAL, "UserTask_DecideUnmet");

    /** The user task that waits while a gate has put the project on hold. */
    public static final String ON_HOLD = "UserTask_ResumeProject";

    private ProjectModels() {}

    /** The variables with which {@link #GATING} starts. */
    public static Map<String, Object> variables(Project project) {
        return Map.of(
                "initiativeId",
                project.initiative().toString(),
                ProjectPath.VARIABLE,
                project.path().name());
    }

    /** The element of {@link #GATING} that calls the stage which ends at this gate. */
    public static String stageOf(ProjectPath path, Gate gate) {
        if (path == ProjectPath.SHORT) {
            return gate == Gate.G2 ? "CallActivity_SmallApproval" : "CallActivity_SmallClosing";
        }
        return switch (gate) {
            case G0 -> "CallActivity_Idea";
            case G1 -> "CallActivity_Screening";
            case G2 -> "CallActivity_Formulation";
            case G3 -> "CallActivity_Execution";
            case G4 -> "CallActivity_Closing";
        };
    }
}
