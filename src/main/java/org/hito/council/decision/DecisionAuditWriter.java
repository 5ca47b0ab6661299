package org.hito.council.decision;

import java.time.LocalDate;
import java.util.Map;
import java.util.UUID;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.audit.LoggedFilters;
import org.hito.council.CouncilAuditEvents;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Writes the audit entries of the decision register: review dates, logged with the decision, and exports. */
@Component
class DecisionAuditWriter {

    private final AuditLog auditLog;

    DecisionAuditWriter(AuditLog auditLog) {
        this.auditLog = auditLog;
    }

    void reviewed(Decision decision, @Nullable LocalDate due, String grounds) {
        Decision.Review before = decision.review();
        auditLog.record(of(decision, due == null ? CouncilAuditEvents.REVIEW_DONE : CouncilAuditEvents.REVIEW_PLANNED)
                .with("round", decision.id().toString())
                .with("title", decision.title())
                .with("due", text(due))
                .changed("review", before == null ? null : text(before.due()), text(due))
                .with("grounds", grounds));
    }

    void due(ReviewDue review) {
        UUID initiative = review.initiative();
        auditLog.record(
                AuditEntry.of(AuditStream.initiativeOrBody(initiative, review.body()), CouncilAuditEvents.REVIEW_DUE)
                        .with("round", review.round().toString())
                        .with("title", review.title())
                        .with("due", review.due().toString()));
    }

    void exported(String format, Map<String, String> filter) {
        auditLog.record(AuditEntry.of(AuditStream.SYSTEM, CouncilAuditEvents.DECISIONS_EXPORTED)
                .with("format", format)
                .with("filter", LoggedFilters.of(filter)));
    }

    private static AuditEntry of(Decision decision, String event) {
        Decision.About about = decision.initiative();
        return AuditEntry.of(
                about == null ? AuditStream.body(decision.body()) : AuditStream.initiative(about.id()), event);
    }

    private static @Nullable String text(@Nullable LocalDate day) {
        return day == null ? null : day.toString();
    }
}
