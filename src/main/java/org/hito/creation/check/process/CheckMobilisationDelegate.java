package org.hito.creation.check.process;

import java.util.UUID;
import org.camunda.bpm.engine.delegate.DelegateExecution;
import org.camunda.bpm.engine.delegate.JavaDelegate;
import org.hito.creation.check.CheckMobilisation;
import org.springframework.stereotype.Component;

/**
 * The BPMN service task that checks an initiative's environment and participants at the end of its first phase,
 * mobilisation. It stores the result in the process variable {@code checksMet}.
 */
@Component
class CheckMobilisationDelegate implements JavaDelegate {

    private final CheckMobilisation checkMobilisation;

    CheckMobilisationDelegate(CheckMobilisation checkMobilisation) {
        this.checkMobilisation = checkMobilisation;
    }

    @Override
    public void execute(DelegateExecution execution) {
        UUID initiative = UUID.fromString(execution.getProcessBusinessKey());
        boolean met = checkMobilisation.execute(
                initiative, (Integer) execution.getVariable("round"), execution.getProcessDefinitionId());
        execution.setVariable("checksMet", met);
    }
}
