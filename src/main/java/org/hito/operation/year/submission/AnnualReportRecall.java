package org.hito.operation.year.submission;

import java.util.Optional;
import org.hito.audit.AuditLog;
import org.hito.council.item.Item;
import org.hito.council.item.ItemKind;
import org.hito.council.round.matter.Recallable;
import org.hito.operation.OperationAuditEvents;
import org.hito.operation.year.OperatingYear;
import org.hito.operation.year.OperatingYearRepository;
import org.hito.operation.year.YearAuditWriter;
import org.hito.operation.year.document.YearDocument;
import org.hito.operation.year.document.YearDocuments;
import org.springframework.stereotype.Component;

/**
 * Reopens the task to write the annual report when its submitter withdraws it from the council. It is not treated as sent
 * back by the council, because the process would then close the year.
 */
@Component
class AnnualReportRecall implements Recallable {

    private final YearDocuments documents;
    private final OperatingYearRepository operatingYearRepository;
    private final AuditLog auditLog;

    AnnualReportRecall(YearDocuments documents, OperatingYearRepository operatingYearRepository, AuditLog auditLog) {
        this.documents = documents;
        this.operatingYearRepository = operatingYearRepository;
        this.auditLog = auditLog;
    }

    @Override
    public boolean covers(Item item) {
        return item.kind() == ItemKind.YEAR
                && documents
                        .ofItem(item.id())
                        .filter(it -> it.kind() == YearDocument.Kind.REPORT)
                        .isPresent();
    }

    @Override
    public void recalled(Item item, String grounds) {
        OperatingYear operatingYear = operatingYearRepository.change(
                documents.ofItem(item.id()).orElseThrow().year(), OperatingYear::reportRecalled);
        auditLog.record(YearAuditWriter.of(operatingYear, OperationAuditEvents.YEAR_REPORT_RECALLED)
                .with("item", item.id().toString())
                .with("grounds", grounds));
    }

    @Override
    public Optional<String> reopenedForm() {
        return Optional.of("report-year");
    }
}
