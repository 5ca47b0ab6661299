package org.hito.results.change;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.hito.audit.AuditLog;
import org.hito.council.item.Item;
import org.hito.council.item.MatterType;
import org.hito.council.round.RoundClosed;
import org.hito.council.round.matter.Recallable;
import org.hito.council.rule.Outcome;
import org.hito.platform.ActingUser;
import org.hito.platform.CurrentUser;
import org.hito.register.RowCorrections;
import org.hito.results.ResultAuditEvents;
import org.hito.results.indicator.Indicator;
import org.hito.results.indicator.Indicators;
import org.hito.workflow.task.pending.InAppNotifications;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Applies the council's decision on the correction or the annulment of an indicator. */
@Component
class IndicatorMatter implements Recallable {

    private static final List<String> TEAM = List.of("director", "professional");

    private final IndicatorChanges changes;
    private final Indicators indicators;
    private final RowCorrections rowCorrections;
    private final InAppNotifications inAppNotifications;
    private final CurrentUser currentUser;
    private final AuditLog auditLog;
    private final JsonMapper json;

    IndicatorMatter(
            IndicatorChanges changes,
            Indicators indicators,
            RowCorrections indicatorCorrectionRegister,
            InAppNotifications inAppNotifications,
            CurrentUser currentUser,
            AuditLog auditLog,
            JsonMapper json) {
        this.changes = changes;
        this.indicators = indicators;
        this.rowCorrections = indicatorCorrectionRegister;
        this.inAppNotifications = inAppNotifications;
        this.currentUser = currentUser;
        this.auditLog = auditLog;
        this.json = json;
    }

    @Override
    public MatterType type() {
        return MatterType.INDICATOR_CHANGE;
    }

    @Override
    public void decided(RoundClosed event) {
        UUID initiative = Objects.requireNonNull(event.item().initiative());
        UUID item = event.item().subject();
        changes.ofItem(initiative, item).ifPresent(it -> decide(initiative, item, it, event.outcome()));
    }

    /** A change that was applied stays, whatever is decided later. */
    private void decide(UUID initiative, UUID item, IndicatorChange change, Outcome outcome) {
        if (indicators.withIds(List.of(change.id())).isEmpty() || changes.isAdopted(initiative, item)) {
            return;
        }
        Indicator indicator = indicators.locked(change.id());
        boolean approved = outcome.approves();
        boolean prevented = approved && change.annuls() && rowCorrections.isUsed(change.id());
        String event = prevented
                ? ResultAuditEvents.INDICATOR_CHANGE_NOT_APPLIED
                : approved ? ResultAuditEvents.INDICATOR_CHANGE_ADOPTED : ResultAuditEvents.INDICATOR_CHANGE_REFUSED;
        auditLog.record(IndicatorChanges.entry(event, initiative, item, change));
        if (approved && !prevented) {
            // The change is logged under the person who requested it, not the one who cast the last ballot.
            currentUser.as(ActingUser.person(change.askedBy()), () -> {
                apply(indicator, change);
                return true;
            });
        }
        inAppNotifications.put(
                TEAM.stream()
                        .map(role -> InAppNotifications.key(role, initiative))
                        .toList(),
                event,
                Map.of("indicator", indicator.name(), "path", "/initiatives/" + initiative + "/results"),
                initiative);
    }

    private void apply(Indicator indicator, IndicatorChange change) {
        if (change.annuls()) {
            rowCorrections.annulApproved(change.id(), change.grounds());
            return;
        }
        ObjectNode columns = json.valueToTree(change.columns());
        IndicatorRegister.putTargets(columns, change.applyTo(indicator.running().targets()));
        rowCorrections.correctApproved(change.id(), columns, change.grounds());
    }

    @Override
    public void recalled(Item item, String grounds) {
        UUID initiative = Objects.requireNonNull(item.initiative());
        IndicatorChange change = changes.ofItem(initiative, item.id()).orElseThrow();
        auditLog.record(
                IndicatorChanges.entry(ResultAuditEvents.INDICATOR_CHANGE_RECALLED, initiative, item.id(), change)
                        .with("grounds", grounds));
    }
}
