package org.hito.council.round.process;

import java.util.UUID;
import org.camunda.bpm.engine.delegate.DelegateExecution;
import org.hito.council.round.lifecycle.LatestRoundQueries;
import org.hito.workflow.engine.ModelBean;
import org.springframework.stereotype.Component;

/** The completion condition of the multi-instance voting task: whether the round is closed. */
@Component("roundClosed")
public class RoundClosedCheck implements ModelBean {

    private final LatestRoundQueries rounds;

    RoundClosedCheck(LatestRoundQueries rounds) {
        this.rounds = rounds;
    }

    public boolean test(DelegateExecution execution) {
        return rounds.isClosed(UUID.fromString(execution.getProcessBusinessKey()));
    }
}
