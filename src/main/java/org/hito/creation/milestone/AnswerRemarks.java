package org.hito.creation.milestone;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.UUID;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.creation.CreationAuditEvents;
import org.hito.creation.phase.Remarks;
import org.hito.initiative.Initiative;
import org.hito.initiative.Initiatives;
import org.hito.initiative.Phase;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/**
 * Records that the director has answered the council's remarks on a milestone that was sent back, and which steps of
 * the phase the team will redo. The existing form answers remain.
 */
@Component
public class AnswerRemarks {

    private final Initiatives initiatives;
    private final Remarks remarks;
    private final AuditLog auditLog;

    AnswerRemarks(Initiatives initiatives, Remarks remarks, AuditLog auditLog) {
        this.initiatives = initiatives;
        this.remarks = remarks;
        this.auditLog = auditLog;
    }

    /** @param reopen forms of the steps */
    @Transactional(propagation = Propagation.MANDATORY)
    public void execute(UUID id, Phase phase, List<String> reopen) {
        Initiative initiative = initiatives.get(id);
        int round = initiative.milestone(phase).round() + 1;
        remarks.reopen(id, phase, round, List.copyOf(new LinkedHashSet<>(reopen)));
        auditLog.record(AuditEntry.of(AuditStream.initiative(id), CreationAuditEvents.REMARKS_ANSWERED)
                .with("milestone", phase.milestone())
                .with("round", round)
                .with("steps", reopen));
    }
}
