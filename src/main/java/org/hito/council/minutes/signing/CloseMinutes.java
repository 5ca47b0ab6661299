package org.hito.council.minutes.signing;

import java.util.Map;
import java.util.UUID;
import org.apache.commons.codec.digest.DigestUtils;
import org.hito.council.minutes.Minutes;
import org.hito.council.minutes.MinutesAuditWriter;
import org.hito.council.minutes.MinutesTable;
import org.hito.council.minutes.pdf.MinutesPdf;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** Prints minutes once the chair and secretary have signed them, and stores the PDF so that it never changes. */
@Component
class CloseMinutes {

    private final MinutesTable table;
    private final MinutesAuditWriter auditLog;
    private final MinutesPdf minutesPdf;
    private final ApplicationEventPublisher events;

    CloseMinutes(
            MinutesTable table, MinutesAuditWriter auditLog, MinutesPdf minutesPdf, ApplicationEventPublisher events) {
        this.table = table;
        this.auditLog = auditLog;
        this.minutesPdf = minutesPdf;
        this.events = events;
    }

    @Transactional(propagation = Propagation.MANDATORY)
    public void execute(UUID id) {
        Minutes minutes = table.find(id).orElseThrow();
        String checkpoint = minutesPdf.checkpoint(minutes);
        byte[] spanish = minutesPdf.print(minutes, checkpoint, "es");
        byte[] english = minutesPdf.print(minutes, checkpoint, "en");
        table.close(id, checkpoint, Map.of("es", spanish, "en", english));
        auditLog.closed(minutes, checkpoint, DigestUtils.sha256Hex(spanish), DigestUtils.sha256Hex(english));
        events.publishEvent(new MinutesSigned(id, minutes.body()));
    }
}
