package org.hito.results.change;

import java.util.List;
import java.util.Map;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.council.item.Item;
import org.hito.council.item.MatterType;
import org.hito.council.round.RoundClosed;
import org.hito.council.round.matter.Recallable;
import org.hito.council.rule.Outcome;
import org.hito.results.ResultAuditEvents;
import org.hito.results.indicator.Indicator;
import org.hito.results.indicator.Indicators;
import org.hito.workflow.task.pending.InAppNotifications;
import org.springframework.stereotype.Component;

/** Applies the council's decision on a proposed baseline change. */
@Component
class BaselineMatter implements Recallable {

    private static final List<String> TEAM = List.of("director", "professional");

    private final BaselineChanges changes;
    private final Indicators indicators;
    private final InAppNotifications inAppNotifications;
    private final AuditLog auditLog;

    BaselineMatter(
            BaselineChanges changes, Indicators indicators, InAppNotifications inAppNotifications, AuditLog auditLog) {
        this.changes = changes;
        this.indicators = indicators;
        this.inAppNotifications = inAppNotifications;
        this.auditLog = auditLog;
    }

    @Override
    public MatterType type() {
        return MatterType.BASELINE_CHANGE;
    }

    @Override
    public void decided(RoundClosed event) {
        changes.ofItem(event.item().subject()).ifPresent(it -> decide(it, event.outcome()));
    }

    /** An adopted baseline is not undone by a later decision. Changing it takes a new proposal. */
    private void decide(BaselineChange seen, Outcome outcome) {
        Indicator indicator = indicators.locked(seen.indicator());
        boolean adopted = outcome.approves();
        BaselineChange.Status status = adopted ? BaselineChange.Status.ADOPTED : BaselineChange.Status.REFUSED;
        BaselineChange it = changes.ofItem(seen.item()).orElseThrow();
        if (it.status() == BaselineChange.Status.ADOPTED) {
            return;
        }
        changes.decide(it.id(), status);
        if (adopted) {
            indicators.startSeries(indicator, it.baseline(), it.targets());
        }
        String event = adopted ? ResultAuditEvents.BASELINE_CHANGE_ADOPTED : ResultAuditEvents.BASELINE_CHANGE_REFUSED;
        AuditEntry entry = AuditEntry.of(AuditStream.initiative(indicator.initiative()), event)
                .with("id", indicator.id().toString())
                .with("indicator", indicator.name())
                .with("baseline", it.baseline().value())
                .with("day", it.baseline().on().toString())
                .with("source", it.baseline().source());
        auditLog.record(adopted ? entry.with("allTargets", it.auditTargets()) : entry);
        inAppNotifications.put(
                TEAM.stream()
                        .map(role -> InAppNotifications.key(role, indicator.initiative()))
                        .toList(),
                event,
                Map.of("indicator", indicator.name(), "path", "/indicators/" + indicator.id()),
                indicator.initiative());
    }

    @Override
    public void recalled(Item item, String grounds) {
        BaselineChange it = changes.ofItem(item.id()).orElseThrow();
        Indicator indicator = indicators.locked(it.indicator());
        changes.decide(it.id(), BaselineChange.Status.REFUSED);
        auditLog.record(AuditEntry.of(
                        AuditStream.initiative(indicator.initiative()), ResultAuditEvents.BASELINE_CHANGE_RECALLED)
                .with("id", indicator.id().toString())
                .with("indicator", indicator.name())
                .with("baseline", it.baseline().value())
                .with("day", it.baseline().on().toString())
                .with("grounds", grounds));
    }
}
