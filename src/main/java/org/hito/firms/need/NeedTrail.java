package org.hito.firms.need;

import org.hito.audit.AuditStream;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditEntry;
import org.springframework.stereotype.Component;

/** Writes the audit entries about needs. */
@Component
class NeedTrail {

    private final AuditLog auditLog;

    NeedTrail(AuditLog auditLog) {
        this.auditLog = auditLog;
    }

    void recorded(Need it) {
        auditLog.record(about(it, it.source() == NeedSource.FIRM ? "business.need-told" : "business.need-recorded")
                .with("area", it.area() == null ? null : it.area().name())
                .with("source", it.source().name())
                .with("organisation", it.firm() == null ? null : it.firm().id().toString())
                .with("day", it.saidOn().toString()));
    }

    void dropped(Need it) {
        auditLog.record(about(it, "business.need-dropped"));
    }

    void answered(Need it, Answer answer) {
        boolean nothing = answer.kind() == AnswerKind.NOTHING;
        auditLog.record(about(it, nothing ? "business.need-not-answered" : "business.need-answered")
                .with("answer", answer.id().toString())
                .with("kind", answer.kind().name())
                .with("about", answer.about() == null ? null : answer.about().toString())
                .with("with", answer.name())
                .with("words", answer.words()));
    }

    private static AuditEntry about(Need it, String event) {
        return AuditEntry.of(AuditStream.initiative(it.initiative()), event)
                .with("need", it.id().toString())
                .with("firm", it.firm() == null ? null : it.firm().name())
                .with("what", it.what());
    }
}
