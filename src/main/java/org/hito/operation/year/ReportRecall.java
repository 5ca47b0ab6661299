package org.hito.operation.year;

import java.util.Optional;
import org.hito.audit.AuditLog;
import org.hito.council.item.Item;
import org.hito.council.item.ItemKind;
import org.hito.council.round.Recallable;
import org.springframework.stereotype.Component;

/** Reopens the task of a recalled yearly report. The path of a return would close the year. */
@Component
class ReportRecall implements Recallable {

    private final YearPapers papers;
    private final Years years;
    private final AuditLog auditLog;

    ReportRecall(YearPapers papers, Years years, AuditLog auditLog) {
        this.papers = papers;
        this.years = years;
        this.auditLog = auditLog;
    }

    @Override
    public boolean covers(Item item) {
        return item.kind() == ItemKind.YEAR
                && papers.ofItem(item.id())
                        .filter(it -> it.kind() == YearPaper.Kind.REPORT)
                        .isPresent();
    }

    @Override
    public void recalled(Item item, String grounds) {
        Year year = years.change(papers.ofItem(item.id()).orElseThrow().year(), Year::reportRecalled);
        auditLog.record(YearTrail.of(year, YearRecords.REPORT_RECALLED)
                .with("item", item.id().toString())
                .with("grounds", grounds));
    }

    @Override
    public Optional<String> reopenedForm() {
        return Optional.of("report-year");
    }
}
