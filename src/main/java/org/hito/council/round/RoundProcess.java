package org.hito.council.round;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.platform.community.CommunityCalendar;
import org.hito.workflow.engine.Processes;
import org.hito.workflow.task.TaskOperations;
import org.hito.workflow.task.TaskRow;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * Advances the BPMN process {@code council-approval}, with its timers and user tasks, after a council vote has changed.
 */
@Component
public class RoundProcess {

    static final String PROCESS = "council-approval";
    static final String DEADLINE = "BoundaryEvent_RoundDeadline";
    static final String DEADLINE_OF_CHOICE = "BoundaryEvent_ChoiceDeadline";
    static final String ADJOURNMENT = "CatchEvent_AdjournmentOver";

    private static final List<String> TASKS =
            List.of("UserTask_VoteOnMilestone", "UserTask_ChooseAmong", "UserTask_CallAgain");

    private final Processes processes;
    private final TaskOperations tasks;

    RoundProcess(Processes processes, TaskOperations tasks) {
        this.processes = processes;
        this.tasks = tasks;
    }

    /** Starts the process for a matter's first round. */
    public void begin(UUID item, @Nullable UUID initiative) {
        Map<String, Object> facts = new HashMap<>();
        if (initiative != null) {
            facts.put("initiativeId", initiative.toString());
        }
        processes.start(PROCESS, item.toString(), facts);
    }

    /** Suspends the timer that would call an adjourned matter again. */
    public void waitsForSession(UUID item) {
        processes.moveTimer(PROCESS, item.toString(), ADJOURNMENT, CommunityCalendar.NEVER);
    }

    /** Completes the seat's voting task, which also checks whether the round is closed. */
    public void seatDone(UUID item, UUID seat) {
        tasks.completeForSeat(item.toString(), seat);
    }

    /** Gives the seat's voting task to those who may now cast its vote. */
    public void seatPassed(UUID item, RollSeat seat) {
        tasks.reassignSeat(item.toString(), seat.seat(), seat.representatives());
    }

    /** Returns the initiatives that have an open task to vote or to call a body again. */
    public Set<UUID> initiativesWithOpenTasks() {
        return tasks.openAt(PROCESS, TASKS).stream()
                .map(TaskRow::initiative)
                .filter(Objects::nonNull)
                .collect(Collectors.toSet());
    }

    /** Ends the processes of these matters. For a milestone, annual plan or gate, the calling process ends instead. */
    public void withdrawn(List<UUID> items) {
        processes.end(PROCESS, items.stream().map(UUID::toString).toList());
    }

    public void roundClosed(UUID item) {
        processes.sendMessage("council.round-closed", PROCESS, item.toString(), Map.of());
    }

    /** Returns false if no process is waiting for the round any more. */
    public boolean roundResumed(UUID item) {
        return processes.sendMessage("council.round-resumed", PROCESS, item.toString(), Map.of());
    }

    public void deadlineMoved(UUID item, java.time.Instant deadline) {
        processes.moveTimer(PROCESS, item.toString(), DEADLINE, deadline);
        processes.moveTimer(PROCESS, item.toString(), DEADLINE_OF_CHOICE, deadline);
        tasks.due(PROCESS, item.toString(), deadline);
    }

    /** Ends the vote's process, and reopens the task with this form in the process that called it. False if there is none. */
    public boolean returnToTask(UUID item, String form) {
        return processes.returnToTask(form, PROCESS, item.toString());
    }
}
