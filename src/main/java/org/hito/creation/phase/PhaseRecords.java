package org.hito.creation.phase;

import static org.hito.audit.Comparison.AUTHOR;
import static org.hito.audit.Comparison.NOTHING;
import static org.hito.audit.Comparison.STATUS;
import static org.hito.audit.Comparison.UNTOLD;
import static org.hito.audit.record.ReadRule.READERS;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.hito.audit.Comparison;
import org.hito.audit.Comparison.Match;
import org.hito.audit.Comparison.Reading;
import org.hito.audit.Comparison.Rows;
import org.hito.audit.ErasureTerms;
import org.hito.audit.SharedAuditEvents;
import org.hito.audit.record.AuditedRows;
import org.hito.audit.record.PublishedEvents;
import org.hito.audit.record.RecordDeclaration;
import org.hito.audit.record.RecordType;
import org.hito.creation.CreationAuditEvents;
import org.hito.initiative.InitiativeAuditEvents;
import org.hito.initiative.Phase;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Declares the record types (entity metadata) for an initiative's phases, its periods on hold and its public launch. */
@Component
class PhaseRecords implements RecordDeclaration {

    private static final String INITIATIVE = "initiative";
    private static final String DESCRIPTION = "described";
    private static final List<String> DESCRIBED = List.of("territory", "economicActivity", "activityName");

    private static final Map<String, String> BEYOND = Map.of(
            SharedAuditEvents.INITIATIVE_OPERATING,
            "OPERATING",
            SharedAuditEvents.INITIATIVE_CLOSED,
            "CLOSED",
            SharedAuditEvents.CLOSED_IN_ORDER,
            "CLOSED",
            SharedAuditEvents.INITIATIVE_WITHDRAWN,
            "CLOSED");

    private final AuditedRows rows;

    PhaseRecords(AuditedRows rows) {
        this.rows = rows;
    }

    @Override
    public List<RecordType<?>> recordTypes() {
        return List.of(RecordType.withoutTable("phase")
                .readableBy(READERS)
                .events(
                        SharedAuditEvents.INITIATIVE_CHECK_COMPLETED,
                        SharedAuditEvents.INITIATIVE_CHECK_MET,
                        SharedAuditEvents.INITIATIVE_CHECK_NOT_MET,
                        SharedAuditEvents.INITIATIVE_CLOSED,
                        SharedAuditEvents.INITIATIVE_DELAYED,
                        SharedAuditEvents.INITIATIVE_GIVEN_TIME_BACK,
                        SharedAuditEvents.INITIATIVE_HELD,
                        SharedAuditEvents.INITIATIVE_LAUNCHED,
                        SharedAuditEvents.INITIATIVE_OPERATING,
                        CreationAuditEvents.LAUNCH_PLANNED,
                        CreationAuditEvents.PHASE_ENTERED,
                        CreationAuditEvents.PHASE_LEFT,
                        SharedAuditEvents.INITIATIVE_REPLANNED,
                        SharedAuditEvents.INITIATIVE_RESUMED,
                        SharedAuditEvents.INITIATIVE_WITHDRAWN)
                .with(initiativeEvents())
                .with(phaseEvents())
                .processes(
                        READERS,
                        "initiative-lifecycle",
                        "phase-mobilisation",
                        "phase-strategy",
                        "phase-structuring",
                        "phase-implementation")
                .comparedBy(this::comparisons));
    }

    private static PublishedEvents initiativeEvents() {
        return PublishedEvents.of("initiative", "/initiatives/{initiative}")
                .on("launched", SharedAuditEvents.INITIATIVE_LAUNCHED)
                .on("paused", SharedAuditEvents.INITIATIVE_HELD)
                .on("resumed", SharedAuditEvents.INITIATIVE_RESUMED)
                .on("withdrawn", SharedAuditEvents.INITIATIVE_WITHDRAWN)
                .on("closed", SharedAuditEvents.INITIATIVE_CLOSED);
    }

    private static PublishedEvents phaseEvents() {
        return PublishedEvents.of("phase", "/initiatives/{initiative}", "phase")
                .on("started", CreationAuditEvents.PHASE_ENTERED);
    }

