package org.hito.council.body;

import java.util.UUID;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.audit.SharedAuditEvents;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeBodyRecords;
import org.hito.initiative.Initiatives;
import org.hito.platform.Permission;
import org.hito.platform.problem.BadInput;
import org.hito.platform.problem.StateConflict;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Assigns an initiative to its promoter council (which decides) or to its advisory council. */
@Component
class InitiativeCouncilAssigner {

    private final PendingMatters pending;
    private final Initiatives initiatives;
    private final CouncilChangeNotifications notifications;
    private final AuditLog auditLog;

    InitiativeCouncilAssigner(
            PendingMatters pending,
            Initiatives initiatives,
            CouncilChangeNotifications notifications,
            AuditLog auditLog) {
        this.pending = pending;
        this.initiatives = initiatives;
        this.notifications = notifications;
        this.auditLog = auditLog;
    }

    void mustTake(UUID id, BodyKind kind) {
        var initiative = initiatives.find(id).orElseThrow(() -> new BadInput("problem.initiative-unknown"));
        if (kind == BodyKind.ADVISORY_COUNCIL && initiative.advisoryBody() != null) {
            throw new StateConflict("problem.advisory-council-exists", initiative.name());
        }
        if (kind == BodyKind.PROMOTER_COUNCIL) {
            movable(initiative).require();
        }
    }

    /** Nobody can avoid a council's verdict by taking the matter to another council. */
    Permission movable(Initiative initiative) {
        UUID council = initiative.body();
        return Permission.granted()
                .unless(
                        council != null && pending.ofInitiative(initiative.id(), council),
                        () -> new StateConflict("problem.rounds-open"));
    }

    /** The next submission goes to the new promoter council. A committee changes nothing. */
    void assign(UUID id, Body body, @Nullable String grounds) {
        if (body.kind() == BodyKind.COMMITTEE) {
            return;
        }
        Initiative now = initiatives.change(id, initiative -> {
            if (body.advisory()) {
                initiative.advisedBy(body.id());
            } else {
                // Checked again under the initiative's lock, which a submission also takes.
                movable(initiative).require();
                notifications.send(initiative, initiative.body(), body.id(), grounds);
                initiative.decidedBy(body.id());
            }
            return initiative;
        });
        AuditEntry named = AuditEntry.of(AuditStream.initiative(id), SharedAuditEvents.COUNCIL_BODY_NAMED)
                .with("body", body.id().toString())
                .with("name", body.name())
                .with("bodyKind", body.kind().name());
        auditLog.record(
                InitiativeBodyRecords.withBodies(grounds == null ? named : named.with("grounds", grounds), now));
    }
}
