package org.hito.results.change;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.council.item.Item;
import org.hito.council.item.ItemKind;
import org.hito.council.item.SupersededDecisions;
import org.hito.council.round.lifecycle.RoundClosed;
import org.hito.council.round.matter.Recallable;
import org.hito.council.rule.Outcome;
import org.hito.results.ResultAuditEvents;
import org.hito.results.indicator.Indicator;
import org.hito.results.indicator.Indicators;
import org.hito.workflow.task.pending.InAppNotifications;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** Applies the council's decision on a proposed baseline change. */
@Component
class BaselineDecisionListener implements Recallable {

    private static final List<String> TEAM = List.of("director", "professional");

    private final BaselineChanges changes;
    private final Indicators indicators;
    private final SupersededDecisions supersededDecisions;
    private final InAppNotifications inAppNotifications;
    private final AuditLog auditLog;

    BaselineDecisionListener(
            BaselineChanges changes,
            Indicators indicators,
            SupersededDecisions supersededDecisions,
            InAppNotifications inAppNotifications,
            AuditLog auditLog) {
        this.changes = changes;
        this.indicators = indicators;
        this.supersededDecisions = supersededDecisions;
        this.inAppNotifications = inAppNotifications;
        this.auditLog = auditLog;
    }

    @EventListener
    @Transactional(propagation = Propagation.MANDATORY)
    public void on(RoundClosed event) {
        if (event.kind() == ItemKind.STRATEGIC) {
            proposalOf(event.item()).ifPresent(it -> decide(it, event.outcome()));
        }
    }

    /** Finds the proposal of this matter or of one that it supersedes, because the council's latest decision counts. */
    private Optional<BaselineChange> proposalOf(UUID item) {
        return changes.ofItem(item).or(() -> Optional.ofNullable(
                        supersededDecisions.of(List.of(item)).earlier().get(item))
                .flatMap(it -> proposalOf(it.item())));
    }

    /** An adopted baseline is not undone by a later decision. Changing it takes a new proposal. */
    private void decide(BaselineChange seen, Outcome outcome) {
        Indicator indicator = indicators.locked(seen.indicator());
        boolean adopted = outcome == Outcome.APPROVED || outcome == Outcome.APPROVED_WITH_CONDITIONS;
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
    public boolean covers(Item item) {
        return item.kind() == ItemKind.STRATEGIC && changes.ofItem(item.id()).isPresent();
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
