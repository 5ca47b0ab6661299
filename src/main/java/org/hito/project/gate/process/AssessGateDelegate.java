package org.hito.project.gate.process;

import org.camunda.bpm.engine.delegate.DelegateExecution;
import org.camunda.bpm.engine.delegate.JavaDelegate;
import org.hito.project.gate.AssessGate;
import org.hito.project.register.process.ProjectKey;
import org.springframework.stereotype.Component;

/** Assesses the project and sets the process variable {@code mustMet}: whether all mandatory criteria are met. */
@Component
class AssessGateDelegate implements JavaDelegate {

    private final AssessGate assessGate;

    AssessGateDelegate(AssessGate assessGate) {
        this.assessGate = assessGate;
    }

    @Override
    public void execute(DelegateExecution execution) {
        execution.setVariable(
                "mustMet", assessGate.execute(ProjectKey.of(execution), execution.getProcessDefinitionId()));
    }
}
