package org.hito.council.condition;

import java.time.Instant;
import java.time.LocalDate;
import java.util.Objects;
import java.util.UUID;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.council.CouncilAuditEvents;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * Writes the audit entries of a condition that a council attached to an approval. They go to the initiative's audit
 * stream or, if there is no initiative, to the council's.
 */
@Component
class ConditionAuditWriter {

    /** The field for the time of settlement; its value is null if the condition was reopened. */
    static final String SETTLED = "settledAt";

    private final AuditLog auditLog;

    ConditionAuditWriter(AuditLog auditLog) {
        this.auditLog = auditLog;
    }

    void shown(TrackedCondition condition, TrackedCondition.Evidence evidence) {
        auditLog.record(of(condition, CouncilAuditEvents.CONDITION_SHOWN)
                .with("shown", evidence.text())
                .with("documents", evidence.documents())
                .with("shownAt", evidence.at().toString())
                .with(SETTLED, null));
    }

    void met(TrackedCondition condition, Instant at) {
        auditLog.record(settled(
                condition,
                condition.lapsed() == null ? CouncilAuditEvents.CONDITION_MET : CouncilAuditEvents.CONDITION_MET_LATE,
                at));
    }

    void sentBack(TrackedCondition condition, String grounds, LocalDate due) {
        Instant lapsed = condition.lapsed();
        auditLog.record(dated(condition, CouncilAuditEvents.CONDITION_SENT_BACK, due)
                .with("grounds", grounds)
                .with(SETTLED, lapsed == null ? null : lapsed.toString()));
    }

    void extended(TrackedCondition condition, String grounds, LocalDate due) {
        auditLog.record(dated(condition, CouncilAuditEvents.CONDITION_EXTENDED, due)
                .with("until", due.toString())
                .with("extensions", condition.extensions() + 1)
                .with("grounds", grounds));
    }

    void waived(TrackedCondition condition, String grounds, Instant at) {
        auditLog.record(
                settled(condition, CouncilAuditEvents.CONDITION_WAIVED, at).with("grounds", grounds));
    }

    void motionRequested(TrackedCondition condition, UUID item, @Nullable LocalDate until, String grounds) {
        auditLog.record(of(
                        condition,
                        until == null
                                ? CouncilAuditEvents.CONDITION_WAIVER_ASKED
                                : CouncilAuditEvents.CONDITION_TIME_ASKED)
                .with("item", item.toString())
                .with("until", until == null ? null : until.toString())
                .with("grounds", grounds));
    }

    void waivedByBody(TrackedCondition condition, UUID round, String grounds, Instant at) {
        auditLog.record(settled(condition, CouncilAuditEvents.CONDITION_WAIVED_BY_BODY, at)
                .with("grounds", grounds)
                .with("decision", round.toString()));
    }

    void extendedByBody(TrackedCondition condition, UUID round, String grounds, LocalDate due) {
        auditLog.record(dated(condition, CouncilAuditEvents.CONDITION_EXTENDED_BY_BODY, due)
                .with("grounds", grounds)
                .with("until", due.toString())
                .with("decision", round.toString())
                .with(SETTLED, null));
    }

    void lapsed(TrackedCondition condition, Instant at) {
        auditLog.record(settled(condition, CouncilAuditEvents.CONDITION_LAPSED, at)
                .with("due", condition.due().toString()));
    }

    void reminded(TrackedCondition condition) {
        auditLog.record(of(condition, CouncilAuditEvents.CONDITION_REMINDED)
                .with("due", condition.due().toString()));
    }

    void overtaken(TrackedCondition condition, Instant at) {
        auditLog.record(settled(condition, CouncilAuditEvents.CONDITION_OVERTAKEN, at));
    }

    void reinstated(TrackedCondition condition) {
        auditLog.record(of(condition, CouncilAuditEvents.CONDITION_REINSTATED)
                .with(SETTLED, Objects.toString(condition.lapsed(), null)));
    }

    void dropped(TrackedCondition condition, Instant at) {
        auditLog.record(settled(condition, CouncilAuditEvents.CONDITION_DROPPED, at));
    }

    /** Records that the due date moved by the time the initiative was on hold. */
    void moved(TrackedCondition condition, LocalDate due) {
        auditLog.record(
                dated(condition, CouncilAuditEvents.CONDITION_MOVED, due).with("until", due.toString()));
    }

    /** Records that the due date moved because it had passed when the vote closed. */
    void movedAfterVote(TrackedCondition condition, LocalDate due) {
        auditLog.record(dated(condition, CouncilAuditEvents.CONDITION_MOVED, due)
                .with("until", due.toString())
                .with("beforeClosing", true));
    }

    /** Records that the condition has a new owner. */
    void reassigned(TrackedCondition condition, UUID owner) {
        auditLog.record(of(condition, CouncilAuditEvents.CONDITION_HANDED_ON).with("owner", owner.toString()));
    }

    private static AuditEntry settled(TrackedCondition condition, String event, Instant at) {
        return of(condition, event).with(SETTLED, at.toString());
    }

    private static AuditEntry dated(TrackedCondition condition, String event, LocalDate due) {
        AuditEntry entry = of(condition, event);
        return due.equals(condition.due())
                ? entry
                : entry.changed("due", condition.due().toString(), due.toString());
    }

    private static AuditEntry of(TrackedCondition condition, String event) {
        AuditStream stream = AuditStream.initiativeOrBody(condition.initiative(), condition.body());
        return AuditEntry.of(stream, event)
                .with("condition", condition.id().toString())
                .with("round", condition.round().toString())
                .with("text", condition.text());
    }
}
