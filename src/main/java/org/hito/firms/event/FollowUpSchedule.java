package org.hito.firms.event;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import org.hito.initiative.InitiativeStatus;
import org.hito.initiative.Initiatives;
import org.hito.initiative.event.InitiativeResumed;
import org.hito.platform.community.CommunityCalendar;
import org.hito.workflow.engine.Processes;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** Schedules the sales follow-ups after a firm event: at three months and at one year (Hito's own choice). */
@Component
public class FollowUpSchedule {

    private static final List<Integer> MONTHS = List.of(3, 12);

    private final FirmEventTable table;
    private final Initiatives initiatives;
    private final Processes processes;
    private final CommunityCalendar calendar;

    FollowUpSchedule(FirmEventTable table, Initiatives initiatives, Processes processes, CommunityCalendar calendar) {
        this.table = table;
        this.initiatives = initiatives;
        this.processes = processes;
        this.calendar = calendar;
    }

    /** Returns the date of the next follow-up, or of the last one if all are done. */
    public LocalDate next(FirmEvent it) {
        return it.lastDay().plusMonths(MONTHS.get(Math.min(it.timesAsked(), MONTHS.size() - 1)));
    }

    /** Returns when the next follow-up is due; never while the initiative is on hold. */
    public Instant due(FirmEvent it) {
        return onHold(it) ? CommunityCalendar.NEVER : calendar.startOf(next(it));
    }

    public boolean onHold(FirmEvent it) {
        return initiatives.status(it.initiative()) == InitiativeStatus.ON_HOLD;
    }

    /** Resets the timers, so that follow-ups that fell due during the hold are sent now. */
    @EventListener
    @Transactional(propagation = Propagation.MANDATORY)
    public void on(InitiativeResumed event) {
        table.of(event.initiative()).stream()
                .filter(this::hasFollowUpsLeft)
                .forEach(it -> processes.moveTimer(
                        FirmEventModel.ID, it.id().toString(), FirmEventModel.SALES_DUE, calendar.startOf(next(it))));
    }

    public boolean hasFollowUpsLeft(FirmEvent it) {
        return it.status() == FirmEventStatus.TOOK_PLACE && it.timesAsked() < MONTHS.size();
    }

    /** Counts a follow-up as sent and returns whether another remains. */
    @Transactional(propagation = Propagation.MANDATORY)
    public boolean countFollowUp(FirmEvent it) {
        table.incrementTimesAsked(it.id());
        return it.timesAsked() + 1 < MONTHS.size();
    }
}
