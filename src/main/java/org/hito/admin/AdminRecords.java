package org.hito.admin;

import java.util.List;
import org.hito.audit.record.RecordDeclaration;
import org.hito.audit.record.RecordType;
import org.springframework.stereotype.Component;

/** Declares the events of administration: alarms, retries and data exports. */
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
                        IncidentRepairs.SKIPPED));
    }
}
