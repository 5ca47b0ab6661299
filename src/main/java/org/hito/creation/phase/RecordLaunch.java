package org.hito.creation.phase;

import java.time.LocalDate;
import java.util.UUID;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.audit.SharedAuditEvents;
import org.hito.initiative.Initiatives;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** Records the date and place of an initiative's official public launch. */
@Component
public class RecordLaunch {

    private final Initiatives initiatives;
    private final AuditLog auditLog;

    RecordLaunch(Initiatives initiatives, AuditLog auditLog) {
        this.initiatives = initiatives;
        this.auditLog = auditLog;
    }

    @Transactional(propagation = Propagation.MANDATORY)
    public void execute(UUID initiative, LocalDate day, String place) {
        initiatives.change(initiative, it -> {
            it.launched(day);
            return it;
        });
        auditLog.record(AuditEntry.of(AuditStream.initiative(initiative), SharedAuditEvents.INITIATIVE_LAUNCHED)
                .with("date", day.toString())
                .with("place", place));
    }
}
