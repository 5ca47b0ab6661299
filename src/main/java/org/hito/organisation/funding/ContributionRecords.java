package org.hito.organisation.funding;

import static org.hito.audit.TrailedRecords.Match.COPY;
import static org.hito.audit.TrailedRecords.Match.EACH;
import static org.hito.audit.TrailedRecords.Match.LAST;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.hito.audit.AuditStream;
import org.hito.audit.TrailedRecords;
import org.hito.audit.record.PagePath;
import org.hito.audit.record.SummaryPages;
import org.hito.audit.record.TrailedRows;
import org.hito.organisation.register.Survivors;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Where the trail holds what was promised, received and spent. */
@Component
class ContributionRecords implements TrailedRecords, SummaryPages {

    private static final String ID = "contribution";

    private static final String RECEIPT = "receipt";
    private static final String EXPENSE = "expense";
    private static final String RECORDED = "recordedAt";
    private static final List<String> GIVEN_IN_KIND = List.of("quantity", "unit", "valuation", "documents");
    private static final PagePath FUNDING = new PagePath("/initiatives/{id}/funding");

    private final TrailedRows rows;
    private final JdbcClient jdbc;

    ContributionRecords(TrailedRows rows, JdbcClient jdbc) {
        this.rows = rows;
        this.jdbc = jdbc;
    }

