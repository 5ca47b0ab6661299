package org.hito.project.portfolio;

import org.hito.finance.contribution.Contributions;

/** The one calculation of a project's funding and score, for lists, summaries and documents. */
final class ProjectFigures {

    private static final String ENDED = "p.status IN ('KILLED', 'CLOSED')";

    /** A project on the short path has no score. The pattern saves parsing each assessment. */
    private static final String LATEST_SCORED = """
            FROM (SELECT gate, CAST(substring(finding FROM '"score":([0-9]{1,3})') AS integer) AS score
              FROM project_assessment WHERE project = p.id AND p.path = 'FULL' ORDER BY number DESC LIMIT 1) a
            WHERE score IS NOT NULL""";

    /** Gives {@code project p} the columns {@code f.budget, pledged, applied, to_finance, score, score_gate}. */
    static final String JOIN = """
            LEFT JOIN LATERAL (
              SELECT b.budget, c.pledged, c.applied,
                CASE WHEN %1$s THEN 0 ELSE greatest(b.budget - c.pledged, 0) END AS to_finance,
                (SELECT score %2$s) AS score, (SELECT gate %2$s) AS score_gate
              FROM (SELECT coalesce(sum(amount), 0) AS budget FROM project_part WHERE project = p.id) b, (%3$s) c) f ON true
            """.formatted(ENDED, LATEST_SCORED, Contributions.projectTotalsQuery("p.id", ENDED));

    private ProjectFigures() {}
}
