package org.hito.assurance.analysis;

import io.swagger.v3.oas.annotations.media.Schema;

/**
 * The kinds of red flag: audit entries that auditors examine first. Each is an SQL condition on an entry {@code e} and its
 * values {@code v.data}, read as {@code d}. {@code other.seq} is a related earlier entry of the same stream, and
 * {@code other.day} a date that the entry is compared with.
 */
@Schema(name = "Clue")
public enum RedFlag {
    /** The person who prepared something also decided on it. A project is flagged at the first such gate, and never on the short path. */
    SAME_PERSON("""
            JOIN LATERAL (SELECT p.seq, NULL::text AS day FROM audit_entry p JOIN audit_value w USING (stream, seq)
              WHERE p.stream = e.stream AND p.seq < e.seq AND p.actor = coalesce(CAST(d ->> 'person' AS uuid), e.actor)
                AND p.event = ANY (CASE e.event WHEN 'project.gate-decided' THEN :project-work
                  WHEN 'publication.published' THEN ARRAY['publication.submitted'] ELSE ARRAY['task.submitted'] END)
                AND CASE
                  WHEN e.event = 'project.gate-decided' THEN audit_readable(w.data) ->> 'project' = d ->> 'project'
                  WHEN e.event = 'publication.published' THEN audit_readable(w.data) ->> 'id' = d ->> 'id'
                  ELSE audit_readable(w.data) ->> 'process' ~ '^(phase-|project-|initiative-lifecycle|founding|operating-year)' END
              ORDER BY p.seq DESC LIMIT 1) other ON true
            WHERE e.event IN ('project.gate-decided', 'publication.published', :ballots) AND (e.event <> 'project.gate-decided'
              OR d ->> 'projectPath' IS NULL AND NOT EXISTS (
                SELECT 1 FROM audit_entry g JOIN audit_value x USING (stream, seq)
                WHERE g.stream = e.stream AND g.seq < e.seq AND g.event = e.event
                  AND audit_readable(x.data) ->> 'project' = d ->> 'project' AND audit_readable(x.data) ->> 'projectPath' IS NULL
                  AND EXISTS (SELECT 1 FROM audit_entry p JOIN audit_value w USING (stream, seq)
                    WHERE p.stream = g.stream AND p.seq < g.seq AND p.actor = g.actor AND p.event = ANY (:project-work)
                      AND audit_readable(w.data) ->> 'project' = d ->> 'project')))
            """),
    /**
     * A firm votes on a matter to which it is a party, or is paid where it votes or contributes. Any of its names in the
     * directory counts.
     */
    SAME_FIRM("""
            CROSS JOIN LATERAL (SELECT CASE WHEN e.event = 'actor.contribution-spent' AND d -> 'payee' IS NULL THEN :moved-to
              WHEN e.event IN ('project.money-spent', 'actor.contribution-spent') THEN d ->> 'payee' ELSE d ->> 'institution' END AS name OFFSET 0) party
            CROSS JOIN LATERAL firm_named(party.name) firm
            JOIN LATERAL (SELECT p.seq, NULL::text AS day, firm.name AS firm, firm.registered FROM audit_entry p JOIN audit_value w USING (stream, seq)
              WHERE p.stream = e.stream AND p.seq < e.seq
                AND p.event IN ('council.item-submitted', 'actor.contribution-recorded', 'actor.application-awarded', :ballots)
                AND CASE
                  WHEN e.event IN ('project.money-spent', 'actor.contribution-spent') THEN p.event <> 'council.item-submitted'
                    AND firm_key(coalesce(audit_readable(w.data) ->> 'institution', audit_readable(w.data) ->> 'name')) = ANY (firm.keys)
                  ELSE p.event = 'council.item-submitted' AND audit_readable(w.data) ->> 'title' = d ->> 'title'
                    AND coalesce(audit_readable(w.data) ->> 'item'
                      = (SELECT r.item::text FROM council_round_view r WHERE r.id = CAST(d ->> 'round' AS uuid)), true)
                    AND firm_keys(ARRAY(SELECT party #>> '{}' FROM jsonb_path_query(audit_readable(w.data), '$.parties[*]') party)) && firm.keys END
              ORDER BY p.seq DESC LIMIT 1) other ON true
            WHERE e.event IN ('project.money-spent', 'actor.contribution-spent', :ballots)
              AND (e.event IN ('project.money-spent', 'actor.contribution-spent') OR EXISTS (SELECT 1 FROM audit_value w
                WHERE w.stream = e.stream AND w.seq < e.seq AND w.data ~ '"parties":\\["' AND audit_readable(w.data) ->> 'title' = d ->> 'title'))
            """),
    /** Money was spent without a supporting file. */
    NO_RECEIPT("""
            CROSS JOIN (SELECT NULL::bigint AS seq, NULL::text AS day) other
            WHERE e.event IN ('project.money-spent', 'actor.contribution-spent')
              AND coalesce(d ->> 'expense', '') NOT IN (SELECT record::text FROM annulment WHERE type = 'movement')
              AND coalesce(d -> 'documents', CASE e.event WHEN 'project.money-spent' THEN :spent-files ELSE :moved-files END) = '[]'
            """),
    /** An entry is backdated: it refers to a date long before it was written. */
    DATED_BACK("""
            JOIN LATERAL (SELECT NULL::bigint AS seq, min(told) AS day
              FROM unnest(ARRAY[d ->> 'day', d ->> 'spentOn', d ->> 'date']) told
              WHERE told ~ '^\\d{4}-\\d\\d-\\d\\d$' AND told < to_char(e.at AT TIME ZONE :zone - :back * interval '1 day', 'YYYY-MM-DD')) other
              ON other.day IS NOT NULL
            WHERE v.data ~ '"(day|spentOn|date)":' AND e.event NOT IN ('results.indicator-defined', 'results.starting-point-frozen')
              AND e.event NOT LIKE 'results.baseline-%'
            """),
    /** Something finished was reopened, corrected or annulled. */
    REOPENED("""
            LEFT JOIN LATERAL (SELECT p.seq, NULL::text AS day FROM audit_entry p JOIN audit_value w USING (stream, seq)
              WHERE e.event IN (:became) AND p.stream = e.stream AND p.seq < e.seq AND p.event IN (:became)
                AND audit_readable(w.data) ->> 'commitment' = d ->> 'commitment' ORDER BY p.seq DESC LIMIT 1) other ON true
            WHERE (e.event ~ '[.-](corrected|amended|annulled|recalled)$'
              OR e.event IN ('initiative.milestone-reopened', 'council.decision-reopened', 'actor.financial-year-reopened', 'project.reopened',
                'operation.letter-removed', 'document.withdrawn', 'initiative.marked-as-trial',
                'project.idea-revised', 'initiative.milestone-decided', 'project.stage-entered', :became))
              AND CASE WHEN e.event = 'initiative.milestone-decided' THEN d ->> 'outcome' = 'RETURNED'
                WHEN e.event = 'project.stage-entered' THEN d ->> 'again' = 'true'
                WHEN e.event IN (:became) THEN other.seq IS NOT NULL ELSE true END
            """),
    /**
     * A milestone was decided after its planned date, a gate was decided after its task was due, or something lapsed without
     * a decision.
     */
    LATE("""
            LEFT JOIN LATERAL (SELECT NULL::bigint AS seq, m.planned::text AS day FROM initiative_milestone_view m
              WHERE m.initiative = CASE WHEN e.event = 'initiative.milestone-decided' THEN CAST(substr(e.stream, 12) AS uuid) END
                AND 'M' || (m.position + 1) = d ->> 'milestone' AND m.planned < (e.at AT TIME ZONE :zone)::date
              UNION ALL (SELECT NULL, (t.due AT TIME ZONE :zone)::date::text FROM inbox_task_view t
              WHERE t.project = CASE WHEN e.event = 'project.gate-decided' THEN CAST(d ->> 'project' AS uuid) END
                AND t.element IN ('UserTask_DecideGate', 'UserTask_DecideUnmet') AND t.due < e.at
                AND t.done_at BETWEEN e.at - interval '1 minute' AND e.at + interval '1 minute' LIMIT 1)) other ON true
            WHERE e.event IN ('initiative.milestone-decided', 'project.gate-decided', 'council.round-lapsed', 'council.round-without-quorum',
                'council.condition-lapsed', 'council.condition-met-late')
              AND (other.day IS NOT NULL OR e.event NOT IN ('initiative.milestone-decided', 'project.gate-decided'))
            """),
    /** Without the votes that a secretary recorded by phone, the result would be different or there would be no quorum. */
    PHONE_VOTES("""
            CROSS JOIN (SELECT NULL::bigint AS seq, NULL::text AS day) other
            WHERE e.event = 'council.round-closed' AND d ->> 'onlyByPhoneVotes' = 'true'
            """),
    /** A member disputes a counted vote that was recorded in her name. */
    LATE_OBJECTION("""
            CROSS JOIN (SELECT NULL::bigint AS seq, NULL::text AS day) other
            WHERE e.event IN ('council.vote-objected-late', 'council.round-closed') AND d -> 'dependence' IS NOT NULL
            """),

