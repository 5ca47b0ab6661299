package org.hito.project.decision;

import org.hito.project.assessment.GateDecisions;
import org.hito.project.register.Gate;
import org.hito.project.register.MacroProjects;
import org.hito.project.register.Project;
import org.springframework.stereotype.Component;

/** Says which projects the promoter council decides at the funding gate G2. */
@Component
public class CouncilGateRule {

    private final MacroProjects macro;
    private final GateDecisions decisions;

    CouncilGateRule(MacroProjects macro, GateDecisions decisions) {
        this.macro = macro;
        this.decisions = decisions;
    }

    /** Whether the project is at or before G2, and is large, frozen by a condition, or was returned or rejected by the council. */
    public boolean appliesTo(Project project) {
        return project.gate().compareTo(Gate.G2) <= 0
                && (macro.is(project.budget().total())
                        || project.stopped()
                        || decisions.refusedByCouncil(project.initiative()).contains(project.id()));
    }
}
