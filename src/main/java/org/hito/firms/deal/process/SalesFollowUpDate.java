package org.hito.firms.deal.process;

import java.util.Date;
import java.util.UUID;
import org.camunda.bpm.engine.delegate.DelegateExecution;
import org.hito.firms.event.FirmEvents;
import org.hito.firms.event.FollowUpSchedule;
import org.hito.workflow.engine.ModelBean;
import org.springframework.stereotype.Component;

/** Gives the process model the date of the next sales follow-up. */
@Component("salesDue")
public class SalesFollowUpDate implements ModelBean {

    private final FirmEvents firmEvents;
    private final FollowUpSchedule followUpSchedule;

    SalesFollowUpDate(FirmEvents firmEvents, FollowUpSchedule followUpSchedule) {
        this.firmEvents = firmEvents;
        this.followUpSchedule = followUpSchedule;
    }

    public Date of(DelegateExecution execution) {
        UUID firmEventId = UUID.fromString(execution.getProcessBusinessKey());
        return Date.from(followUpSchedule.due(firmEvents.known(firmEventId)));
    }
}
