package org.hito.project.gate.process;

import java.util.UUID;
import org.camunda.bpm.engine.delegate.DelegateExecution;
import org.camunda.bpm.engine.delegate.JavaDelegate;
import org.hito.project.assessment.GateDecision;
import org.hito.project.assessment.GateDecisions;
import org.hito.project.register.GateResult;
import org.hito.project.register.Projects;
import org.hito.project.register.process.ProjectKey;
import org.springframework.stereotype.Component;

/**
 * Copies the outcome of a council's decision on a project into the process variable {@code gateOutcome}. The decision
 * has already been applied to the project.
 */
@Component
class AdoptResolutionDelegate implements JavaDelegate {

    private final GateDecisions decisions;
    private final Projects projects;

    AdoptResolutionDelegate(GateDecisions decisions, Projects projects) {
        this.decisions = decisions;
        this.projects = projects;
    }

    @Override
    public void execute(DelegateExecution execution) {
        UUID id = ProjectKey.of(execution);
        GateDecision decision = decisions.last(id);
        boolean corrects = decision.rework() && !projects.get(id).isSmall();
        execution.setVariable(
                "gateOutcome",
                corrects ? GateResult.CORRECTION.fact() : decision.outcome().name());
    }
}
