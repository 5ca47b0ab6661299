package org.hito.council.round.process;

import java.util.Date;
import java.util.UUID;
import org.camunda.bpm.engine.delegate.DelegateExecution;
import org.hito.council.round.lifecycle.LatestRoundQueries;
import org.hito.workflow.engine.ModelBean;
import org.springframework.stereotype.Component;

/** Supplies the date of an open round's deadline timer. */
@Component("roundDeadline")
public class RoundDeadline implements ModelBean {

    private final LatestRoundQueries rounds;

    RoundDeadline(LatestRoundQueries rounds) {
        this.rounds = rounds;
    }

    public Date of(DelegateExecution execution) {
        return Date.from(rounds.deadline(UUID.fromString(execution.getProcessBusinessKey())));
    }
}
