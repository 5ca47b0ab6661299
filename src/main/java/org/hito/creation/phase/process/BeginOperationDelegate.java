package org.hito.creation.phase.process;

import java.util.UUID;
import org.camunda.bpm.engine.delegate.DelegateExecution;
import org.camunda.bpm.engine.delegate.JavaDelegate;
import org.hito.creation.phase.BeginOperation;
import org.springframework.stereotype.Component;

/** Moves the initiative into operation after its last milestone. */
@Component
class BeginOperationDelegate implements JavaDelegate {

    private final BeginOperation beginOperation;

    BeginOperationDelegate(BeginOperation beginOperation) {
        this.beginOperation = beginOperation;
    }

    @Override
    public void execute(DelegateExecution execution) {
        UUID initiative = UUID.fromString(execution.getProcessBusinessKey());
        beginOperation.execute(initiative);
    }
}