    /** An expense precedes the release that covers it, or the value of an earlier one took its project above all releases. */
    BEYOND_RELEASE("""
            CROSS JOIN (SELECT NULL::bigint AS seq, NULL::text AS day) other
            WHERE e.event IN ('actor.expense-before-release', 'actor.expense-valued') AND d ->> 'aboveRelease' IS DISTINCT FROM 'false'
            """),

    /**
     * A small project first pays a payee of other small projects that were proposed within 90 days of it, and their releases together exceed the
     * limit of its proposal.
     */
    SPLIT_PROJECT("""
            JOIN LATERAL (
              WITH small AS (
                SELECT it ->> 'project' AS project, min(p.at) AS proposed, sum(CAST(it ->> 'released' AS numeric)) AS released,
                       max(CAST(it ->> 'shortPathLimit' AS numeric)) AS most
                FROM audit_entry p JOIN audit_value w USING (stream, seq), audit_readable(w.data) it
                WHERE p.stream = e.stream AND p.seq < e.seq AND p.event IN ('project.proposed', 'project.gate-decided', 'project.left-short-path')
                  AND (it ->> 'projectPath' IS NOT NULL OR p.event = 'project.left-short-path')
                GROUP BY 1 HAVING NOT bool_or(p.event = 'project.left-short-path')),
              paid AS (
                SELECT it ->> 'project' AS project, min(p.seq) AS seq
                FROM audit_entry p JOIN audit_value w USING (stream, seq), audit_readable(w.data) it
                WHERE d ->> 'project' IN (SELECT project FROM small) AND p.stream = e.stream AND p.seq <= e.seq
                  AND p.event IN ('project.money-spent', 'actor.contribution-spent') AND firm_key(it ->> 'payee') = firm_key(d ->> 'payee')
                  AND coalesce(it ->> 'expense', '') NOT IN (SELECT record::text FROM annulment WHERE type = 'movement')
                GROUP BY 1)
              SELECT max(paid.seq) FILTER (WHERE paid.seq < e.seq) AS seq, NULL::text AS day
              FROM small own JOIN small near ON near.proposed BETWEEN own.proposed - interval '90 days' AND own.proposed + interval '90 days'
              JOIN paid ON paid.project = near.project
              WHERE d ->> 'project' IS NOT NULL AND own.project = d ->> 'project'
              HAVING count(*) > 1 AND max(paid.seq) = e.seq AND sum(near.released) > max(own.most)) other ON true
            WHERE e.event IN ('project.money-spent', 'actor.contribution-spent')
            """),

