package org.hito.project.gate.process;

import org.camunda.bpm.engine.delegate.DelegateExecution;
import org.camunda.bpm.engine.delegate.JavaDelegate;
import org.hito.project.assessment.GateDecisions;
import org.hito.project.register.process.ProjectKey;
import org.springframework.stereotype.Component;

/**
 * Copies the outcome of a council's decision on a project into the process variable {@code gateOutcome}. The decision
 * has already been applied to the project.
 */
@Component
class AdoptResolutionDelegate implements JavaDelegate {

    private final GateDecisions decisions;

    AdoptResolutionDelegate(GateDecisions decisions) {
        this.decisions = decisions;
    }

    @Override
    public void execute(DelegateExecution execution) {
        execution.setVariable(
                "gateOutcome",
                decisions.last(ProjectKey.of(execution)).outcome().name());
    }
}
