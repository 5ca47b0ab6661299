package org.hito.assurance.finding;

import java.time.Instant;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.springframework.stereotype.Component;

/** Writes the audit entries of findings: auditors' requests for an explanation or correction. */
@Component
class FindingAuditWriter {

    private final AuditLog auditLog;

    FindingAuditWriter(AuditLog auditLog) {
        this.auditLog = auditLog;
    }

    void written(Finding it) {
        auditLog.record(of(it, AssuranceAuditEvents.FINDING_WRITTEN)
                .with("words", it.words())
                .with("entry", it.entry())
                .with("person", it.owner().toString())
                .with("due", it.due().toString())
                .with("setAt", it.writtenAt().toString()));
    }

    void stepAdded(Finding it, Finding.Step step) {
        String event = switch (step.act()) {
            case ANSWERED -> AssuranceAuditEvents.FINDING_ANSWERED;
            case RETURNED -> AssuranceAuditEvents.FINDING_RETURNED;
            case CLOSED -> AssuranceAuditEvents.FINDING_CLOSED;
        };
        auditLog.record(of(it, event)
                .with("words", step.words())
                .with("givenAt", step.at().toString()));
    }

    /** @param it the finding with its new owner and due date */
    void reassigned(Finding it, Instant at) {
        auditLog.record(of(it, AssuranceAuditEvents.FINDING_HANDED_ON)
                .with("person", it.owner().toString())
                .with("due", it.due().toString())
                .with("givenAt", at.toString()));
    }

    /** Another auditor took over the review, because the author can no longer do it. */
    void reviewTaken(Finding it) {
        auditLog.record(of(it, AssuranceAuditEvents.FINDING_REVIEW_TAKEN));
    }

    private static AuditEntry of(Finding it, String event) {
        return AuditEntry.of(AuditStream.SYSTEM, event)
                .with("finding", it.id().toString())
                .with("number", it.number())
                .with("text", it.title());
    }
}
