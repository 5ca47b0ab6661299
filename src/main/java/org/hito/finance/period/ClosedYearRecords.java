package org.hito.finance.period;

import java.util.List;
import org.hito.annulment.Annulments;
import org.hito.audit.record.AuditedRows;
import org.hito.audit.record.ReadRule;
import org.hito.audit.record.RecordDeclaration;
import org.hito.audit.record.RecordType;
import org.hito.audit.record.RetentionClass;
import org.hito.finance.FinanceAuditEvents;
import org.springframework.stereotype.Component;

/** Declares the record types (entity metadata) for closed financial years, and the audit entries about changes to them. */
@Component
class ClosedYearRecords implements RecordDeclaration {

    private static final String PAGE = "/initiatives/{id}/funding";

    static final RecordType<ClosedYear> TYPE = RecordType.simple(
                    "closed-year", "finance_closed_year", ClosedYear::initiative)
            .readableBy(ReadRule.TEAM)
            .shownWithin(PAGE, "initiative")
            .notSearchable("It has no name; the funding page shows it")
            .events(FinanceAuditEvents.FINANCIAL_YEAR_CLOSED)
            .retainedAs(RetentionClass.MONEY)
            .identifiedBy("closedYear", ClosedYear::id)
            .audited("year", "year", ClosedYear::year)
            .audited("recordedAt", "at", ClosedYear::at)
            .recordedBy("person");

    private final AuditedRows rows;

    ClosedYearRecords(AuditedRows rows) {
        this.rows = rows;
    }

    @Override
    public List<RecordType<?>> recordTypes() {
        String years = "SELECT id, initiative AS page FROM finance_closed_year";
        return List.of(
                TYPE,
                RecordType.withoutTable("closed-year-change")
                        .readableBy(ReadRule.TEAM)
                        .events(FinanceAuditEvents.FINANCIAL_YEAR_REOPENED, FinanceAuditEvents.CLOSED_YEAR_CHANGED)
                        .retainedAs(RetentionClass.MONEY)
                        .comparedBy(() -> List.of(Annulments.comparison(
                                rows,
                                ClosedYears.TYPE,
                                FinanceAuditEvents.FINANCIAL_YEAR_REOPENED,
                                PAGE,
                                "ofInitiative",
                                years))));
    }
}
