package org.hito.council.condition;

import java.time.LocalDate;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import org.hito.platform.community.CommunityCalendar;
import org.hito.workflow.engine.Processes;
import org.hito.workflow.task.TaskOperations;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * Starts and advances the {@code condition-follow-up} process, which tracks a condition of a council's approval, and
 * moves its timers when the condition changes.
 */
@Component
class ConditionProcess {

    static final String PROCESS = "condition-follow-up";

    private static final String DUE = "BoundaryEvent_DueDatePassed";
    private static final String REMINDER = "BoundaryEvent_DueDateNear";

    private final Processes processes;
    private final TaskOperations tasks;
    private final ConditionDates dates;
    private final CommunityCalendar calendar;

    ConditionProcess(Processes processes, TaskOperations tasks, ConditionDates dates, CommunityCalendar calendar) {
        this.processes = processes;
        this.tasks = tasks;
        this.dates = dates;
        this.calendar = calendar;
    }

    void begin(UUID condition, @Nullable UUID initiative) {
        Map<String, Object> facts = new HashMap<>();
        if (initiative != null) {
            facts.put("initiativeId", initiative.toString());
        }
        processes.start(PROCESS, condition.toString(), facts);
    }

    void settled(UUID condition) {
        processes.sendMessage("council.condition-settled", PROCESS, condition.toString(), Map.of());
    }

    void dueMoved(UUID condition, LocalDate due) {
        processes.moveTimer(PROCESS, condition.toString(), DUE, dates.endOfDueDate(due));
        processes.moveTimer(PROCESS, condition.toString(), REMINDER, dates.reminder(due));
        tasks.due(PROCESS, condition.toString(), calendar.endOf(due));
    }

    void reassign(UUID condition, UUID before, UUID owner) {
        tasks.transfer(condition.toString(), before, owner);
    }

    void suspendTimers(UUID condition) {
        processes.moveTimer(PROCESS, condition.toString(), DUE, CommunityCalendar.NEVER);
        processes.moveTimer(PROCESS, condition.toString(), REMINDER, CommunityCalendar.NEVER);
    }
}