    private List<Comparison> comparisons() {
        return List.of(
                // every initiative has all its milestones, decided or not
                new Comparison(
                        INITIATIVE,
                        Set.of(SharedAuditEvents.INITIATIVE_REGISTERED),
                        List.of(),
                        List.of("milestones"),
                        Match.LAST,
                        of("""
                                SELECT id AS initiative, (SELECT coalesce(jsonb_agg(phase ORDER BY position), '[]') FROM initiative_milestone m
                                  WHERE m.initiative = i.id) AS "milestones:json"
                                FROM initiative i
                                """),
                        (event, value) ->
                                Stream.of(Phase.values()).map(Phase::name).toList()),
                new Comparison(
                                INITIATIVE,
                                Set.of(
                                        CreationAuditEvents.PHASE_ENTERED,
                                        SharedAuditEvents.INITIATIVE_OPERATING,
                                        SharedAuditEvents.INITIATIVE_CLOSED,
                                        SharedAuditEvents.CLOSED_IN_ORDER,
                                        SharedAuditEvents.INITIATIVE_WITHDRAWN),
                                List.of(),
                                List.of("phase"),
                                Match.LAST,
                                of("""
                                SELECT id AS initiative, CASE WHEN 'CLOSED' IN (status, status_before_hold) THEN 'CLOSED'
                                  WHEN 'OPERATING' IN (status, status_before_hold) AND (phase IS NULL OR EXISTS (SELECT 1 FROM initiative_milestone m
                                    WHERE m.initiative = i.id AND m.phase = 'IMPLEMENTATION' AND m.status NOT LIKE 'APPROVED%'))
                                    THEN 'OPERATING'
                                  ELSE phase END AS phase FROM initiative i
                                """),
                                (event, phase) -> phase == null ? BEYOND.get(event) : phase)
                        .since("phase"),
                new Comparison(
                        INITIATIVE,
                        Set.of(
                                SharedAuditEvents.INITIATIVE_HELD,
                                SharedAuditEvents.INITIATIVE_RESUMED,
                                SharedAuditEvents.INITIATIVE_CLOSED,
                                SharedAuditEvents.CLOSED_IN_ORDER,
                                SharedAuditEvents.INITIATIVE_WITHDRAWN),
                        List.of(),
                        List.of(STATUS),
                        Match.COPY,
                        of(
                                "SELECT id AS initiative, CASE WHEN status NOT IN ('REGISTERED', 'IN_CREATION', 'OPERATING', 'CLOSED') THEN status END AS status"
                                        + " FROM initiative"),
                        (event, value) -> event.equals(SharedAuditEvents.INITIATIVE_HELD) ? "ON_HOLD" : null),
                new Comparison(
                        INITIATIVE,
                        Set.of(
                                SharedAuditEvents.INITIATIVE_REGISTERED,
                                SharedAuditEvents.INITIATIVE_HELD,
                                SharedAuditEvents.INITIATIVE_RESUMED,
                                SharedAuditEvents.INITIATIVE_CLOSED,
                                SharedAuditEvents.CLOSED_IN_ORDER,
                                SharedAuditEvents.INITIATIVE_WITHDRAWN),
                        List.of(),
                        List.of("until"),
                        Match.COPY,
                        of("SELECT id AS initiative, held_until AS until FROM initiative"),
                        (event, until) -> event.equals(SharedAuditEvents.INITIATIVE_HELD) ? until : NOTHING),
                new Comparison(
                                INITIATIVE,
                                Set.of(SharedAuditEvents.INITIATIVE_HELD),
                                List.of(),
                                List.of(STATUS, "heldAt"),
                                Match.EACH,
                                of("""
                                        SELECT initiative, 'ON_HOLD' AS status, since AS "heldAt" FROM creation_hold ORDER BY initiative, since
                                        """),
                                (event, value) -> event.equals(value) ? "ON_HOLD" : value)
                        .since("heldAt"),
                new Comparison(
                        INITIATIVE,
                        Set.of(CreationAuditEvents.LAUNCH_PLANNED),
                        List.of(),
                        List.of("planned"),
                        Match.COPY,
                        of(
                                "SELECT i.id AS initiative, p.planned FROM initiative i LEFT JOIN initiative_launch_plan p ON p.initiative = i.id")),
                // matched by time, so that the end of a hold without an audit entry matches nothing
                new Comparison(
                                INITIATIVE,
                                Set.of(SharedAuditEvents.INITIATIVE_RESUMED),
                                List.of("resumedAt"),
                                List.of("resumedAt"),
                                Match.EACH,
                                of(
                                        "SELECT initiative, ended AS \"resumedAt\" FROM creation_hold WHERE ended IS NOT NULL"))
                        .since("resumedAt"),
                new Comparison(
                                INITIATIVE,
                                Set.of(
                                        SharedAuditEvents.INITIATIVE_REGISTERED,
                                        SharedAuditEvents.INITIATIVE_REGISTRATION_CORRECTED),
                                List.of(),
                                List.of("registeredName"),
                                Match.COPY,
                                of("SELECT id AS initiative, name AS \"registeredName\" FROM initiative"))
                        .since("registeredName"),
                // an imported initiative has no description entry, and earlier versions logged only the differences of
                // a correction
                new Comparison(
                                "answer",
                                Set.of(
                                        SharedAuditEvents.INITIATIVE_DESCRIBED,
                                        SharedAuditEvents.INITIATIVE_REGISTRATION_CORRECTED),
                                List.of(),
                                List.of(DESCRIPTION),
                                Match.LAST,
                                rows.of(
                                        "/initiatives/{id}/dossier",
                                        INITIATIVE,
                                        "SELECT initiative, data AS \"described:json\" FROM creation_registration"),
                                new Descriptions())
                        .since(DESCRIPTION),
                new Comparison(
                                "answer",
                                Set.of(SharedAuditEvents.INITIATIVE_REGISTRATION_CORRECTED),
                                List.of(),
                                List.of("corrections", "correctedAt", AUTHOR),
                                Match.COPY,
                                rows.of("/initiatives/{id}/dossier", INITIATIVE, """
                                        SELECT initiative, nullif(corrections, 0) AS corrections, corrected_at AS "correctedAt", corrected_by AS actor
                                        FROM creation_registration
                                        """))
                        .since("corrections", "correctedAt")
                        .alwaysEntered(),
                // earlier versions did not log the new values of a correction
                new Comparison(
                                INITIATIVE,
                                Set.of(
                                        SharedAuditEvents.INITIATIVE_REGISTERED,
                                        SharedAuditEvents.INITIATIVE_REGISTRATION_CORRECTED),
                                List.of(),
                                DESCRIBED,
                                Match.COPY,
                                of("""
                                        SELECT id AS initiative, territory, economic_activity AS "economicActivity", activity_name AS "activityName"
                                        FROM initiative
                                        """),
                                (event, value) -> value == null
                                                        && event.equals(
                                                                SharedAuditEvents.INITIATIVE_REGISTRATION_CORRECTED)
                                                || ErasureTerms.areMarkedIn(value)
                                        ? UNTOLD
                                        : value)
                        .since(DESCRIBED.toArray(String[]::new)),
                new Comparison(
                                INITIATIVE,
                                Set.of(SharedAuditEvents.INITIATIVE_REGISTERED, InitiativeAuditEvents.SUCCEEDED),
                                List.of(),
                                List.of("directedBy"),
                                Match.COPY,
                                of("SELECT id AS initiative, director AS \"directedBy\" FROM initiative"))
                        .since("directedBy"),
                new Comparison(
                                INITIATIVE,
                                Set.of(SharedAuditEvents.INITIATIVE_REGISTERED),
                                List.of(),
                                List.of("reference", "registeredAt"),
                                Match.COPY,
                                of(
                                        "SELECT id AS initiative, reference, registered_at AS \"registeredAt\" FROM initiative"))
                        .since("reference", "registeredAt"),
                new Comparison(
                                INITIATIVE,
                                Set.of(
                                        SharedAuditEvents.INITIATIVE_REGISTERED,
                                        SharedAuditEvents.INITIATIVE_CLOSED,
                                        SharedAuditEvents.CLOSED_IN_ORDER),
                                List.of(),
                                List.of("closedAt"),
                                Match.COPY,
                                of("SELECT id AS initiative, closed_at AS \"closedAt\" FROM initiative"),
                                (event, moment) -> moment == null
                                        ? event.equals(SharedAuditEvents.INITIATIVE_REGISTERED) ? NOTHING : UNTOLD
                                        : moment)
                        .since("closedAt"),
                // imported initiatives are exempt from some comparisons
                new Comparison(
                        INITIATIVE,
                        Set.of(CreationAuditEvents.INITIATIVE_BROUGHT_IN),
                        List.of(),
                        List.of(AUTHOR),
                        Match.LAST,
                        of("SELECT initiative, brought_by AS actor FROM creation_arrival")),
                // a launch before the import is logged by another event
                new Comparison(
                        INITIATIVE,
                        Set.of(SharedAuditEvents.INITIATIVE_LAUNCHED),
                        List.of(),
                        List.of("date"),
                        Match.COPY,
                        of("""
                                SELECT id AS initiative, launched_on AS date FROM initiative i
                                WHERE NOT EXISTS (SELECT 1 FROM creation_arrival a WHERE a.initiative = i.id)
                                """)));
    }

    /**
     * Reads the description. The first entry has it in the field {@code data}; in corrections that field holds the
     * differences.
     */
    private static final class Descriptions implements Reading {

        @Override
        public @Nullable Object of(String event, @Nullable Object logged) {
            return logged == null || ErasureTerms.areMarkedIn(logged.toString()) ? UNTOLD : logged;
        }

        @Override
        public String called(String field, String event, Map<String, @Nullable Object> data) {
            return event.equals(SharedAuditEvents.INITIATIVE_REGISTRATION_CORRECTED) ? field : "data";
        }
    }

    private Rows of(String query) {
        return rows.of("/initiatives/{id}", INITIATIVE, query);
    }
}
