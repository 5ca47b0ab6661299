package org.hito.council.round;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.platform.CommunityCalendar;
import org.hito.workflow.engine.Processes;
import org.hito.workflow.task.InboxTasks;
import org.hito.workflow.task.TaskRow;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Moves the token of {@code council-approval} after the round has changed. */
@Component
public class RoundToken {

    static final String PROCESS = "council-approval";
    static final String DEADLINE = "BoundaryEvent_RoundDeadline";
    static final String DEADLINE_OF_CHOICE = "BoundaryEvent_ChoiceDeadline";
    static final String ADJOURNMENT = "CatchEvent_AdjournmentOver";

    private static final List<String> TASKS =
            List.of("UserTask_VoteOnMilestone", "UserTask_ChooseAmong", "UserTask_CallAgain");

    private final Processes processes;
    private final InboxTasks tasks;

    RoundToken(Processes processes, InboxTasks tasks) {
        this.processes = processes;
        this.tasks = tasks;
    }

    /** Calls the body on an item for the first time. */
    void begin(UUID item, @Nullable UUID initiative) {
        Map<String, Object> facts = new HashMap<>();
        if (initiative != null) {
            facts.put("initiativeId", initiative.toString());
        }
        processes.start(PROCESS, item.toString(), facts);
    }

    /** An adjourned item no longer comes back by itself. */
    void waitsForSession(UUID item) {
        processes.moveTimer(PROCESS, item.toString(), ADJOURNMENT, CommunityCalendar.NEVER);
    }

    /** The seat has done what its task asks for; completing it also asks whether the round is closed. */
    public void seatDone(UUID item, UUID seat) {
        tasks.completeForSeat(item.toString(), seat);
    }

    /** Gives the seat's voting task to those who may now cast its vote. */
    void seatPassed(UUID item, RollSeat seat) {
        tasks.reassignSeat(item.toString(), seat.seat(), seat.representatives());
    }

    /** Initiatives about which somebody is asked to vote, or to call a body again. */
    public Set<UUID> asked() {
        return tasks.openAt(PROCESS, TASKS).stream()
                .map(TaskRow::initiative)
                .filter(Objects::nonNull)
                .collect(Collectors.toSet());
    }

    /** Nobody is asked about these any more. A milestone, a year or a gate ends by the process that put it to the vote. */
    void withdrawn(List<UUID> items) {
        processes.end(PROCESS, items.stream().map(UUID::toString).toList());
    }

    public void roundClosed(UUID item) {
        processes.tell("council.round-closed", PROCESS, item.toString(), Map.of());
    }

    /** False where nothing waits for it any more. */
    boolean roundResumed(UUID item) {
        return processes.tell("council.round-resumed", PROCESS, item.toString(), Map.of());
    }

    void deadlineMoved(UUID item, java.time.Instant deadline) {
        processes.moveTimer(PROCESS, item.toString(), DEADLINE, deadline);
        processes.moveTimer(PROCESS, item.toString(), DEADLINE_OF_CHOICE, deadline);
        tasks.due(PROCESS, item.toString(), deadline);
    }

    /** Ends the vote's process, and reopens the task with this form in the process that called it. False if there is none. */
    boolean returnToTask(UUID item, String form) {
        return processes.returnToTask(form, PROCESS, item.toString());
    }
}
