package org.hito.creation.importing;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.council.item.ItemKind;
import org.hito.council.item.SupersededDecisions;
import org.hito.council.round.lifecycle.RoundClosed;
import org.hito.council.rule.Outcome;
import org.hito.creation.CreationAuditEvents;
import org.hito.initiative.Initiatives;
import org.hito.initiative.TeamRole;
import org.hito.workflow.task.pending.InAppNotifications;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** Records whether the council confirmed an imported initiative. Its work continues either way. */
@Component
class ImportDecisionListener {

    private final InitiativeImportTable importTable;
    private final SupersededDecisions supersededDecisions;
    private final Initiatives initiatives;
    private final InAppNotifications inAppNotifications;
    private final AuditLog auditLog;

    ImportDecisionListener(
            InitiativeImportTable importTable,
            SupersededDecisions supersededDecisions,
            Initiatives initiatives,
            InAppNotifications inAppNotifications,
            AuditLog auditLog) {
        this.importTable = importTable;
        this.supersededDecisions = supersededDecisions;
        this.initiatives = initiatives;
        this.inAppNotifications = inAppNotifications;
        this.auditLog = auditLog;
    }

    @EventListener
    @Transactional(propagation = Propagation.MANDATORY)
    public void on(RoundClosed event) {
        if (event.kind() == ItemKind.STRATEGIC) {
            importTable.ofItem(event.item()).or(() -> again(event.item())).ifPresent(it -> decide(it, event.outcome()));
        }
    }

    /** Finds the import if the chair put the same matter to the vote again. */
    private Optional<InitiativeImport> again(UUID item) {
        return Optional.ofNullable(
                        supersededDecisions.of(List.of(item)).earlier().get(item))
                .flatMap(it -> importTable.ofItem(it.item()))
                .map(it -> {
                    importTable.confirmationRequested(it.initiative(), item);
                    return it;
                });
    }

    private void decide(InitiativeImport initiativeImport, Outcome outcome) {
        boolean confirmed = outcome == Outcome.APPROVED || outcome == Outcome.APPROVED_WITH_CONDITIONS;
        InitiativeImport.Confirmation now =
                confirmed ? InitiativeImport.Confirmation.CONFIRMED : InitiativeImport.Confirmation.REFUSED;
        importTable.settled(initiativeImport.initiative(), now);
        UUID id = initiativeImport.initiative();
        String event = confirmed ? CreationAuditEvents.ARRIVAL_CONFIRMED : CreationAuditEvents.ARRIVAL_REFUSED;
        auditLog.record(AuditEntry.of(AuditStream.initiative(id), event));
        inAppNotifications.put(
                List.of(InAppNotifications.key(TeamRole.DIRECTOR.modelName(), id)),
                event,
                Map.of("name", initiatives.get(id).name(), "path", "/initiatives/" + id + "/arrival"),
                id);
    }
}
