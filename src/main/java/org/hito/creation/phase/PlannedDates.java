package org.hito.creation.phase;

import java.time.Instant;
import java.time.LocalDate;
import java.util.Objects;
import java.util.UUID;
import java.util.function.UnaryOperator;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.creation.CreationAuditEvents;
import org.hito.initiative.Initiative;
import org.hito.initiative.Initiatives;
import org.hito.initiative.Phase;
import org.hito.initiative.schedule.LaunchDates;
import org.hito.platform.community.CommunityCalendar;
import org.hito.workflow.engine.Processes;
import org.hito.workflow.task.TaskOperations;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Supplies the planned end of each phase, and moves the due dates and reminders that depend on it. */
@Component
public class PlannedDates {

    private static final String REMINDER = "StartEvent_PlannedDatePassed";

    private final Initiatives initiatives;
    private final CommunityCalendar calendar;
    private final Processes processes;
    private final TaskOperations tasks;
    private final LaunchDates launches;
    private final AuditLog auditLog;

    PlannedDates(
            Initiatives initiatives,
            CommunityCalendar calendar,
            Processes processes,
            TaskOperations tasks,
            LaunchDates launches,
            AuditLog auditLog) {
        this.initiatives = initiatives;
        this.calendar = calendar;
        this.processes = processes;
        this.tasks = tasks;
        this.launches = launches;
        this.auditLog = auditLog;
    }

    /** The end of the day for which the milestone of a phase is planned. Before phase IV, that of the launch. */
    public Instant of(UUID initiative, Phase phase) {
        boolean beforeLaunch =
                phase == Phase.IMPLEMENTATION && initiatives.get(initiative).launchedOn() == null;
        return calendar.endOf(
                beforeLaunch ? launches.of(initiative).planned() : initiatives.planned(initiative, phase));
    }

    /** @param day null to follow the third milestone again */
    void planLaunch(UUID initiative, @Nullable LocalDate day) {
        launches.choose(initiative, day);
        auditLog.record(AuditEntry.of(AuditStream.initiative(initiative), CreationAuditEvents.LAUNCH_PLANNED)
                .with("planned", Objects.toString(day, null))
                .with("date", launches.of(initiative).planned().toString()));
        reschedule(initiative, Phase.IMPLEMENTATION);
    }

    /** Postpones a launch that would not move with the third milestone. */
    void postponeLaunch(Initiative initiative, UnaryOperator<LocalDate> later) {
        LaunchDates.LaunchDate date = launches.of(initiative.id());
        LocalDate day = later.apply(date.planned());
        if (initiative.launchedOn() == null && date.isFixed(initiative) && day.isAfter(date.planned())) {
            planLaunch(initiative.id(), day);
        }
    }

    /** Moves a phase's tasks and reminder to its new date. */
    void reschedule(UUID initiative, Phase phase) {
        Instant due = of(initiative, phase);
        tasks.due(PhaseModels.process(phase), initiative.toString(), due);
        processes.moveTimer(PhaseModels.process(phase), initiative.toString(), REMINDER, due);
    }
}
