package org.hito.creation.phase.process;

import java.util.UUID;
import org.camunda.bpm.engine.delegate.DelegateExecution;
import org.camunda.bpm.engine.delegate.JavaDelegate;
import org.hito.creation.phase.EnterPhase;
import org.springframework.stereotype.Component;

/**
 * The BPMN service task that moves an initiative into the phase of the running process. It sets the variable
 * {@code round} to the number of the phase's next submission to the council.
 */
@Component
class EnterPhaseDelegate implements JavaDelegate {

    private final EnterPhase enterPhase;

    EnterPhaseDelegate(EnterPhase enterPhase) {
        this.enterPhase = enterPhase;
    }

    @Override
    public void execute(DelegateExecution execution) {
        UUID initiative = UUID.fromString(execution.getProcessBusinessKey());
        execution.setVariable("round", enterPhase.execute(initiative, ExecutionPhaseResolver.of(execution)));
    }
}
