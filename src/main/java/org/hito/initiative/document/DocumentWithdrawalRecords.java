package org.hito.initiative.document;

import java.util.List;
import org.hito.annulment.Annulments;
import org.hito.audit.record.AuditedRows;
import org.hito.audit.record.PublishedEvents;
import org.hito.audit.record.ReadRule;
import org.hito.audit.record.RecordDeclaration;
import org.hito.audit.record.RecordType;
import org.hito.initiative.InitiativeAuditEvents;
import org.springframework.stereotype.Component;

/**
 * Declares the record type (entity metadata) for the withdrawal of a file that was uploaded by mistake. The reason may
 * describe the file, so only the initiative's team and auditors read it.
 */
@Component
class DocumentWithdrawalRecords implements RecordDeclaration {

    private static final String DOCUMENT = "document";

    private final AuditedRows auditedRows;

    DocumentWithdrawalRecords(AuditedRows auditedRows) {
        this.auditedRows = auditedRows;
    }

    @Override
    public List<RecordType<?>> recordTypes() {
        String event = InitiativeAuditEvents.DOCUMENT_WITHDRAWN;
        return List.of(RecordType.withoutTable("file-withdrawal")
                .readableBy(ReadRule.TEAM)
                .events(event)
                .with(PublishedEvents.of(DOCUMENT, "/documents/{document}", DOCUMENT)
                        .on("withdrawn", event))
                .comparedBy(() -> List.of(Annulments.comparison(
                        auditedRows,
                        DocumentWithdrawal.TYPE,
                        event,
                        "/documents/{id}/details",
                        DOCUMENT,
                        "SELECT id, id AS page FROM document"))));
    }
}
