package org.hito.council.minutes;

import java.util.Map;
import org.hito.council.CouncilAuditEvents;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/**
 * Replaces the text of draft minutes and logs the new digest, so that the latest text can always be verified against the
 * audit log.
 */
@Component
public class RewordMinutes {

    private final MinutesTable table;
    private final CanonicalMinutesText canonical;
    private final MinutesAuditWriter auditLog;

    RewordMinutes(MinutesTable table, CanonicalMinutesText canonical, MinutesAuditWriter auditLog) {
        this.table = table;
        this.canonical = canonical;
        this.auditLog = auditLog;
    }

    /**
     * @param minutes locked
     * @param change the kind of change; its audit entry contains the digest
     * @param details further data for the audit entry
     */
    @Transactional(propagation = Propagation.MANDATORY)
    public void execute(
            Minutes minutes,
            CanonicalMinutesText.Bilingual text,
            Change change,
            Map<String, @Nullable Object> details) {
        String digest = canonical.digest(text.es());
        table.reword(minutes.id(), text, digest);
        auditLog.reworded(minutes, change, details, digest, canonical.digest(text.en()));
    }

    /** The kind of change to the text of a draft. */
    public enum Change {
        WORDED(CouncilAuditEvents.MINUTES_WORDED),
        REDRAFTED(CouncilAuditEvents.MINUTES_REDRAFTED),
        REARRANGED(CouncilAuditEvents.MINUTES_REARRANGED);

        private final String event;

        Change(String event) {
            this.event = event;
        }

        public String event() {
            return event;
        }
    }
}
