package org.hito.creation.phase;

import java.util.Map;
import java.util.UUID;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.audit.SharedAuditEvents;
import org.hito.creation.CreationAuditEvents;
import org.hito.initiative.Initiatives;
import org.hito.initiative.Phase;
import org.hito.initiative.event.InitiativeClosed;
import org.hito.workflow.task.pending.InAppNotifications;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.stereotype.Component;

/** Records in the audit log that a phase or the whole initiative has ended. The cause is in the preceding entry. */
@Component
public class PhaseEndRecorder {

    private final Initiatives initiatives;
    private final InAppNotifications inAppNotifications;
    private final AuditLog auditLog;
    private final ApplicationEventPublisher events;

    PhaseEndRecorder(
            Initiatives initiatives,
            InAppNotifications inAppNotifications,
            AuditLog auditLog,
            ApplicationEventPublisher events) {
        this.initiatives = initiatives;
        this.inAppNotifications = inAppNotifications;
        this.auditLog = auditLog;
        this.events = events;
    }

    public void left(UUID initiative, Phase phase) {
        inAppNotifications.withdraw(
                SharedAuditEvents.INITIATIVE_DELAYED, initiative, Map.of("milestone", phase.milestone()));
        auditLog.record(AuditEntry.of(AuditStream.initiative(initiative), CreationAuditEvents.PHASE_LEFT)
                .with("phase", phase.name()));
    }

    public void closed(UUID initiative) {
        auditLog.record(AuditEntry.of(AuditStream.initiative(initiative), SharedAuditEvents.INITIATIVE_CLOSED)
                .with("closedAt", String.valueOf(initiatives.get(initiative).closedAt())));
        events.publishEvent(new InitiativeClosed(initiative));
    }
}
