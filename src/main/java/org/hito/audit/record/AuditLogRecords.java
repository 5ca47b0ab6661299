package org.hito.audit.record;

import static org.hito.audit.record.ReadRule.READERS;

import java.util.List;
import org.hito.audit.LogAuditEvents;
import org.springframework.stereotype.Component;

/** Declares the events that the audit log writes about itself. */
@Component
class AuditLogRecords implements RecordDeclaration {

    @Override
    public List<RecordType<?>> recordTypes() {
        return List.of(RecordType.withoutTable("audit-log")
                .events(
                        LogAuditEvents.ACCESS_REFUSED,
                        LogAuditEvents.BASELINE_RECORDED,
                        LogAuditEvents.COPY_JOINED,
                        LogAuditEvents.DIFFERENCE_FOUND,
                        LogAuditEvents.DIFFERENCE_RESOLVED,
                        LogAuditEvents.EXPORTED,
                        LogAuditEvents.MESSAGES_HELD,
                        LogAuditEvents.WENT_LIVE,
                        LogAuditEvents.READ,
                        LogAuditEvents.RESTORED_ELSEWHERE,
                        LogAuditEvents.RESTORED,
                        LogAuditEvents.STEPS_RECORDED,
                        LogAuditEvents.STOPPED_SUDDENLY,
                        LogAuditEvents.VERIFIED)
                .events(READERS, LogAuditEvents.VALUE_ERASED));
    }
}
