package org.hito.admin;

import java.util.List;
import org.hito.audit.record.RecordDeclaration;
import org.hito.audit.record.RecordType;
import org.springframework.stereotype.Component;

/**
 * Declares the audit log events of administration: dismissing alarms, repairing failed process steps and exporting
 * data.
 */
@Component
class AdminRecords implements RecordDeclaration {

    @Override
    public List<RecordType<?>> recordTypes() {
        return List.of(RecordType.withoutTable("administration")
                .events(
                        AdminAuditEvents.COMMUNITY_EXPORT_PREPARED,
                        AdminAuditEvents.COMMUNITY_EXPORTED,
                        AdminAuditEvents.ALARMS_HAD_BEEN_PUT_AWAY,
                        AdminAuditEvents.ALARMS_PUT_AWAY,
                        AdminAuditEvents.UPKEEP_RETRIED,
                        AdminAuditEvents.STEP_REASSIGNED,
                        AdminAuditEvents.STEP_SKIPPED,
                        AdminAuditEvents.DUPLICATE_STEP_REMOVED));
    }
}
