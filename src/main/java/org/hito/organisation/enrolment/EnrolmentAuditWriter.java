package org.hito.organisation.enrolment;

import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.organisation.OrganisationAuditEvents;
import org.hito.workflow.engine.Decisions.Evaluation;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Writes the audit entries of enrolments to the initiative's history. */
@Component
class EnrolmentAuditWriter {

    /** The field for who requested the enrolment, even if another user triggered the check. */
    static final String BY = "requestedBy";

    private final AuditLog auditLog;

    EnrolmentAuditWriter(AuditLog auditLog) {
        this.auditLog = auditLog;
    }

    void requested(Enrolment it) {
        auditLog.record(of(it, OrganisationAuditEvents.ENROLMENT_REQUESTED).with("why", it.why()));
    }

    void checked(Enrolment it, Evaluation evaluation, List<String> reasons) {
        checked(
                it,
                evaluation,
                reasons,
                reasons.isEmpty() ? OrganisationAuditEvents.FIRM_ELIGIBLE : OrganisationAuditEvents.FIRM_NOT_ELIGIBLE);
    }

    /** Logs the verdict on a firm that a form named. */
    void judged(Enrolment it, Evaluation evaluation) {
        String event = switch (it.status()) {
            case ENROLLED -> OrganisationAuditEvents.FIRM_ADMITTED;
            case INCOMPLETE -> OrganisationAuditEvents.FIRM_INCOMPLETE;
            case TO_DECIDE -> OrganisationAuditEvents.FIRM_TO_DECIDE;
            default -> OrganisationAuditEvents.FIRM_NOT_ELIGIBLE;
        };
        checked(it, evaluation, it.reasons(), event);
    }

    void kept(Enrolment it, UUID by, Instant at, String grounds) {
        auditLog.record(decided(it, OrganisationAuditEvents.FIRM_KEPT, by, at).with("grounds", grounds));
    }

    private void checked(Enrolment it, Evaluation evaluation, List<String> reasons, String event) {
        auditLog.record(of(it, event)
                .with("reasons", reasons)
                .with("rules", evaluation.rules())
                .with("inputs", evaluation.inputs())
                .reference(evaluation.reference()));
    }

    void identified(Enrolment it, @Nullable UUID before, UUID after, @Nullable String fit) {
        auditLog.record(of(it, OrganisationAuditEvents.IDENTITY_DECLARED)
                .changed("primaryInitiative", before == null ? null : before.toString(), after.toString())
                .with("fit", fit));
    }

    void ended(Enrolment it, EnrolmentStatus how, @Nullable UUID by, Instant at, @Nullable String grounds) {
        String event = switch (how) {
            case ENROLLED -> OrganisationAuditEvents.FIRM_ENROLLED;
            case LEFT -> grounds == null ? OrganisationAuditEvents.FIRM_LEFT_CLOSED : OrganisationAuditEvents.FIRM_LEFT;
            case DECLINED -> OrganisationAuditEvents.ENROLMENT_DECLINED;
            default -> OrganisationAuditEvents.ENROLMENT_DROPPED;
        };
        auditLog.record(decided(it, event, by, at).with("grounds", grounds));
    }

    /** @param by null if it ended with its initiative */
    private static AuditEntry decided(Enrolment it, String event, @Nullable UUID by, Instant at) {
        return of(it, event)
                .with("decidedBy", by == null ? null : by.toString())
                .with("decidedAt", at.toString());
    }

    private static AuditEntry of(Enrolment it, String event) {
        return AuditEntry.of(AuditStream.initiative(it.initiative()), event)
                .with("enrolment", it.id().toString())
                .with("organisation", it.organisation().toString())
                .with("name", it.firm())
                .with("chainLink", String.valueOf(it.chainLink()))
                .with(BY, it.requestedBy().toString())
                .with("requestedAt", it.requestedAt().toString());
    }
}