    /** An initiative with receipts was marked as a trial, which takes its money out of the statements. */
    TRIAL_WITH_RECEIPTS("""
            JOIN LATERAL (SELECT last.seq, NULL::text AS day FROM (
                SELECT DISTINCT ON (audit_readable(w.data) ->> 'contribution') p.seq, audit_readable(w.data) AS data
                FROM audit_entry p JOIN audit_value w USING (stream, seq)
                WHERE e.event = 'initiative.marked-as-trial' AND p.stream = e.stream AND p.seq < e.seq AND p.event LIKE 'actor.contribution-%'
                  AND p.event <> 'actor.contribution-refunded'
                ORDER BY audit_readable(w.data) ->> 'contribution', p.seq DESC) last
              WHERE jsonb_path_exists(last.data, '$.received.double() ? (@ > 0)') AND last.data ->> 'status' <> 'WITHDRAWN'
              ORDER BY last.seq DESC LIMIT 1) other ON true
            WHERE e.event = 'initiative.marked-as-trial'
            """),
    /** A project passed a gate despite a warning. Councils of earlier releases were shown none, and are not flagged. */
    GATE_WARNING("""
            CROSS JOIN (SELECT NULL::bigint AS seq, NULL::text AS day) other
            WHERE e.event = 'project.gate-decided' AND d ->> 'decision' = 'GO' AND d ->> 'warnings' IS NOT NULL
              AND (d ->> 'item' IS NULL OR EXISTS (SELECT 1 FROM audit_entry p JOIN audit_value w USING (stream, seq)
                WHERE p.stream = e.stream AND p.seq < e.seq AND p.event = 'project.before-council'
                  AND audit_readable(w.data) ->> 'item' = d ->> 'item' AND audit_readable(w.data) ->> 'warnings' IS NOT NULL))
            """);

