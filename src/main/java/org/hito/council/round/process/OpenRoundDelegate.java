package org.hito.council.round.process;

import java.util.List;
import java.util.UUID;
import org.camunda.bpm.engine.delegate.DelegateExecution;
import org.camunda.bpm.engine.delegate.JavaDelegate;
import org.camunda.bpm.engine.variable.Variables;
import org.hito.council.round.lifecycle.LatestRoundQueries;
import org.hito.council.round.lifecycle.OpenRound;
import org.springframework.stereotype.Component;

/**
 * The BPMN service task that opens a council vote. It passes the ids of the voting seats in a transient variable to the
 * multi-instance user task, which creates one voting task per seat.
 */
@Component
class OpenRoundDelegate implements JavaDelegate {

    private final OpenRound openRound;
    private final LatestRoundQueries rounds;

    OpenRoundDelegate(OpenRound openRound, LatestRoundQueries rounds) {
        this.openRound = openRound;
        this.rounds = rounds;
    }

    @Override
    public void execute(DelegateExecution execution) {
        UUID item = UUID.fromString(execution.getProcessBusinessKey());
        List<String> seats =
                openRound.execute(item).stream().map(UUID::toString).toList();
        execution.setVariable("choosing", rounds.asksToChoose(item));
        execution.setVariable("seats", Variables.untypedValue(seats, true));
    }
}
