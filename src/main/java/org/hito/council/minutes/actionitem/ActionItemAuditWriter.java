package org.hito.council.minutes.actionitem;

import java.time.Instant;
import java.util.Objects;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.council.CouncilAuditEvents;
import org.springframework.stereotype.Component;

/** Writes the audit entries of action items (tasks assigned in a session's minutes) to their council's audit stream. */
@Component
class ActionItemAuditWriter {

    static final String SETTLED = "settledAt";

    private final AuditLog auditLog;

    ActionItemAuditWriter(AuditLog auditLog) {
        this.auditLog = auditLog;
    }

    void agreed(ActionItem task) {
        auditLog.record(of(task, CouncilAuditEvents.TASK_AGREED)
                .with("agreedAt", task.agreedAt().toString()));
    }

    void dropped(ActionItem task, Instant at) {
        auditLog.record(of(task, CouncilAuditEvents.TASK_DROPPED).with(SETTLED, at.toString()));
    }

    void reported(ActionItem task, AgreedStatus status, String report, Instant at) {
        auditLog.record(of(task, CouncilAuditEvents.TASK_REPORTED)
                .with("agreedStatus", status.name())
                .with("told", report)
                .with(SETTLED, at.toString()));
    }

    private static AuditEntry of(ActionItem task, String event) {
        return AuditEntry.of(AuditStream.body(task.body()), event)
                .with("task", task.id().toString())
                .with("minutes", task.minutes().toString())
                .with("point", task.point())
                .with("text", task.what().text())
                .with("person", Objects.toString(task.what().person(), null))
                .with("name", task.what().name())
                .with("due", task.what().until().toString());
    }
}
