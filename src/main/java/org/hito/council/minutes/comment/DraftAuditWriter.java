package org.hito.council.minutes.comment;

import java.time.LocalDate;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.council.CouncilAuditEvents;
import org.hito.council.minutes.Minutes;
import org.springframework.stereotype.Component;

/** Writes the audit entries for sharing and commenting on draft minutes. */
@Component
public class DraftAuditWriter {

    private final AuditLog auditLog;

    DraftAuditWriter(AuditLog auditLog) {
        this.auditLog = auditLog;
    }

    public void shared(Minutes minutes, LocalDate until) {
        auditLog.record(of(minutes, CouncilAuditEvents.MINUTES_SHARED).with("until", until.toString()));
    }

    public void commented(Minutes minutes, int point, String text) {
        auditLog.record(of(minutes, CouncilAuditEvents.MINUTES_COMMENTED)
                .with("point", point)
                .with("text", text));
    }

    private static AuditEntry of(Minutes minutes, String event) {
        return AuditEntry.of(AuditStream.body(minutes.body()), event)
                .with("minutes", minutes.id().toString())
                .with("number", minutes.number());
    }
}
