package org.hito.firms.encounter;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import org.hito.initiative.InitiativeResumed;
import org.hito.initiative.InitiativeStatus;
import org.hito.initiative.Initiatives;
import org.hito.platform.CommunityCalendar;
import org.hito.workflow.engine.Processes;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** On which days firms are asked again what came of an encounter: after three months and after a year (ours). */
@Component
public class FollowUp {

    private static final List<Integer> MONTHS = List.of(3, 12);

    private final EncounterTable table;
    private final Initiatives initiatives;
    private final Processes processes;
    private final CommunityCalendar calendar;

    FollowUp(EncounterTable table, Initiatives initiatives, Processes processes, CommunityCalendar calendar) {
        this.table = table;
        this.initiatives = initiatives;
        this.processes = processes;
        this.calendar = calendar;
    }

    /** The next day; the last one where all of them have passed. */
    public LocalDate next(Encounter it) {
        return it.lastDay().plusMonths(MONTHS.get(Math.min(it.timesAsked(), MONTHS.size() - 1)));
    }

    /** When they are asked; firms are left alone while the initiative rests. */
    public Instant due(Encounter it) {
        return rests(it) ? CommunityCalendar.NEVER : calendar.startOf(next(it));
    }

    public boolean rests(Encounter it) {
        return initiatives.status(it.initiative()) == InitiativeStatus.ON_HOLD;
    }

    /** What came due meanwhile is asked now. */
    @EventListener
    @Transactional(propagation = Propagation.MANDATORY)
    public void on(InitiativeResumed event) {
        table.of(event.initiative()).stream()
                .filter(this::goesOn)
                .forEach(it -> processes.moveTimer(
                        EncounterModel.ID, it.id().toString(), EncounterModel.SALES_DUE, calendar.startOf(next(it))));
    }

    public boolean goesOn(Encounter it) {
        return it.status() == EncounterStatus.TOOK_PLACE && it.timesAsked() < MONTHS.size();
    }

    /** They have been asked; whether they are asked once more. */
    @Transactional(propagation = Propagation.MANDATORY)
    public boolean asked(Encounter it) {
        table.asked(it.id());
        return it.timesAsked() + 1 < MONTHS.size();
    }
}
