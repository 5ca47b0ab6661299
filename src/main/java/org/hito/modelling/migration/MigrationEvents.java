package org.hito.modelling.migration;

import java.util.List;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditStream;
import org.hito.audit.SharedAuditEvents;
import org.hito.audit.record.ReadRule;
import org.hito.audit.record.RecordDeclaration;
import org.hito.audit.record.RecordType;
import org.hito.modelling.auditevent.ModellingAuditEvents;
import org.hito.modelling.release.ModelRelease;
import org.springframework.stereotype.Component;

/**
 * Declares the audit events of process migrations and their rehearsals (dry runs). The workflow module records what they
 * change.
 */
@Component
class MigrationEvents implements RecordDeclaration {

    static AuditEntry entry(AuditStream stream, String event, ModelRelease release) {
        return AuditEntry.of(stream, event)
                .with("release", release.id().toString())
                .with("number", release.number());
    }

    @Override
    public List<RecordType<?>> recordTypes() {
        return List.of(RecordType.withoutTable("migration")
                .events(ReadRule.TEAM, SharedAuditEvents.INITIATIVE_MIGRATION_REHEARSED)
                .events(ReadRule.READERS, ModellingAuditEvents.INITIATIVE_MIGRATED)
                .events(ModellingAuditEvents.MODEL_MIGRATION_REHEARSED, ModellingAuditEvents.MODEL_MIGRATION_STARTED));
    }
}
