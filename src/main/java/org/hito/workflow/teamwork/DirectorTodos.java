package org.hito.workflow.teamwork;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.annulment.Annulments;
import org.hito.audit.AuditLog;
import org.hito.initiative.Initiatives;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.community.WorkingDays;
import org.hito.platform.text.Excerpts;
import org.hito.workflow.WorkflowAuditEvents;
import org.hito.workflow.task.pending.InAppNotifications;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** Gives an initiative's director the to-dos that Hito raises itself. A key names the occasion, so that each is raised once. */
@Component
public class DirectorTodos {

    private static final int WORKING_DAYS = 10;
    private static final int MAX_DETAILS = 2_000;

    private final TodoTable table;
    private final TodoWriter writer;
    private final Initiatives initiatives;
    private final Annulments annulments;
    private final InAppNotifications notifications;
    private final AuditLog auditLog;
    private final WorkingDays days;
    private final CommunityCalendar calendar;

    DirectorTodos(
            TodoTable table,
            TodoWriter writer,
            Initiatives initiatives,
            Annulments annulments,
            InAppNotifications notifications,
            AuditLog auditLog,
            WorkingDays days,
            CommunityCalendar calendar) {
        this.table = table;
        this.writer = writer;
        this.initiatives = initiatives;
        this.annulments = annulments;
        this.notifications = notifications;
        this.auditLog = auditLog;
        this.days = days;
        this.calendar = calendar;
    }

    /** Does nothing if the to-do exists, or has been completed or annulled. */
    @Transactional(propagation = Propagation.MANDATORY)
    public void raise(String key, UUID initiative, String title, String details) {
        UUID id = id(key);
        if (table.find(id).isPresent() || annulments.find("todo", id).isPresent()) {
            return;
        }
        UUID director = initiatives.get(initiative).directing();
        Recurrence.Occurrence due = new Recurrence.Occurrence(days.plus(calendar.today(), WORKING_DAYS), null);
        String text = Excerpts.within(details, MAX_DETAILS);
        Todo todo = writer.add(id, new NewTodo(initiative, title, text, director, due, null, null, director));
        notifications.put(
                List.of(InAppNotifications.key("person", director)),
                "todo.raised",
                Map.of("title", title, "path", todo.path()),
                initiative);
    }

    /** Completes the to-do once its occasion has passed, or reopens it if that returns. */
    @Transactional(propagation = Propagation.MANDATORY)
    public void setDone(String key, boolean done) {
        table.find(id(key)).filter(it -> it.done() != done).ifPresent(it -> {
            auditLog.record(TeamworkRecords.TODOS.entry(
                    done ? WorkflowAuditEvents.TASK_TODO_COMPLETED : WorkflowAuditEvents.TASK_TODO_REOPENED,
                    table.setDone(it.id(), done)));
            notifications.withdraw(it.path());
        });
    }

    static UUID id(String key) {
        return UUID.nameUUIDFromBytes(key.getBytes(StandardCharsets.UTF_8));
    }
}
