package org.hito.council.body;

import java.util.UUID;
import org.hito.initiative.lookup.InitiativeProjects;
import org.hito.platform.RequestCache;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Checks whether a council has unfinished work, such as undecided matters, open sessions or unsigned minutes. */
@Component
class PendingMatters {

    private static final String ITEMS = """
            SELECT i.title FROM council_item i
            LEFT JOIN LATERAL (SELECT status, outcome FROM council_round WHERE item = i.id ORDER BY number DESC LIMIT 1) r ON true
            WHERE i.hearing IS NULL AND i.body = :body AND
            """;

    /** Waits for a session, is being voted on, or is adjourned. */
    private static final String UNDECIDED = "(r.status IS NULL OR r.status IN ('OPEN', 'HELD'))";

    /** Was returned or has lapsed, and its process will submit it again. */
    private static final String TO_COME_BACK = """
            (r.outcome = 'RETURNED' OR r.status = 'LAPSED') AND i.kind IN ('MILESTONE', 'YEAR', 'PROJECT')
            AND (i.project IS NULL OR NOT (%s))
            AND NOT EXISTS (SELECT 1 FROM council_item later WHERE later.initiative = i.initiative AND later.kind = i.kind
              AND (later.phase, later.project) IS NOT DISTINCT FROM (i.phase, i.project)
              AND (later.submitted_at, later.submission) > (i.submitted_at, i.submission))
            """;

    private final JdbcClient jdbc;
    private final ObjectProvider<InitiativeProjects> projects;

    PendingMatters(JdbcClient jdbc, ObjectProvider<InitiativeProjects> projects) {
        this.jdbc = jdbc;
        this.projects = projects;
    }

    /** Whether the body has yet to decide a matter of the initiative, or has returned one. */
    boolean ofInitiative(UUID initiative, UUID body) {
        String toComeBack = TO_COME_BACK.formatted(projects.getObject().endedCondition("i.project"));
        return jdbc.sql(ITEMS + " i.initiative = :initiative AND (" + UNDECIDED + " OR " + toComeBack + ") LIMIT 1")
                .param("body", body)
                .param("initiative", initiative)
                .query(String.class)
                .optional()
                .isPresent();
    }

    /** Matters that concern no single initiative, such as model releases. */
    boolean ofCommunity(UUID body) {
        return exists(ITEMS + " i.initiative IS NULL AND " + UNDECIDED, body);
    }

    /** A vote or a session is under way, so the body's list of seats must not shrink. */
    boolean isSitting(UUID body) {
        return RequestCache.read(new Sitting(body), () -> exists("""
                        SELECT r.status FROM council_round r JOIN council_item i ON i.id = r.item
                        WHERE r.status = 'OPEN' AND i.hearing IS NULL AND i.body = :body
                        UNION ALL SELECT status FROM council_session WHERE body = :body AND status = 'OPEN'
                        """, body));
    }

    private record Sitting(UUID body) {}

    /** A session is convened or open, or minutes are not signed. */
    boolean hasUnfinishedSessions(UUID body) {
        return exists("""
                        SELECT status FROM council_session WHERE body = :body AND status IN ('CONVENED', 'OPEN')
                        UNION ALL SELECT status FROM council_minutes WHERE body = :body AND status <> 'SIGNED'
                        """, body);
    }

    private boolean exists(String sql, UUID body) {
        return jdbc.sql(sql + " LIMIT 1")
                .param("body", body)
                .query(String.class)
                .optional()
                .isPresent();
    }
}
