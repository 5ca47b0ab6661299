package org.hito.publication.version;

import java.time.Instant;
import org.apache.commons.codec.digest.DigestUtils;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.publication.PublicationAuditEvents;
import org.springframework.stereotype.Component;

/** Writes the status changes of a public page's version to the initiative's audit log, each with the page's hash. */
@Component
class VersionAuditWriter {

    private final AuditLog auditLog;

    VersionAuditWriter(AuditLog auditLog) {
        this.auditLog = auditLog;
    }

    void record(String event, PageVersion it, Instant at) {
        auditLog.record(entry(event, it, at));
    }

    void returned(PageVersion it, String remark, Instant at) {
        auditLog.record(entry(PublicationAuditEvents.RETURNED, it, at).with("grounds", remark));
    }

    private static AuditEntry entry(String event, PageVersion it, Instant at) {
        return AuditEntry.of(AuditStream.initiative(it.initiative()), event)
                .with("id", it.id().toString())
                .with("number", it.number())
                .with("digest", it.digest())
                .with("answersHash", DigestUtils.sha256Hex(it.answers().toString()))
                .with("preparedBy", it.preparedBy().toString())
                .with("decidedAt", at.toString());
    }
}
