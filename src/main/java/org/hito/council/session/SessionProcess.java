package org.hito.council.session;

import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.hito.workflow.engine.Processes;
import org.hito.workflow.task.TaskOperations;
import org.hito.workflow.task.pending.InAppNotifications;
import org.springframework.stereotype.Component;

/** Advances the {@code council-session} process and its tasks after a session has changed. */
@Component
public class SessionProcess {

    static final String PROCESS = "council-session";

    private final Processes processes;
    private final TaskOperations tasks;
    private final SessionTable table;

    SessionProcess(Processes processes, TaskOperations tasks, SessionTable table) {
        this.processes = processes;
        this.tasks = tasks;
        this.table = table;
    }

    public void convened(UUID session) {
        processes.start(PROCESS, session.toString(), Map.of());
    }

    /** Moves the task's due date to the session's new time. */
    public void moved(UUID session, Instant planned) {
        tasks.due(PROCESS, session.toString(), planned);
    }

    public void attended(UUID session) {
        tasks.completeElsewhere(session.toString(), "UserTask_RecordAttendance", facts(session));
    }

    /** A point was opened or left out. */
    public void pointTaken(UUID session) {
        tasks.completeElsewhere(session.toString(), "UserTask_OpenSessionItem", facts(session));
    }

    public void officersChanged(UUID session) {
        address(session, SessionOfTask.OFFICER_TASKS, table.get(session).taskAudience());
    }

    public void secretaryLeft(Session session) {
        address(
                session.id(),
                Set.of("UserTask_RecordAttendance"),
                List.of(InAppNotifications.key("chair", session.body())));
    }

    private void address(UUID session, Collection<String> elements, List<String> audience) {
        tasks.openAt(PROCESS, elements).stream()
                .filter(it -> it.businessKey().equals(session.toString()))
                .forEach(it -> tasks.changeAudience(it, audience));
    }

    public void itemSettled(UUID session) {
        processes.sendMessage("council.item-settled", PROCESS, session.toString(), facts(session));
    }

    public void cancelled(UUID session) {
        processes.sendMessage("council.session-cancelled", PROCESS, session.toString(), Map.of());
    }

    /** Completes the closing task or, if the process waits elsewhere, sends it the closing message. */
    public void closed(UUID session) {
        if (!tasks.completeElsewhere(session.toString(), "UserTask_CloseSession", Map.of())) {
            processes.sendMessage("council.session-closed", PROCESS, session.toString(), Map.of());
        }
    }

    /** The process variables that the gateway reads. */
    public Map<String, Object> facts(UUID session) {
        return Map.of("outcome", table.get(session).next().name());
    }
}
