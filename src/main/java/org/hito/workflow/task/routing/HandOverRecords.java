package org.hito.workflow.task.routing;

import static org.hito.audit.record.ReadRule.READERS;

import java.util.List;
import org.hito.audit.record.ReadRule;
import org.hito.audit.record.RecordDeclaration;
import org.hito.audit.record.RecordType;
import org.hito.workflow.WorkflowAuditEvents;
import org.springframework.stereotype.Component;

/** Declares the audit entries of a task that was handed over, or released by the director. */
@Component
class HandOverRecords implements RecordDeclaration {

    @Override
    public List<RecordType<?>> recordTypes() {
        return List.of(RecordType.withoutTable("task-hand-over")
                .readableBy(READERS)
                .events(WorkflowAuditEvents.TASK_HANDED_OVER)
                .events(ReadRule.TEAM, WorkflowAuditEvents.TASK_RELEASED));
    }
}
