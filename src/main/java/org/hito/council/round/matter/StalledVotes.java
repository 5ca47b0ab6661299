package org.hito.council.round.matter;

import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.UUID;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.sql.Rows;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Finds the undecided matters that have lacked a quorum or that nobody has taken up again. The caller checks who may read them. */
@Component
public class StalledVotes {

    /**
     * @param round the latest round of the matter
     * @param lapses how many of its rounds ended without a quorum
     * @param since the end of the first such round or, if there is none, the adjournment
     */
    public record StalledVote(UUID initiative, UUID round, String title, int lapses, Instant since) {}

    /** A session without a quorum leaves its round HELD. A latest round that is LAPSED waits for the task of calling it again. */
    private static final String STALLED = """
            SELECT i.initiative, r.id AS round, i.title, lapsed.lapses, coalesce(lapsed.since, r.closed_at) AS since
            FROM council_item i JOIN council_round r ON r.item = i.id
            CROSS JOIN LATERAL (
              SELECT count(*)::int AS lapses, min(closed_at) AS since FROM council_round
              WHERE item = i.id AND (status = 'LAPSED' OR status = 'HELD' AND ended_by = 'SESSION')) lapsed
            WHERE i.initiative = ANY (CAST((SELECT :initiatives) AS uuid[])) AND r.status IN ('OPEN', 'HELD', 'LAPSED')
              AND r.resumed_at IS NULL AND r.number = (SELECT max(number) FROM council_round WHERE item = i.id)
              AND (r.status <> 'LAPSED' OR (SELECT count(*) FROM inbox_task_view WHERE business_key = i.id::text AND state = 'OPEN') > 0)
              AND (lapsed.lapses > 0 OR r.status = 'HELD' AND (r.adjourned_until IS NULL OR r.adjourned_until < :today)
                AND (SELECT count(*) FROM council_session_point WHERE item = i.id AND status = 'WAITING') = 0)
            ORDER BY since, r.id
            """;

    private final JdbcClient jdbc;
    private final CommunityCalendar calendar;

    StalledVotes(JdbcClient jdbc, CommunityCalendar calendar) {
        this.jdbc = jdbc;
        this.calendar = calendar;
    }

    /** Oldest first. Calling a vote again does not remove it; only a decision or a withdrawal does. */
    public List<StalledVote> of(Collection<UUID> initiatives) {
        return jdbc.sql(STALLED)
                .param("initiatives", initiatives.toArray(UUID[]::new))
                .param("today", calendar.today())
                .query(Rows.of(StalledVote.class))
                .list();
    }
}
