package org.hito.council.round.process;

import java.util.List;
import java.util.UUID;
import org.camunda.bpm.engine.delegate.DelegateExecution;
import org.camunda.bpm.engine.delegate.JavaDelegate;
import org.camunda.bpm.engine.variable.Variables;
import org.hito.council.round.LatestRoundQueries;
import org.hito.council.round.OpenRound;
import org.springframework.stereotype.Component;

/** Opens a round and hands its voting seats to the multi-instance task, without storing them as a variable. */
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
