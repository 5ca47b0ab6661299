package org.hito.creation.phase.process;

import java.time.LocalDate;
import java.util.Date;
import java.util.UUID;
import org.camunda.bpm.engine.delegate.DelegateExecution;
import org.hito.initiative.Initiatives;
import org.hito.platform.community.CommunityCalendar;
import org.hito.workflow.engine.ModelBean;
import org.springframework.stereotype.Component;

/** Gives the BPMN timer the date on which a paused ("on hold") initiative resumes automatically. */
@Component("holdUntilDate")
public class HoldUntilDate implements ModelBean {

    /** The engine needs a date for every timer; a hold without an end date is ended manually. */
    private static final LocalDate NEVER = LocalDate.of(9999, 1, 1);

    private final Initiatives initiatives;
    private final CommunityCalendar calendar;

    HoldUntilDate(Initiatives initiatives, CommunityCalendar calendar) {
        this.initiatives = initiatives;
        this.calendar = calendar;
    }

    public Date of(DelegateExecution execution) {
        LocalDate until = initiatives
                .get(UUID.fromString(execution.getProcessBusinessKey()))
                .heldUntil();
        return Date.from(calendar.startOf(until == null ? NEVER : until));
    }
}
