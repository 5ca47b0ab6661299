package org.hito.creation.phase;

import java.time.Instant;
import java.time.LocalDate;
import java.util.UUID;
import org.hito.initiative.Initiatives;
import org.hito.initiative.Phase;
import org.hito.platform.community.CommunityCalendar;
import org.hito.workflow.engine.Processes;
import org.hito.workflow.task.TaskOperations;
import org.springframework.stereotype.Component;

/** Supplies the planned end of each phase, and moves the due dates and reminders that depend on it. */
@Component
public class PlannedDates {

    private static final String REMINDER = "StartEvent_PlannedDatePassed";

    private final Initiatives initiatives;
    private final CommunityCalendar calendar;
    private final Processes processes;
    private final TaskOperations tasks;

    PlannedDates(Initiatives initiatives, CommunityCalendar calendar, Processes processes, TaskOperations tasks) {
        this.initiatives = initiatives;
        this.calendar = calendar;
        this.processes = processes;
        this.tasks = tasks;
    }

    /** The end of the day for which the milestone of a phase is planned. */
    public Instant of(UUID initiative, Phase phase) {
        return calendar.endOf(initiatives.planned(initiative, phase));
    }

    /** Moves a phase's tasks and reminder to its new date. */
    void reschedule(UUID initiative, Phase phase, LocalDate planned) {
        Instant due = calendar.endOf(planned);
        tasks.due(PhaseModels.process(phase), initiative.toString(), due);
        processes.moveTimer(PhaseModels.process(phase), initiative.toString(), REMINDER, due);
    }
}
