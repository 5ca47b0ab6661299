package org.hito.operation.year.submission;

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
 * Logs that the submitter has withdrawn an annual plan from the council. The team then revises it, as if the council had
 * sent it back.
 */
@Component
class AnnualPlanRecall implements Recallable {

    private final YearDocuments documents;
    private final OperatingYearRepository operatingYearRepository;
    private final AuditLog auditLog;

    AnnualPlanRecall(YearDocuments documents, OperatingYearRepository operatingYearRepository, AuditLog auditLog) {
        this.documents = documents;
        this.operatingYearRepository = operatingYearRepository;
        this.auditLog = auditLog;
    }

    @Override
    public boolean covers(Item item) {
        return item.kind() == ItemKind.YEAR
                && documents
                        .ofItem(item.id())
                        .filter(it -> it.kind() == YearDocument.Kind.PLAN)
                        .isPresent();
    }

    @Override
    public void recalled(Item item, String grounds) {
        OperatingYear operatingYear = operatingYearRepository.get(
                documents.ofItem(item.id()).orElseThrow().year());
        auditLog.record(YearAuditWriter.of(operatingYear, OperationAuditEvents.YEAR_PLAN_RECALLED)
                .with("item", item.id().toString())
                .with("grounds", grounds));
    }
}
