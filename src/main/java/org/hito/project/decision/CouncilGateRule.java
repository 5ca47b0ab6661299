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
                && (macro.is(project.budget().total()) || project.stopped() || wasRefused(project));
    }

    /** Whether the project is at G2 again after the council returned or rejected it. Hito 0.6.0 could give that gate to a person. */
    public boolean isOwedToCouncil(Project project) {
        return project.gate() == Gate.G2 && wasRefused(project);
    }

    private boolean wasRefused(Project project) {
        return decisions.refusedByCouncil(project.initiative()).contains(project.id());
    }
}
