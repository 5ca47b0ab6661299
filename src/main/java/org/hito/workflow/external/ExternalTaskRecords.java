package org.hito.workflow.external;

import java.util.List;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditStream;
import org.hito.audit.record.ReadRule;
import org.hito.audit.record.RecordDeclaration;
import org.hito.audit.record.RecordType;
import org.hito.workflow.WorkflowAuditEvents;
import org.hito.workflow.validation.ExternalStep;
import org.springframework.stereotype.Component;

/** Declares the audit events of external tasks. Only the initiative's team may read what a worker reported. */
@Component
class ExternalTaskRecords implements RecordDeclaration {

    @Override
    public List<RecordType<?>> recordTypes() {
        return List.of(RecordType.withoutTable("external-task")
                .events(
                        ReadRule.TEAM,
                        WorkflowAuditEvents.EXTERNAL_TASK_FETCHED,
                        WorkflowAuditEvents.EXTERNAL_TASK_COMPLETED,
                        WorkflowAuditEvents.EXTERNAL_TASK_REJECTED,
                        WorkflowAuditEvents.EXTERNAL_TASK_FAILED));
    }

    static AuditEntry entry(String event, ExternalTaskRow task, ExternalStep step) {
        return AuditEntry.of(AuditStream.initiativeOrSystem(task.initiative()), event)
                .with("externalTask", task.id())
                .with("process", task.process())
                .with("element", task.element())
                .with("name", step.name())
                .with("workerTopic", task.topic());
    }
}
