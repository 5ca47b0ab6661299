package org.hito.workflow.teamwork;

import java.time.LocalDate;
import java.util.Map;
import java.util.UUID;
import org.hito.audit.AuditLog;
import org.hito.audit.HistoryEntry;
import org.hito.platform.CurrentUser;
import org.hito.platform.community.CommunityCalendar;
import org.hito.workflow.WorkflowAuditEvents;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Stores and logs new to-dos. The caller checks the permission. */
@Component
public class TodoWriter {

    private final TodoTable table;
    private final AuditLog auditLog;
    private final CurrentUser currentUser;
    private final CommunityCalendar calendar;

    TodoWriter(TodoTable table, AuditLog auditLog, CurrentUser currentUser, CommunityCalendar calendar) {
        this.table = table;
        this.auditLog = auditLog;
        this.currentUser = currentUser;
        this.calendar = calendar;
    }

    /** Gives the current user a to-do that is also shown on the page of the organisation. */
    public void addFollowUp(UUID initiative, UUID organisation, String title, LocalDate due) {
        UUID me = currentUser.person();
        add(new NewTodo(initiative, title, "", me, new Recurrence.Occurrence(due, null), null, organisation, me));
    }

    /** If this audit entry added a follow-up that still exists, moves it to another organisation. */
    public void moveFollowUp(HistoryEntry entry, UUID organisation) {
        Map<String, @Nullable Object> data = entry.data();
        if (entry.event().equals(WorkflowAuditEvents.TASK_TODO_ADDED)
                && data != null
                && data.get("organisation") != null) {
            table.find(UUID.fromString(String.valueOf(data.get("todo"))))
                    .map(it -> table.moveTo(it.id(), organisation))
                    .ifPresent(it ->
                            auditLog.record(TeamworkRecords.TODOS.entry(WorkflowAuditEvents.TASK_TODO_EDITED, it)));
        }
    }

    /** Adds the next occurrence of a to-do, if it repeats. */
    void addNext(Todo todo) {
        todo.next(calendar.today())
                .ifPresent(next -> add(new NewTodo(
                        todo.initiative(),
                        todo.title(),
                        todo.details(),
                        todo.assignee(),
                        next,
                        todo.repeats(),
                        todo.organisation(),
                        todo.createdBy())));
    }

    Todo add(NewTodo values) {
        return add(UUID.randomUUID(), values);
    }

    Todo add(UUID id, NewTodo values) {
        Todo todo = table.add(id, values);
        auditLog.record(TeamworkRecords.TODOS.entry(WorkflowAuditEvents.TASK_TODO_ADDED, todo));
        return todo;
    }
}