    @Override
    public List<Kind> kinds() {
        return List.of(
                new Kind(
                                ID,
                                Set.of("actor.contribution-recorded", "actor.contribution-changed"),
                                List.of(ID),
                                List.of(
                                        "amount",
                                        "currency",
                                        "purpose",
                                        "due",
                                        "from",
                                        "until",
                                        "promisedAt",
                                        "signed"),
                                LAST,
                                of(
                                        """
                                        SELECT id AS contribution, initiative, amount, currency, purpose, due, valid_from AS "from", until,
                                          promised_at AS "promisedAt", signed
                                        FROM contribution
                                        """))
                        .since("due", "from", "until", "promisedAt", "signed"),
                new Kind(
                                ID,
                                Set.of("actor.contribution-recorded", "actor.contribution-changed"),
                                List.of(ID),
                                List.of("organisation"),
                                COPY,
                                of("SELECT id AS contribution, initiative, organisation FROM contribution"),
                                new Survivors(jdbc))
                        .since("organisation"),
                new Kind(
                        ID,
                        Set.of(
                                "actor.contribution-recorded",
                                "actor.contribution-withdrawn",
                                "actor.contribution-dropped"),
                        List.of(ID),
                        List.of(STATUS),
                        COPY,
                        of(
                                """
                                SELECT id AS contribution, initiative, CASE WHEN withdrawn_at IS NOT NULL THEN 'WITHDRAWN' END AS status
                                FROM contribution
                                """),
                        (event, value) -> event.endsWith("-recorded") ? null : "WITHDRAWN"),
                new Kind(
                                ID,
                                Set.of("actor.contribution-withdrawn", "actor.contribution-dropped"),
                                List.of(ID),
                                List.of(ContributionTrail.WITHDRAWN_AT),
                                COPY,
                                of(
                                        """
                                        SELECT id AS contribution, initiative, withdrawn_at AS "withdrawnAt" FROM contribution WHERE withdrawn_at IS NOT NULL
                                        """))
                        .since(ContributionTrail.WITHDRAWN_AT),
                // also what a form says of having received it, without an entry of its own
                new Kind(
                                ID,
                                Set.of(
                                        "actor.contribution-recorded",
                                        "actor.contribution-changed",
                                        "actor.contribution-received",
                                        "actor.contribution-spent"),
                                List.of(ID),
                                List.of("received", "project"),
                                LAST,
                                of(
                                        """
                                        SELECT c.id AS contribution, c.initiative, c.project,
                                          (SELECT coalesce(sum(m.amount), 0) FROM contribution_movement m
                                           WHERE m.contribution = c.id AND m.kind = 'RECEIVED' AND NOT m.undone) AS received
                                        FROM contribution c
                                        """))
                        .since("received", "project"),
                new Kind(
                                ID,
                                Set.of("actor.contribution-recorded", "actor.contribution-changed"),
                                List.of(ID),
                                List.of("contributionSource", "inKind", "receivedAs", "receivedBy"),
                                COPY,
                                of(
                                        """
                                        SELECT c.id AS contribution, c.initiative, c.source AS "contributionSource", c.in_kind AS "inKind",
                                          coalesce(told.movements, '[]') AS "receivedAs:json", coalesce(told.people, '[]') AS "receivedBy:json"
                                        FROM contribution c CROSS JOIN LATERAL (
                                          SELECT jsonb_agg(jsonb_strip_nulls(jsonb_build_object('day', m.day, 'concept', m.concept, 'payee', m.payee))
                                              ORDER BY m.day, m.recorded_at, m.id) AS movements,
                                            jsonb_agg(coalesce(m.recorded_by::text, '') ORDER BY m.day, m.recorded_at, m.id) AS people
                                          FROM contribution_movement m
                                          WHERE m.contribution = c.id AND NOT m.undone AND m.told_by NOT IN ('%s', '%s')) told
                                        """
                                                .formatted(
                                                        MoveContribution.form(Movement.Kind.RECEIVED),
                                                        MoveContribution.form(Movement.Kind.SPENT))))
                        .since("contributionSource", "inKind", "receivedAs", "receivedBy"),
                new Kind(
                                ID,
                                Set.of("actor.contribution-recorded", "actor.contribution-changed"),
                                List.of(ID),
                                GIVEN_IN_KIND,
                                COPY,
                                of(
                                        """
                                        SELECT id AS contribution, initiative, quantity, unit, valuation, to_jsonb(evidence)::text AS "documents:json"
                                        FROM contribution
                                        """))
                        .since(GIVEN_IN_KIND.toArray(String[]::new)),
                new Kind(
                                "needs",
                                Set.of("actor.resources-needed"),
                                List.of(),
                                List.of("amount", "currency", "years", "toldAt"),
                                LAST,
                                rows.of(
                                        "/initiatives/{id}/funding",
                                        "initiative",
                                        "SELECT initiative, yearly_budget AS amount, currency, years, told_at AS \"toldAt\" FROM resource_plan"))
                        .since("amount", "currency", "years", "toldAt"),
                new Kind(
                                RECEIPT,
                                Set.of("actor.contribution-received"),
                                List.of(ID),
                                List.of("moved", "day", "concept", "payee", "documents", RECORDED, AUTHOR),
                                EACH,
                                movements(Movement.Kind.RECEIVED))
                        .since("documents", RECORDED),
                new Kind(
                                EXPENSE,
                                Set.of("actor.contribution-spent"),
                                List.of(ID),
                                List.of("moved", "day", "concept", "payee", "documents", RECORDED, AUTHOR),
                                EACH,
                                movements(Movement.Kind.SPENT))
                        .since("payee", "documents", RECORDED));
    }

    @Override
    public Optional<Summary> summary(String page) {
        return FUNDING.thing(page).map(it -> new Summary(AuditStream.initiative(it), Set.of(ID, RECEIPT, EXPENSE)));
    }

    /** What a form about the contribution itself says of having received it has no entry of its own. */
    private Rows movements(Movement.Kind kind) {
        return of(
                """
                SELECT m.contribution, c.initiative, m.amount AS moved, m.day, m.concept, m.payee, m.recorded_at AS "recordedAt", m.recorded_by AS actor,
                  to_jsonb(m.evidence)::text AS "documents:json"
                FROM contribution_movement m JOIN contribution c ON c.id = m.contribution
                WHERE m.kind = '%s' AND m.told_by = '%s' AND NOT m.undone ORDER BY m.recorded_at, m.id
                """
                        .formatted(kind, MoveContribution.form(kind)));
    }

    private Rows of(String query) {
        return rows.of("/contributions/{id}", ID, query);
    }
}
