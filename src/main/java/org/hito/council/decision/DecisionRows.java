package org.hito.council.decision;

import org.hito.council.body.BodyNameSql;
import org.hito.council.item.ItemVisibilitySql;
import org.hito.council.round.Objection;
import org.hito.platform.sql.Rows;

/** The SQL query and row mapper for decisions in the register. The parameter {@code :person} is the current user. */
final class DecisionRows {

    static final Rows<Decision> ROW = Rows.of(Decision.class);

    static final String DECISIONS = """
            SELECT r.id, r.number, r.outcome, r.closed_at AS decided_at, r.ended_by, r.in_session, r.second_call,
              i.id AS item, i.kind, i.title, i.phase, i.submission, i.body,
              """
            + BodyNameSql.at("r.closed_at")
            + " AS body_name, "
            + """
              n.id AS initiative_id, n.reference AS initiative_reference, n.name AS initiative_name,
              i.choice IS NOT NULL AS choosing, roll.seats, roll.recused, roll.papers_closed,
              (SELECT count(*) FROM (
                SELECT b.seat FROM council_phoned_vote v JOIN council_ballot b USING (round, seat)
                WHERE v.round = r.id AND b.withdrawn_at IS NULL AND coalesce(b.way = 'PHONE', v.at = b.cast_at)
                UNION
                SELECT b.seat FROM council_session_point p JOIN council_session_hand h USING (session, number)
                JOIN council_ballot b ON b.round = p.round AND b.seat = h.seat
                WHERE p.round = r.id AND b.withdrawn_at IS NULL AND h.recorded_by <> b.person
                  AND coalesce(b.way = 'HAND', h.vote = b.vote)) recorded) AS recorded_by_others,
              (SELECT count(DISTINCT o.seat) FROM council_objection o WHERE o.round = r.id AND %s) AS disputed, votes.*, conditions.*,
              w.due AS review_due, w.grounds AS review_grounds, w.set_by AS review_by, w.set_at AS review_at,
              older.id AS supersedes_item, older.title AS supersedes_title, older.round AS supersedes_round,
              older.outcome AS supersedes_outcome,
              newer.id AS superseded_by_item, newer.title AS superseded_by_title, newer.round AS superseded_by_round,
              newer.outcome AS superseded_by_outcome
            FROM council_round r JOIN council_item i ON i.id = r.item JOIN council_body b ON b.id = i.body
            LEFT JOIN initiative_view n ON n.id = i.initiative
            LEFT JOIN council_review w ON w.round = r.id
            CROSS JOIN LATERAL (SELECT
                count(*) FILTER (WHERE s.holder IS NOT NULL AND s.recusal IS NULL) AS seats,
                count(*) FILTER (WHERE s.recusal IS NOT NULL) AS recused,
                %s AS papers_closed
              FROM council_round_seat s WHERE s.round = r.id) roll
            CROSS JOIN LATERAL (SELECT json_build_object(
                'APPROVE', count(*) FILTER (WHERE v.vote = 'APPROVE'),
                'APPROVE_WITH_CONDITIONS', count(*) FILTER (WHERE v.vote = 'APPROVE_WITH_CONDITIONS'),
                'RETURN', count(*) FILTER (WHERE v.vote = 'RETURN'),
                'REJECT', count(*) FILTER (WHERE v.vote = 'REJECT'),
                'ABSTAIN', count(*) FILTER (WHERE v.vote = 'ABSTAIN')) AS votes
              FROM (SELECT b.vote FROM council_ballot b WHERE b.round = r.id AND b.withdrawn_at IS NULL
                UNION ALL SELECT s ->> 'vote' FROM json_array_elements(r.secret_votes::json) s) v) votes
            CROSS JOIN LATERAL (SELECT count(*) AS conditions, count(*) FILTER (WHERE c.status IN ('OPEN', 'SHOWN')) AS pending
              FROM council_condition c WHERE c.round = r.id) conditions
            LEFT JOIN LATERAL (SELECT o.id, o.title, x.id AS round, x.outcome FROM council_item o
              JOIN council_round x ON x.item = o.id WHERE o.id = i.supersedes ORDER BY x.number DESC LIMIT 1) older ON true
            LEFT JOIN LATERAL (SELECT o.id, o.title, x.id AS round, x.outcome FROM council_item o
              JOIN council_round x ON x.item = o.id WHERE o.supersedes = i.id
              ORDER BY o.submitted_at DESC, x.number DESC LIMIT 1) newer ON true
            WHERE r.status = 'CLOSED'
            """.formatted(Objection.STANDING, ItemVisibilitySql.RECUSED);

    private DecisionRows() {}
}
