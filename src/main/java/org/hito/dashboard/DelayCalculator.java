package org.hito.dashboard;

import org.hito.initiative.Phase;
import org.hito.initiative.list.InitiativeList;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.community.WorkingDays;
import org.springframework.stereotype.Component;

/** Calculates by how many working days an initiative is late, from the planned date of its running phase. */
@Component
public class DelayCalculator {

    private final CommunityCalendar calendar;
    private final WorkingDays days;

    DelayCalculator(CommunityCalendar calendar, WorkingDays days) {
        this.calendar = calendar;
        this.days = days;
    }

    /** Returns 0 if it is on time or on hold. */
    public int of(InitiativeList.Row it) {
        Phase phase = it.phase();
        return phase == null || !it.late()
                ? 0
                : days.late(it.milestones().get(phase.ordinal()).planned(), calendar.today());
    }
}
