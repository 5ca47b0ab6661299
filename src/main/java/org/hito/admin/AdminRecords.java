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
                        "community.export-prepared",
                        "community.exported",
                        "upkeep.alarms-had-been-put-away",
                        "upkeep.alarms-put-away",
                        IncidentRepairs.RETRIED,
                        IncidentRepairs.REASSIGNED,
                        IncidentRepairs.SKIPPED,
                        IncidentRepairs.DUPLICATE_REMOVED));
    }
}
