package org.hito.council.body;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.council.CouncilAuditEvents;
import org.hito.council.rule.CouncilRule;
import org.hito.council.rule.RuleFields;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Writes the audit entries of a council or committee: changes to its seats, their holders and its voting rule. */
@Component
class BodyAuditWriter {

    static final String TERM_ENDS = "termEnds";
    static final String RETIRED_ON = "retiredOn";
    static final String FORMER_NAMES = "formerNames";

    private final AuditLog auditLog;

    BodyAuditWriter(AuditLog auditLog) {
        this.auditLog = auditLog;
    }

    void added(Body body, LocalDate from) {
        auditLog.record(of(body.id(), CouncilAuditEvents.BODY_ADDED)
                .with("name", body.name())
                .with("kind", body.kind().name())
                .with(
                        "initiative",
                        body.initiative() == null ? null : body.initiative().toString())
                .with("version", 1)
                .with("from", from.toString())
                .with("rule", RuleFields.of(body.rule())));
    }

    void renamed(Body before, String name, List<Map<String, String>> formerNames) {
        auditLog.record(of(before.id(), CouncilAuditEvents.BODY_RENAMED)
                .with("name", name)
                .with("kind", before.kind().name())
                .with("formerName", before.name())
                .with(FORMER_NAMES, formerNames));
    }

    void retired(Body body, LocalDate day, String grounds) {
        auditLog.record(of(body.id(), CouncilAuditEvents.BODY_RETIRED)
                .with("name", body.name())
                .with(RETIRED_ON, day.toString())
                .with("grounds", grounds));
    }

    void reinstated(Body body) {
        auditLog.record(of(body.id(), CouncilAuditEvents.BODY_REINSTATED).with("name", body.name()));
    }

    void renamed(Seat before, String institution, Sector sector) {
        auditLog.record(of(before.body(), CouncilAuditEvents.SEAT_RENAMED)
                .with("seat", before.id().toString())
                .with("institution", institution)
                .with("sector", sector.name())
                .with("formerName", before.institution()));
    }

    void retired(Seat seat, LocalDate day, String grounds) {
        auditLog.record(seat(seat, CouncilAuditEvents.SEAT_RETIRED)
                .with(RETIRED_ON, day.toString())
                .with("grounds", grounds));
    }

    void ruleChanged(Body body, CouncilRule before, RuleVersion next) {
        auditLog.record(of(body.id(), CouncilAuditEvents.RULE_CHANGED)
                .with("name", body.name())
                .with("version", next.version())
                .with("from", next.from().toString())
                .changed("rule", RuleFields.of(before), RuleFields.of(next.rule())));
    }

    void added(Seat seat) {
        auditLog.record(seat(seat, CouncilAuditEvents.SEAT_ADDED)
                .with("position", seat.position().name())
                .with("sector", seat.sector().name())
                .with("firm", seat.firm() == null ? null : seat.firm().toString()));
    }

    void given(Seat seat, UUID holder, LocalDate since, @Nullable FirmPost post, @Nullable LocalDate termEnds) {
        auditLog.record(seat(seat, CouncilAuditEvents.SEAT_GIVEN)
                .with("holder", holder.toString())
                .with("since", since.toString())
                .with("tenure", holder.toString())
                .with("post", post == null ? null : post.name())
                .with(TERM_ENDS, Objects.toString(termEnds, null)));
    }

    void termChanged(Seat seat, @Nullable LocalDate termEnds) {
        auditLog.record(seat(seat, CouncilAuditEvents.SEAT_TERM_CHANGED)
                .with("holder", String.valueOf(seat.holder()))
                .with("since", String.valueOf(seat.since()))
                .with(TERM_ENDS, Objects.toString(termEnds, null)));
    }

    /** A tenure that ends before it began is cancelled entirely. */
    void taken(Seat seat, BodyTable.Tenure tenure, LocalDate until) {
        auditLog.record(seat(seat, CouncilAuditEvents.SEAT_TAKEN)
                .with("holder", tenure.holder().toString())
                .with("since", tenure.since().toString())
                .with("until", until.toString())
                .with(
                        "tenure",
                        tenure.since().isAfter(until) ? null : tenure.holder().toString()));
    }

    void chairGiven(Seat seat, LocalDate from, UUID round) {
        auditLog.record(seat(seat, CouncilAuditEvents.CHAIR_ELECTED)
                .with("since", from.toString())
                .with("round", round.toString()));
    }

    void chairEnded(Seat seat, LocalDate since, LocalDate until) {
        auditLog.record(seat(seat, CouncilAuditEvents.CHAIR_ENDED)
                .with("since", since.toString())
                .with("until", until.toString()));
    }

    void substituteGiven(Seat seat, Seat.Substitute substitute) {
        auditLog.record(seat(seat, CouncilAuditEvents.SUBSTITUTE_GIVEN)
                .with("substitute", substitute.person().toString())
                .with("since", substitute.since().toString())
                .with("until", text(substitute.until()))
                .with("standIn", substitute.person().toString())
                .with("standInUntil", text(substitute.until())));
    }

    /** A substitution that ends before it began is cancelled entirely. */
    void substituteTaken(Seat seat, BodyTable.Tenure substitute, LocalDate until) {
        boolean never = substitute.since().isAfter(until);
        auditLog.record(seat(seat, CouncilAuditEvents.SUBSTITUTE_TAKEN)
                .with("substitute", substitute.holder().toString())
                .with("since", substitute.since().toString())
                .with("until", until.toString())
                .with("standIn", never ? null : substitute.holder().toString())
                .with("standInUntil", never ? null : until.toString()));
    }

    private static @Nullable String text(@Nullable LocalDate day) {
        return day == null ? null : day.toString();
    }

    private static AuditEntry seat(Seat seat, String event) {
        return of(seat.body(), event).with("seat", seat.id().toString()).with("institution", seat.institution());
    }

    private static AuditEntry of(UUID body, String event) {
        return AuditEntry.of(AuditStream.body(body), event).with("body", body.toString());
    }
}
