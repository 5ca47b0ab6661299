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
import org.hito.council.item.ItemKind;
import org.hito.council.item.SupersededDecisions;
import org.hito.council.round.lifecycle.RoundClosed;
import org.hito.council.rule.Outcome;
import org.hito.creation.CreationAuditEvents;
import org.hito.initiative.Initiatives;
import org.hito.initiative.Team;
import org.hito.initiative.TeamRole;
import org.hito.platform.ActingUser;
import org.hito.platform.CurrentUser;
import org.hito.workflow.task.pending.InAppNotifications;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** Applies the council's decision on the confirmation or the annulment of an imported workbook. */
@Component
class WorkbookDecisionListener {

    private final ImportedWorkbooks workbooks;
    private final ImportBatches batches;
    private final ImportAnnulment annulment;
    private final SupersededDecisions supersededDecisions;
    private final Initiatives initiatives;
    private final Team team;
    private final InAppNotifications inAppNotifications;
    private final CurrentUser currentUser;
    private final AuditLog auditLog;

    WorkbookDecisionListener(
            ImportedWorkbooks workbooks,
            ImportBatches batches,
            ImportAnnulment annulment,
            SupersededDecisions supersededDecisions,
            Initiatives initiatives,
            Team team,
            InAppNotifications inAppNotifications,
            CurrentUser currentUser,
            AuditLog auditLog) {
        this.workbooks = workbooks;
        this.batches = batches;
        this.annulment = annulment;
        this.supersededDecisions = supersededDecisions;
        this.initiatives = initiatives;
        this.team = team;
        this.inAppNotifications = inAppNotifications;
        this.currentUser = currentUser;
        this.auditLog = auditLog;
    }

    @EventListener
    @Transactional(propagation = Propagation.MANDATORY)
    public void on(RoundClosed event) {
        if (event.kind() != ItemKind.STRATEGIC || event.initiative() == null) {
            return;
        }
        boolean approved = event.outcome() == Outcome.APPROVED || event.outcome() == Outcome.APPROVED_WITH_CONDITIONS;
        UUID itemId = workbooks.ofItem(event.item()).isEmpty() ? earlier(event.item()) : event.item();
        for (ImportedWorkbook past : workbooks.ofItem(itemId)) {
            if (itemId.equals(past.annulmentItem())) {
                decideAnnulment(past, approved);
            } else {
                workbooks.update(
                        past,
                        approved ? InitiativeImport.Confirmation.CONFIRMED : InitiativeImport.Confirmation.REFUSED,
                        event.item());
                if (!past.summary().isEmpty()) {
                    announce(past, approved ? CreationAuditEvents.PAST_CONFIRMED : CreationAuditEvents.PAST_REFUSED);
                }
            }
        }
    }

    /** The chair may have put the same question to the vote again, which makes a new item. */
    private UUID earlier(UUID item) {
        SupersededDecisions.Link link =
                supersededDecisions.of(List.of(item)).earlier().get(item);
        return link == null ? item : link.item();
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
