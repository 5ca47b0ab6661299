package org.hito.firms.deal.process;

import java.util.Date;
import java.util.UUID;
import org.camunda.bpm.engine.delegate.DelegateExecution;
import org.hito.firms.event.Encounters;
import org.hito.firms.event.FollowUp;
import org.hito.workflow.engine.ModelBean;
import org.springframework.stereotype.Component;

/** Gives the process model the date of the next sales follow-up. */
@Component("salesDue")
public class SalesDue implements ModelBean {

    private final Encounters encounters;
    private final FollowUp followUp;

    SalesDue(Encounters encounters, FollowUp followUp) {
        this.encounters = encounters;
        this.followUp = followUp;
    }

    public Date of(DelegateExecution execution) {
        UUID encounter = UUID.fromString(execution.getProcessBusinessKey());
        return Date.from(followUp.due(encounters.known(encounter)));
    }
}
