package org.hito.creation.milestone;

import static org.hito.audit.Comparison.AUTHOR;
import static org.hito.audit.Comparison.NOTHING;
import static org.hito.audit.Comparison.STATUS;
import static org.hito.audit.Comparison.UNTOLD;
import static org.hito.audit.record.ReadRule.READERS;
import static org.hito.audit.record.RetentionClass.DECISIONS;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.hito.audit.Comparison;
import org.hito.audit.Comparison.Match;
import org.hito.audit.Comparison.Rows;
import org.hito.audit.SharedAuditEvents;
import org.hito.audit.record.AuditedRows;
import org.hito.audit.record.PageContent;
import org.hito.audit.record.PublishedEvents;
import org.hito.audit.record.RecordDeclaration;
import org.hito.audit.record.RecordType;
import org.hito.council.CouncilAuditEvents;
import org.hito.council.rule.Outcome;
import org.hito.creation.CreationAuditEvents;
import org.hito.creation.phase.Remarks;
import org.hito.initiative.InitiativeLiveTables;
import org.hito.initiative.Phase;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * Declares how an initiative's milestones are audited and retained, including those reached before it was imported, and
 * how they and their submitted dossiers are compared with the audit log.
 */
@Component
class MilestoneRecords implements RecordDeclaration {

    private static final String MILESTONE = "milestone";

    private static final String PLANNED = "planned";
    private static final Set<String> PLANNED_ANEW =
            Set.of(SharedAuditEvents.INITIATIVE_REPLANNED, SharedAuditEvents.INITIATIVE_GIVEN_TIME_BACK);
    private static final String REMARKS = "remarks";
    private static final String PLANNED_HERE = " WHERE initiative NOT IN (SELECT initiative FROM creation_arrival)";

    /** The status implied by an audit event that has no outcome. */
    private static final Map<String, String> STANDS = Map.of(
            SharedAuditEvents.INITIATIVE_MILESTONE_SUBMITTED,
            "SUBMITTED",
            SharedAuditEvents.INITIATIVE_MILESTONE_BROUGHT_IN,
            "BROUGHT_IN",
            SharedAuditEvents.INITIATIVE_EARLIER_MILESTONE_OPEN,
            NOTHING,
            CreationAuditEvents.MILESTONE_RECALLED,
            NOTHING);

    /** Whether the vote on a milestone is on hold after each audit event. */
    private static final Map<String, Boolean> RESTS = Map.of(
            CouncilAuditEvents.ROUND_OPENED,
            false,
            CouncilAuditEvents.ROUND_ADJOURNED,
            true,
            CouncilAuditEvents.ROUND_WITHOUT_QUORUM,
            true,
            CouncilAuditEvents.ROUND_LAPSED,
            false);

    private final AuditedRows rows;

    MilestoneRecords(AuditedRows rows) {
        this.rows = rows;
    }

    @Override
    public List<RecordType<?>> recordTypes() {
        return List.of(RecordType.of("milestone", "initiative_milestone")
                .liveTable(InitiativeLiveTables.milestones())
                .parts("creation_remark")
                .readableBy(READERS)
                .events(
                        CreationAuditEvents.MILESTONE_RECALLED,
                        CreationAuditEvents.MILESTONE_DECIDED,
                        CreationAuditEvents.MILESTONE_REOPENED,
                        SharedAuditEvents.INITIATIVE_MILESTONE_SUBMITTED,
                        CreationAuditEvents.REMARKS_ANSWERED)
                .with(milestoneEvents())
                .processes(READERS, "milestone-reopening")
                .retainedAs(
                        DECISIONS,
                        "creation_remark",
                        CreationAuditEvents.MILESTONE_DECIDED,
                        CreationAuditEvents.MILESTONE_REOPENED,
                        SharedAuditEvents.INITIATIVE_MILESTONE_SUBMITTED)
                .shownOn(PageContent.initiative("/initiatives/{id}/plan", "milestone"))
                .shownOn(PageContent.list("/initiatives", "milestone"))
                .comparedBy(this::comparisons));
    }

