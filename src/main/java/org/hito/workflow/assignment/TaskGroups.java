package org.hito.workflow.assignment;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.platform.RequestCache;
import org.hito.platform.sql.Rows;
import org.hito.workflow.WorkflowAuditEvents;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Loads and stores the user groups to which the chamber can assign tasks. Every change is audited and published as an event. */
@Component
public class TaskGroups {

    /** Published in the transaction that creates, changes or deletes a group. */
    public record Changed(String key) {}

    private final JdbcClient jdbc;
    private final AuditLog auditLog;
    private final ApplicationEventPublisher events;

    TaskGroups(JdbcClient jdbc, AuditLog auditLog, ApplicationEventPublisher events) {
        this.jdbc = jdbc;
        this.auditLog = auditLog;
        this.events = events;
    }

    /** Sorted by name. */
    public List<TaskGroup> all() {
        return RequestCache.read(
                new All(),
                () -> jdbc.sql("SELECT * FROM inbox_group WHERE NOT deleted ORDER BY name, id")
                        .query(Rows.of(TaskGroup.class))
                        .list());
    }

    private record All() {}

    public Optional<TaskGroup> find(String key) {
        return all().stream().filter(it -> it.key().equals(key)).findFirst();
    }

    /** Makes other changes to groups wait until the transaction ends. */
    public void lock() {
        jdbc.sql("SELECT pg_advisory_xact_lock(hashtext('workflow.groups'))")
                .query()
                .singleRow();
    }

    public void add(TaskGroup group) {
        save(group, WorkflowAuditEvents.TASK_GROUP_CREATED);
    }

    public void change(TaskGroup group) {
        save(group, WorkflowAuditEvents.TASK_GROUP_CHANGED);
    }

    public void delete(TaskGroup group) {
        save(group, WorkflowAuditEvents.TASK_GROUP_DELETED);
    }

    private void save(TaskGroup group, String event) {
        boolean deleted = event.equals(WorkflowAuditEvents.TASK_GROUP_DELETED);
        jdbc.sql("""
                        INSERT INTO inbox_group (id, key, name, members, deleted) VALUES (?, ?, ?, ?, ?)
                        ON CONFLICT (id) DO UPDATE SET name = excluded.name, members = excluded.members, deleted = excluded.deleted
                        """)
                .params(group.id(), group.key(), group.name(), group.members().toArray(UUID[]::new), deleted)
                .update();
        auditLog.record(AuditEntry.of(AuditStream.SYSTEM, event)
                .with("taskGroup", group.id().toString())
                .with("groupKey", group.key())
                .with("groupName", group.name())
                .with("members", group.members().stream().map(UUID::toString).toList())
                .with("groupDeleted", deleted));
        events.publishEvent(new Changed(group.key()));
    }
}
