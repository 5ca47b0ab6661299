package org.hito.creation.importing;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.hito.annulment.batch.ImportAnnulment;
import org.hito.annulment.batch.ImportBatches;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.council.item.MatterType;
import org.hito.council.round.MatterHandler;
import org.hito.council.round.RoundClosed;
import org.hito.creation.CreationAuditEvents;
import org.hito.initiative.Initiatives;
import org.hito.initiative.Team;
import org.hito.initiative.TeamRole;
import org.hito.platform.ActingUser;
import org.hito.platform.CurrentUser;
import org.hito.workflow.task.pending.InAppNotifications;
import org.springframework.stereotype.Component;

/** Applies the council's decision on the confirmation or the annulment of an imported workbook. */
@Component
class WorkbookMatter implements MatterHandler {

    private final ImportedWorkbooks workbooks;
    private final ImportBatches batches;
    private final ImportAnnulment annulment;
    private final Initiatives initiatives;
    private final Team team;
    private final InAppNotifications inAppNotifications;
    private final CurrentUser currentUser;
    private final AuditLog auditLog;

    WorkbookMatter(
            ImportedWorkbooks workbooks,
            ImportBatches batches,
            ImportAnnulment annulment,
            Initiatives initiatives,
            Team team,
            InAppNotifications inAppNotifications,
            CurrentUser currentUser,
            AuditLog auditLog) {
        this.workbooks = workbooks;
        this.batches = batches;
        this.annulment = annulment;
        this.initiatives = initiatives;
        this.team = team;
        this.inAppNotifications = inAppNotifications;
        this.currentUser = currentUser;
        this.auditLog = auditLog;
    }

    @Override
    public MatterType type() {
        return MatterType.IMPORTED_WORKBOOK;
    }

    @Override
    public void decided(RoundClosed event) {
        boolean approved = event.outcome().approves();
        UUID id = event.item().id();
        // The chair may have put the same question to the vote again, which makes a new item.
        UUID itemId = workbooks.ofItem(id).isEmpty()
                ? Objects.requireNonNullElse(event.item().supersedes(), id)
                : id;
        for (ImportedWorkbook past : workbooks.ofItem(itemId)) {
            if (itemId.equals(past.annulmentItem())) {
                decideAnnulment(past, approved);
            } else {
                workbooks.update(
                        past,
                        approved ? InitiativeImport.Confirmation.CONFIRMED : InitiativeImport.Confirmation.REFUSED,
                        id);
                if (!past.summary().isEmpty()) {
                    announce(past, approved ? CreationAuditEvents.PAST_CONFIRMED : CreationAuditEvents.PAST_REFUSED);
                }
            }
        }
    }

    /** The annulment is logged under the person who asked for it, who must still be allowed to annul each record. */
    private void decideAnnulment(ImportedWorkbook past, boolean approved) {
        workbooks.annulmentAsked(past.batch(), null, null, null);
        UUID person = Objects.requireNonNull(past.annulmentAskedBy());
        if (!approved) {
            announce(past, CreationAuditEvents.PAST_ANNULMENT_REFUSED);
        } else if (!team.holds(past.initiative(), person, TeamRole.DIRECTOR)) {
            announce(past, CreationAuditEvents.PAST_ANNULMENT_NOT_APPLIED);
        } else {
            currentUser.as(ActingUser.person(person), () -> {
                annulment.annul(
                        batches.find(past.batch()).orElseThrow(), Objects.requireNonNull(past.annulmentGrounds()));
                return true;
            });
            announce(past, CreationAuditEvents.PAST_ANNULMENT_APPLIED);
        }
    }

    private void announce(ImportedWorkbook past, String event) {
        UUID id = past.initiative();
        auditLog.record(AuditEntry.of(AuditStream.initiative(id), event)
                .with("batch", past.batch().toString()));
        inAppNotifications.put(
                List.of(InAppNotifications.key(TeamRole.DIRECTOR.modelName(), id)),
                event,
                Map.of("name", initiatives.get(id).name(), "path", "/initiatives/" + id + "/arrival"),
                id);
    }
}
