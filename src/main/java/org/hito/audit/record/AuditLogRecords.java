package org.hito.audit.record;

import static org.hito.audit.record.ReadRule.READERS;

import java.util.List;
import org.hito.audit.MessageHold;
import org.hito.audit.RecordAlarms;
import org.springframework.stereotype.Component;

/** Declares the events that the audit log writes about itself. */
@Component
class AuditLogRecords implements RecordDeclaration {

    @Override
    public List<RecordType<?>> recordTypes() {
        return List.of(RecordType.withoutTable("audit-log")
                .events(
                        "access.refused",
                        RecordedBaselines.EVENT,
                        "audit.copy-joined",
                        RecordAlarms.FOUND,
                        RecordAlarms.RESOLVED,
                        "audit.exported",
                        MessageHold.HELD,
                        MessageHold.WENT_LIVE,
                        "audit.read",
                        "audit.restored-elsewhere",
                        "audit.restored",
                        "audit.steps-recorded",
                        "audit.stopped-suddenly",
                        "audit.verified")
                .events(READERS, "audit.value-erased"));
    }
}
