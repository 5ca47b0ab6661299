package org.hito.firms.need;

import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.firms.FirmAuditEvents;
import org.springframework.stereotype.Component;

/** Writes the audit entries about firms' needs and the initiative's responses to them. */
@Component
class NeedAuditWriter {

    private final AuditLog auditLog;

    NeedAuditWriter(AuditLog auditLog) {
        this.auditLog = auditLog;
    }

    void recorded(Need it) {
        auditLog.record(about(
                        it, it.source() == NeedSource.FIRM ? FirmAuditEvents.NEED_TOLD : FirmAuditEvents.NEED_RECORDED)
                .with("area", it.area() == null ? null : it.area().name())
                .with("source", it.source().name())
                .with("organisation", it.firm() == null ? null : it.firm().id().toString())
                .with("day", it.saidOn().toString()));
    }

    void dropped(Need it) {
        auditLog.record(about(it, FirmAuditEvents.NEED_DROPPED));
    }

    void answered(Need it, NeedAnswer needAnswer) {
        boolean nothing = needAnswer.kind() == AnswerKind.NOTHING;
        auditLog.record(about(it, nothing ? FirmAuditEvents.NEED_NOT_ANSWERED : FirmAuditEvents.NEED_ANSWERED)
                .with("answer", needAnswer.id().toString())
                .with("kind", needAnswer.kind().name())
                .with(
                        "about",
                        needAnswer.about() == null ? null : needAnswer.about().toString())
                .with("with", needAnswer.name())
                .with("words", needAnswer.words()));
    }

    private static AuditEntry about(Need it, String event) {
        return AuditEntry.of(AuditStream.initiative(it.initiative()), event)
                .with("need", it.id().toString())
                .with("firm", it.firm() == null ? null : it.firm().name())
                .with("what", it.what());
    }
}
