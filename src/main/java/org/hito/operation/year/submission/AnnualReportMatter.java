package org.hito.operation.year.submission;

import java.util.EnumSet;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.hito.audit.AuditLog;
import org.hito.council.item.Item;
import org.hito.council.item.MatterType;
import org.hito.council.round.RoundClosed;
import org.hito.council.round.matter.Recallable;
import org.hito.council.rule.Vote;
import org.hito.operation.OperationAuditEvents;
import org.hito.operation.year.OperatingYear;
import org.hito.operation.year.OperatingYearRepository;
import org.hito.operation.year.YearAuditWriter;
import org.hito.operation.year.document.YearSubmissionTexts;
import org.springframework.stereotype.Component;

/** Applies the decision on an annual report. A recall reopens its task, because a return would close the year. */
@Component
class AnnualReportMatter implements Recallable {

    private final OperatingYearRepository operatingYearRepository;
    private final AuditLog auditLog;
    private final AnnualPlanMatter plan;
    private final YearSubmissionTexts text;

    AnnualReportMatter(
            OperatingYearRepository operatingYearRepository,
            AuditLog auditLog,
            AnnualPlanMatter plan,
            YearSubmissionTexts text) {
        this.operatingYearRepository = operatingYearRepository;
        this.auditLog = auditLog;
        this.plan = plan;
        this.text = text;
    }

    @Override
    public MatterType type() {
        return MatterType.ANNUAL_REPORT;
    }

    @Override
    public void decided(RoundClosed event) {
        plan.decided(event);
    }

    @Override
    public void recalled(Item item, String grounds) {
        OperatingYear operatingYear = operatingYearRepository.change(item.subject(), OperatingYear::reportRecalled);
        auditLog.record(YearAuditWriter.of(operatingYear, OperationAuditEvents.YEAR_REPORT_RECALLED)
                .with("item", item.id().toString())
                .with("grounds", grounds));
    }

    @Override
    public Optional<String> reopenedForm() {
        return Optional.of("report-year");
    }

    /** Rejecting the report closes the initiative, which voters should know beforehand. */
    @Override
    public Map<Vote, String> voteLabels() {
        return EnumSet.complementOf(EnumSet.of(Vote.ABSTAIN)).stream()
                .collect(Collectors.toMap(it -> it, it -> text.message("operation.answer." + it)));
    }
}
