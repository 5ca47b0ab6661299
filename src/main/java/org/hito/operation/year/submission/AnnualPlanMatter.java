package org.hito.operation.year.submission;

import org.hito.audit.AuditLog;
import org.hito.council.item.Item;
import org.hito.council.item.MatterType;
import org.hito.council.round.RoundClosed;
import org.hito.council.round.matter.Recallable;
import org.hito.operation.OperationAuditEvents;
import org.hito.operation.year.OperatingYear;
import org.hito.operation.year.OperatingYearRepository;
import org.hito.operation.year.YearAuditWriter;
import org.springframework.stereotype.Component;

/** Applies the decision on an annual plan to its year. The team revises a recalled plan as if the council had returned it. */
@Component
class AnnualPlanMatter implements Recallable {

    private final OperatingYearRepository operatingYearRepository;
    private final AuditLog auditLog;

    AnnualPlanMatter(OperatingYearRepository operatingYearRepository, AuditLog auditLog) {
        this.operatingYearRepository = operatingYearRepository;
        this.auditLog = auditLog;
    }

    @Override
    public MatterType type() {
        return MatterType.ANNUAL_PLAN;
    }

    @Override
    public void decided(RoundClosed event) {
        String reasons = event.reasons();
        OperatingYear year = operatingYearRepository.change(
                event.item().subject(),
                it -> it.decided(event.outcome(), reasons.isEmpty() ? null : reasons, event.at()));
        auditLog.record(YearAuditWriter.withState(year, OperationAuditEvents.YEAR_DECIDED)
                .with("outcome", event.outcome().name())
                .with("item", event.item().id().toString()));
    }

    @Override
    public void recalled(Item item, String grounds) {
        OperatingYear operatingYear = operatingYearRepository.get(item.subject());
        auditLog.record(YearAuditWriter.of(operatingYear, OperationAuditEvents.YEAR_PLAN_RECALLED)
                .with("item", item.id().toString())
                .with("grounds", grounds));
    }
}