    /** Hito's own choice: recording something within a month is normal. */
    public static final int DAYS_BACK = 30;

    static final String BALLOTS = """
            'council.ballot-cast', 'council.ballot-changed', 'council.ballot-cast-for', 'council.ballot-changed-for', 'council.ballot-by-hand',
            'council.ballot-by-phone', 'council.secret-ballot-cast', 'council.choice-cast', 'council.choice-changed', 'council.choice-by-hand'""";

    private static final String PROJECT_WORK = """
            ARRAY['project.proposed', 'project.idea-revised', 'project.screened', 'project.formulated', 'project.progress-reported',
            'project.results-reported']""";
    private static final String BECAME =
            "'business.commitment-kept', 'business.commitment-partly-kept', 'business.commitment-not-kept'";

    private static final String MOVED =
            "FROM contribution_movement_view it WHERE it.kind = 'SPENT' AND it.contribution";
    private static final String SPENT = "FROM project_spending_view it WHERE it.contribution IS NULL AND it.project";

    final String condition;

    RedFlag(String condition) {
        this.condition = condition
                .replace(":ballots", BALLOTS)
                .replace(":became", BECAME)
                .replace(":project-work", PROJECT_WORK)
                .replace(":moved-to", row("it.payee", MOVED))
                .replace(":moved-files", row("to_jsonb(it.evidence)", MOVED))
                .replace(":spent-files", row("CAST(it.evidence AS jsonb)", SPENT));
    }

    /**
     * SQL for a value that entries from earlier versions lack. It comes from the table row that corresponds to the entry by
     * order.
     */
    private static String row(String value, String rows) {
        return """
                (SELECT %1$s %2$s = CAST(d ->> '%3$s' AS uuid) ORDER BY it.recorded_at, it.id
                  OFFSET (SELECT count(*) FROM audit_entry p JOIN audit_value w USING (stream, seq) WHERE p.stream = e.stream
                    AND p.event = e.event AND p.seq < e.seq AND audit_readable(w.data) ->> '%3$s' = d ->> '%3$s') LIMIT 1)""".formatted(value, rows, rows.substring(rows.lastIndexOf('.') + 1));
    }
}
