package org.hito.annulment;

import java.util.List;
import org.hito.audit.record.Amendments;
import org.hito.audit.record.AuditedRows;
import org.hito.audit.record.RecordDeclaration;
import org.hito.audit.record.RecordType;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.stereotype.Component;

/**
 * Declares the tamper check that compares stored annulments with the audit log, for all record types whose rows are deleted
 * when annulled.
 */
@Component
class AnnulmentRecords implements RecordDeclaration {

    private final ObjectProvider<Amendments> amendments;
    private final AuditedRows rows;

    AnnulmentRecords(ObjectProvider<Amendments> amendments, AuditedRows rows) {
        this.amendments = amendments;
        this.rows = rows;
    }

    @Override
    public List<RecordType<?>> recordTypes() {
        return List.of(RecordType.withoutTable("annulment")
                .comparedBy(() -> amendments.getObject().all().stream()
                        .map(Amendments.Declared::records)
                        .distinct()
                        .map(it -> Annulments.comparison(rows, it))
                        .toList()));
    }
}
