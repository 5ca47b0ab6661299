package org.hito.creation.check.process;

import java.util.UUID;
import org.camunda.bpm.engine.delegate.DelegateExecution;
import org.camunda.bpm.engine.delegate.JavaDelegate;
import org.hito.creation.check.CheckReadiness;
import org.springframework.stereotype.Component;

/**
 * The BPMN service task that checks whether an initiative is ready to operate. It stores the result in the process
 * variable {@code checksMet}.
 */
@Component
class CheckReadinessDelegate implements JavaDelegate {

    private final CheckReadiness checkReadiness;

    CheckReadinessDelegate(CheckReadiness checkReadiness) {
        this.checkReadiness = checkReadiness;
    }

    @Override
    public void execute(DelegateExecution execution) {
        UUID initiative = UUID.fromString(execution.getProcessBusinessKey());
        boolean met = checkReadiness.execute(
                initiative, (Integer) execution.getVariable("round"), execution.getProcessDefinitionId());
        execution.setVariable("checksMet", met);
    }
}
