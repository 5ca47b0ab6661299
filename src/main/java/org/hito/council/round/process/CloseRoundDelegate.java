package org.hito.council.round.process;

import java.util.UUID;
import org.camunda.bpm.engine.delegate.DelegateExecution;
import org.camunda.bpm.engine.delegate.JavaDelegate;
import org.hito.council.round.CloseRound;
import org.springframework.stereotype.Component;

/** Closes the round if it is still open at its deadline, and passes how it ended to the process's gateways. */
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
