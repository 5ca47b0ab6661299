package org.hito.project.gate.process;

import org.camunda.bpm.engine.delegate.DelegateExecution;
import org.camunda.bpm.engine.delegate.JavaDelegate;
import org.hito.project.assessment.GateDecisions;
import org.hito.project.register.process.ProjectKey;
import org.springframework.stereotype.Component;

/**
 * Copies the outcome of the council's decision, which is already applied to the project, into the process variable
 * {@code gateOutcome}.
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
