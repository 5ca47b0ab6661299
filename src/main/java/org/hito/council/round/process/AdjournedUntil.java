package org.hito.council.round.process;

import java.util.Date;
import java.util.UUID;
import org.camunda.bpm.engine.delegate.DelegateExecution;
import org.hito.council.round.lifecycle.LatestRoundQueries;
import org.hito.workflow.engine.ModelBean;
import org.springframework.stereotype.Component;

/** Gives the BPMN timer the date on which an adjourned council vote resumes. */
@Component("adjournedUntil")
public class AdjournedUntil implements ModelBean {

    private final LatestRoundQueries rounds;

    AdjournedUntil(LatestRoundQueries rounds) {
        this.rounds = rounds;
    }

    public Date of(DelegateExecution execution) {
        return Date.from(rounds.calledAgain(UUID.fromString(execution.getProcessBusinessKey())));
    }
}
