package org.hito.creation.phase;

import java.util.UUID;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.creation.CreationAuditEvents;
import org.hito.initiative.Initiatives;
import org.hito.initiative.Phase;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/**
 * Moves an initiative into one of its four creation phases, or back into it after the council sent that phase's
 * milestone back for rework.
 */
@Component
public class EnterPhase {

    private final Initiatives initiatives;
    private final AuditLog auditLog;

    EnterPhase(Initiatives initiatives, AuditLog auditLog) {
        this.initiatives = initiatives;
        this.auditLog = auditLog;
    }

    /** The number that the next submission of its milestone will have. */
    @Transactional(propagation = Propagation.MANDATORY)
    public int execute(UUID initiative, Phase phase) {
        int round = initiatives.change(initiative, it -> it.enter(phase));
        auditLog.record(AuditEntry.of(AuditStream.initiative(initiative), CreationAuditEvents.PHASE_ENTERED)
                .with("phase", phase.name())
                .with("round", round));
        return round;
    }
}
