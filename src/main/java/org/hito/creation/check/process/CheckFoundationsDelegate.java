package org.hito.creation.check.process;

import java.util.UUID;
import org.camunda.bpm.engine.delegate.DelegateExecution;
import org.camunda.bpm.engine.delegate.JavaDelegate;
import org.hito.creation.check.CheckFoundations;
import org.springframework.stereotype.Component;

/**
 * The BPMN service task that checks whether the councils and posts that an initiative designed have been created. It
 * stores the result in the process variable {@code checksMet}.
 */
@Component
class CheckFoundationsDelegate implements JavaDelegate {

    private final CheckFoundations checkFoundations;

    CheckFoundationsDelegate(CheckFoundations checkFoundations) {
        this.checkFoundations = checkFoundations;
    }

    @Override
    public void execute(DelegateExecution execution) {
        boolean met = checkFoundations.execute(
                UUID.fromString(execution.getProcessBusinessKey()), (Integer) execution.getVariable("round"));
        execution.setVariable("checksMet", met);
    }
}
