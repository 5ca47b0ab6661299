package org.hito.annulment.batch;

import java.util.List;
import java.util.Set;
import org.hito.annulment.Annulments;
import org.hito.audit.AuditEntry;
import org.hito.audit.Comparison;
import org.hito.audit.record.AuditedRows;
import org.hito.audit.record.PageContent;
import org.hito.audit.record.ReadRule;
import org.hito.audit.record.RecordDeclaration;
import org.hito.audit.record.RecordType;
import org.springframework.stereotype.Component;

/** Declares the tables, audit log events and page of the data imports that users have confirmed. */
@Component
class ImportBatchRecords implements RecordDeclaration {

    private static final String BATCH = "batch";
    private static final String PAGE = "/confirmed-imports/{id}";

    private final AuditedRows rows;

    ImportBatchRecords(AuditedRows rows) {
        this.rows = rows;
    }

    static AuditEntry entry(String event, ImportBatch batch) {
        return AuditEntry.of(batch.stream(), event)
                .with(BATCH, batch.id().toString())
                .with("importKind", batch.kind())
                .with("file", batch.fileName());
    }

    @Override
    public List<RecordType<?>> recordTypes() {
        String batches = "SELECT id, id AS page FROM import_batch";
        return List.of(RecordType.of(ImportBatch.TYPE, "import_batch")
                .parts("import_item")
                .readableBy(ReadRule.TEAM)
                .address(PAGE)
                .titledBy("file_name")
                .events(AnnulmentAuditEvents.IMPORT_CONFIRMED, AnnulmentAuditEvents.IMPORT_ANNULLED)
                .notCompared(
                        "the list of the records that an import stored",
                        "It only guides an annulment. The records and their annulments are compared.")
                .shownOn(PageContent.list("/audit/imports", ImportBatch.TYPE))
                .comparedBy(() -> List.of(
                        origin(),
                        Annulments.comparison(
                                rows, ImportBatch.TYPE, AnnulmentAuditEvents.IMPORT_ANNULLED, PAGE, BATCH, batches))));
    }

    private Comparison origin() {
        return new Comparison(
                        ImportBatch.TYPE,
                        Set.of(AnnulmentAuditEvents.IMPORT_CONFIRMED),
                        List.of(BATCH),
                        List.of("importKind", "file", "recordedAt", Comparison.AUTHOR),
                        Comparison.Match.LAST,
                        rows.of(PAGE, BATCH, """
                SELECT id AS batch, initiative, kind AS "importKind", file_name AS file, at AS "recordedAt", person AS actor
                FROM import_batch
                """),
                        Comparison.Reading::unlessErased)
                .since("file", "recordedAt");
    }
}