    private static PublishedEvents milestoneEvents() {
        return PublishedEvents.of("milestone", "/initiatives/{initiative}", "milestone")
                .on("submitted", SharedAuditEvents.INITIATIVE_MILESTONE_SUBMITTED)
                .on("recalled", CreationAuditEvents.MILESTONE_RECALLED)
                .onValue(
                        "approved",
                        CreationAuditEvents.MILESTONE_DECIDED,
                        "outcome",
                        Outcome.APPROVED,
                        Outcome.APPROVED_WITH_CONDITIONS)
                .onValue("returned", CreationAuditEvents.MILESTONE_DECIDED, "outcome", Outcome.RETURNED)
                .onValue("rejected", CreationAuditEvents.MILESTONE_DECIDED, "outcome", Outcome.REJECTED)
                .on("reopened", CreationAuditEvents.MILESTONE_REOPENED);
    }

    private List<Comparison> comparisons() {
        return List.of(
                new Comparison(
                        MILESTONE,
                        Set.of(
                                CreationAuditEvents.MILESTONE_DECIDED,
                                SharedAuditEvents.INITIATIVE_MILESTONE_SUBMITTED,
                                SharedAuditEvents.INITIATIVE_MILESTONE_BROUGHT_IN,
                                SharedAuditEvents.INITIATIVE_EARLIER_MILESTONE_OPEN,
                                CreationAuditEvents.MILESTONE_RECALLED),
                        List.of(MILESTONE),
                        List.of("outcome"),
                        Match.LAST,
                        of("""
                                SELECT initiative, phase, CASE WHEN brought_in THEN 'BROUGHT_IN' WHEN status = 'HELD' THEN 'SUBMITTED'
                                  WHEN status <> 'PENDING' THEN status END AS outcome FROM initiative_milestone
                                """),
                        (event, outcome) -> outcome == null ? STANDS.get(event) : outcome),
                new Comparison(
                                MILESTONE,
                                Set.of(
                                        CreationAuditEvents.MILESTONE_DECIDED,
                                        SharedAuditEvents.INITIATIVE_MILESTONE_SUBMITTED),
                                List.of(MILESTONE),
                                List.of("decidedAt"),
                                Match.COPY,
                                of("""
                                        SELECT initiative, phase, decided AS "decidedAt" FROM initiative_milestone WHERE NOT brought_in
                                        """),
                                // a resubmitted milestone has no decision time until it is decided again
                                (event, at) -> at != null
                                        ? at
                                        : event.equals(SharedAuditEvents.INITIATIVE_MILESTONE_SUBMITTED)
                                                ? NOTHING
                                                : UNTOLD)
                        .since("decidedAt")
                        .alwaysEntered(),
                // how often it was submitted
                new Comparison(
                                MILESTONE,
                                Set.of(SharedAuditEvents.INITIATIVE_MILESTONE_SUBMITTED),
                                List.of(MILESTONE),
                                List.of("round"),
                                Match.COPY,
                                of("""
                                        SELECT initiative, phase, nullif(round, 0) AS round FROM initiative_milestone WHERE NOT brought_in
                                        """))
                        .since("round")
                        .alwaysEntered(),
                // a milestone is on hold while its vote is
                new Comparison(
                                MILESTONE,
                                RESTS.keySet(),
                                List.of("round"),
                                List.of(STATUS),
                                Match.COPY,
                                rows.of("/initiatives/{id}", "initiative", """
                                        SELECT DISTINCT ON (d.initiative, d.phase) r.id AS round, d.initiative, (m.status = 'HELD')::text AS status
                                        FROM initiative_milestone m JOIN initiative i ON i.id = m.initiative AND i.status <> 'CLOSED'
                                          JOIN creation_dossier d ON d.initiative = m.initiative AND d.phase = m.phase
                                          JOIN council_round r ON r.item = d.item
                                        WHERE m.status IN ('SUBMITTED', 'HELD') ORDER BY d.initiative, d.phase, d.round DESC, r.number DESC
                                        """),
                                (event, value) -> String.valueOf(RESTS.get(event)))
                        .since(STATUS),
                // each decision with the remarks that came with it, and the steps that they name
                new Comparison(
                                MILESTONE,
                                Set.of(CreationAuditEvents.MILESTONE_DECIDED),
                                List.of(MILESTONE, "round"),
                                List.of(REMARKS),
                                Match.COPY,
                                of("/initiatives/{id}/dossier", """
                                        SELECT d.initiative, d.phase, d.round, (SELECT %s FROM creation_remark r
                                          WHERE r.initiative = d.initiative AND r.phase = d.phase AND r.round = d.round) AS remarks
                                        FROM creation_dossier d
                                        """.formatted(Remarks.FINGERPRINT)))
                        .since(REMARKS),
                new Comparison(
                                MILESTONE,
                                Set.of(
                                        SharedAuditEvents.INITIATIVE_CHECK_COMPLETED,
                                        SharedAuditEvents.INITIATIVE_CHECK_MET,
                                        SharedAuditEvents.INITIATIVE_CHECK_NOT_MET),
                                List.of("check", "phase", "round"),
                                List.of("met", "sha256"),
                                Match.LAST,
                                of("""
                                        SELECT initiative, phase, round, kind AS "check", finding LIKE '%"met":true%' AS met,
                                          encode(sha256(convert_to(finding, 'UTF8')), 'hex') AS sha256
                                        FROM creation_check
                                        """))
                        .since("sha256"),
                // imported initiatives have their own dates
                new Comparison(
                                MILESTONE,
                                PLANNED_ANEW,
                                List.of(MILESTONE),
                                List.of(PLANNED),
                                Match.COPY,
                                of("SELECT initiative, phase, planned FROM initiative_milestone" + PLANNED_HERE))
                        .since(PLANNED),
                // every change is compared, because a forged one would hide the original plan
                new Comparison(
                        MILESTONE, PLANNED_ANEW, List.of(MILESTONE), List.of(PLANNED, AUTHOR), Match.EACH, of("""
                                SELECT initiative, phase, day_after AS planned, person AS actor FROM initiative_plan_change ORDER BY id
                                """)),
                // the original plan: for a changed date, the value before the first change
                new Comparison(
                                MILESTONE,
                                Set.of(SharedAuditEvents.INITIATIVE_REGISTERED),
                                List.of(),
                                List.of(PLANNED),
                                Match.COPY,
                                rows.of("/initiatives/{id}", "initiative", """
                                SELECT initiative, jsonb_agg(coalesce((SELECT c.day_before FROM initiative_plan_change c
                                    WHERE c.initiative = m.initiative AND c.phase = m.phase ORDER BY c.id LIMIT 1), planned) ORDER BY position)
                                  AS "planned:json" FROM initiative_milestone m
                                """ + PLANNED_HERE + " GROUP BY initiative"))
                        .since(PLANNED),
                new Comparison(
                        MILESTONE,
                        Set.of(
                                SharedAuditEvents.INITIATIVE_MILESTONE_BROUGHT_IN,
                                SharedAuditEvents.INITIATIVE_EARLIER_MILESTONE_CORRECTED),
                        List.of(MILESTONE),
                        List.of("decided", "decidedBy"),
                        Match.COPY,
                        of("""
                                SELECT initiative, phase, day AS decided, decided_by AS "decidedBy" FROM creation_arrival_milestone
                                """)),
                new Comparison(
                                "dossier",
                                Set.of(SharedAuditEvents.INITIATIVE_MILESTONE_SUBMITTED),
                                List.of(MILESTONE, "round"),
                                List.of("sha256", "item", "submittedAt"),
                                Match.EACH,
                                of("/initiatives/{id}/dossier", """
                                        SELECT initiative, phase, round, item,
                                          (SELECT concat_ws(' ', it, nullif(d.sha256, it)) FROM encode(sha256(convert_to(d.content, 'UTF8')), 'hex') it) AS sha256,
                                          at AS "submittedAt"
                                        FROM creation_dossier d
                                        """))
                        .since("item", "submittedAt"));
    }

    private Rows of(String query) {
        return of("/initiatives/{id}", query);
    }

    private Rows of(String page, String query) {
        return rows.of(page, "initiative", query, MilestoneRecords::named);
    }

    private static void named(Map<String, @Nullable Object> milestone) {
        // an unknown phase is left unchanged, and shows up as a difference
        milestone.put(
                MILESTONE,
                Arrays.stream(Phase.values())
                        .filter(it -> it.name().equals(milestone.get("phase")))
                        .findFirst()
                        .map(Phase::milestone)
                        .orElse(String.valueOf(milestone.get("phase"))));
    }
}
