package org.hito.assurance.finding;

import java.time.Instant;
import org.hito.audit.AuditStream;
import org.hito.audit.Trail;
import org.hito.audit.TrailEntry;
import org.springframework.stereotype.Component;

/** Writes the audit entries of findings. */
@Component
class FindingAuditWriter {

    private final Trail trail;

    FindingAuditWriter(Trail trail) {
        this.trail = trail;
    }

    void written(Finding it) {
        trail.record(of(it, "finding.written")
                .with("words", it.words())
                .with("entry", it.entry())
                .with("person", it.owner().toString())
                .with("due", it.due().toString())
                .with("setAt", it.writtenAt().toString()));
    }

    void stepAdded(Finding it, Finding.Step step) {
        trail.record(of(it, "finding." + step.act().name().toLowerCase(java.util.Locale.ROOT))
                .with("words", step.words())
                .with("givenAt", step.at().toString()));
    }

    /** @param it the finding with its new owner and due date */
    void reassigned(Finding it, Instant at) {
        trail.record(of(it, "finding.handed-on")
                .with("person", it.owner().toString())
                .with("due", it.due().toString())
                .with("givenAt", at.toString()));
    }

    /** Another auditor took over the review, because the author can no longer do it. */
    void reviewTaken(Finding it) {
        trail.record(of(it, "finding.review-taken"));
    }

    private static TrailEntry of(Finding it, String event) {
        return TrailEntry.of(AuditStream.SYSTEM, event)
                .with("finding", it.id().toString())
                .with("number", it.number())
                .with("text", it.title());
    }
}
