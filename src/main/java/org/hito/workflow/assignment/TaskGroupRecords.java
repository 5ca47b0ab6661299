package org.hito.workflow.assignment;

import java.util.List;
import java.util.Set;
import org.hito.audit.Comparison;
import org.hito.audit.record.AuditedRows;
import org.hito.audit.record.RecordDeclaration;
import org.hito.audit.record.RecordType;
import org.hito.workflow.WorkflowAuditEvents;
import org.springframework.stereotype.Component;

/** Declares the record type for the user groups to which the chamber can assign tasks. */
@Component
class TaskGroupRecords implements RecordDeclaration {

    private static final String NAME = "task-group";

    private final AuditedRows rows;

    TaskGroupRecords(AuditedRows rows) {
        this.rows = rows;
    }

    @Override
    public List<RecordType<?>> recordTypes() {
        return List.of(RecordType.of(NAME, "inbox_group")
                .events(
                        WorkflowAuditEvents.TASK_GROUP_CREATED,
                        WorkflowAuditEvents.TASK_GROUP_CHANGED,
                        WorkflowAuditEvents.TASK_GROUP_DELETED)
                .page("/task-groups/{id}")
                .page("/task-groups")
                .titledBy("name")
                .notSearchable("Groups are settings, and one page lists them all")
                .comparedBy(this::comparisons));
    }

    private List<Comparison> comparisons() {
        return List.of(new Comparison(
                NAME,
                Set.of(
                        WorkflowAuditEvents.TASK_GROUP_CREATED,
                        WorkflowAuditEvents.TASK_GROUP_CHANGED,
                        WorkflowAuditEvents.TASK_GROUP_DELETED),
                List.of("taskGroup"),
                List.of("groupKey", "groupName", "members", "groupDeleted"),
                Comparison.Match.LAST,
                rows.of("/task-groups/{id}", "id", """
                        SELECT id, id AS "taskGroup", key AS "groupKey", name AS "groupName", to_json(members) AS "members:json",
                          deleted AS "groupDeleted" FROM inbox_group
                        """),
                Comparison.Reading::unlessErased));
    }
}
