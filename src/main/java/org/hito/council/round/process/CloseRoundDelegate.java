package org.hito.council.round.process;

import java.util.UUID;
import org.camunda.bpm.engine.delegate.DelegateExecution;
import org.camunda.bpm.engine.delegate.JavaDelegate;
import org.hito.council.round.lifecycle.CloseRound;
import org.springframework.stereotype.Component;

/**
 * The BPMN service task that closes a council vote if it is still open. It stores how the vote ended in the process
 * variables {@code outcome} and {@code resolution}.
 */
@Component
class CloseRoundDelegate implements JavaDelegate {

    private final CloseRound closeRound;

    CloseRoundDelegate(CloseRound closeRound) {
        this.closeRound = closeRound;
    }

    @Override
    public void execute(DelegateExecution execution) {
        CloseRound.Ended ended = closeRound.byProcess(UUID.fromString(execution.getProcessBusinessKey()));
        execution.setVariable("outcome", ended.ending().name());
        execution.setVariable(
                "resolution", ended.outcome() == null ? null : ended.outcome().name());
    }
}
