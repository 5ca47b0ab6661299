package org.hito.creation.importing;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.council.item.Item;
import org.hito.council.item.MatterType;
import org.hito.council.round.MatterHandler;
import org.hito.council.round.RoundClosed;
import org.hito.council.rule.Outcome;
import org.hito.creation.CreationAuditEvents;
import org.hito.initiative.Initiatives;
import org.hito.initiative.TeamRole;
import org.hito.workflow.task.pending.InAppNotifications;
import org.springframework.stereotype.Component;

/** Records whether the council confirmed an imported initiative. Its work continues either way. */
@Component
class ImportMatter implements MatterHandler {

    private final InitiativeImportTable importTable;
    private final Initiatives initiatives;
    private final InAppNotifications inAppNotifications;
    private final AuditLog auditLog;
    private final WorkbookMatter workbooks;

    ImportMatter(
            InitiativeImportTable importTable,
            Initiatives initiatives,
            InAppNotifications inAppNotifications,
            AuditLog auditLog,
            WorkbookMatter workbooks) {
        this.importTable = importTable;
        this.initiatives = initiatives;
        this.inAppNotifications = inAppNotifications;
        this.auditLog = auditLog;
        this.workbooks = workbooks;
    }

    @Override
    public MatterType type() {
        return MatterType.IMPORT;
    }

    @Override
    public void decided(RoundClosed event) {
        Item item = event.item();
        // The chair may have put the same matter to the vote again.
        importTable
                .ofItem(item.id())
                .or(() -> Optional.ofNullable(item.supersedes()).flatMap(importTable::ofItem))
                .ifPresent(it -> {
                    importTable.confirmationRequested(it.initiative(), item.id());
                    decide(it, event.outcome());
                });
        workbooks.decided(event);
    }

    private void decide(InitiativeImport initiativeImport, Outcome outcome) {
        boolean confirmed = outcome.approves();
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
