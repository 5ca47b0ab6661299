package org.hito.creation.progress;

import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.initiative.Phase;
import org.hito.platform.RequestCache;
import org.hito.platform.sql.Rows;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Reads how long phases usually take, in calendar days and without holds, and when initiatives were on hold. */
@Component
class PhaseTimes {

    /** Hito's own choice: the smallest sample from which a usual length is computed. */
    private static final int ENOUGH = 3;

    /** The most recent phases reflect the current pace. Trials, and phases that began or ended outside Hito, are left out. */
    private static final String USUAL = """
            SELECT phase, percentile_disc(0.5) WITHIN GROUP (ORDER BY round(extract(epoch FROM p.ended - p.began - coalesce((
              SELECT sum(h.ended - h.since) FROM creation_hold h
              WHERE h.initiative = p.initiative AND h.since >= p.began AND h.ended <= p.ended), '0')) / 86400)::int) AS days
            FROM unnest(:phases) AS phase CROSS JOIN LATERAL (
              SELECT m.initiative, m.decided AS ended, least(m.decided, greatest(before.decided, i.registered_at,
                CASE WHEN m.phase = 'IMPLEMENTATION' THEN i.launched_on::timestamptz END)) AS began
              FROM initiative_milestone_view m JOIN initiative_view i ON i.id = m.initiative
              LEFT JOIN initiative_milestone_view before ON before.initiative = m.initiative AND before.position = m.position - 1
              WHERE m.phase = phase.phase AND m.status IN ('APPROVED', 'APPROVED_WITH_CONDITIONS') AND m.decided IS NOT NULL
                AND i.exclusion IS NULL AND NOT m.brought_in AND NOT coalesce(before.brought_in, false)
              ORDER BY m.decided DESC LIMIT 25) p
            GROUP BY phase HAVING count(*) >= %d
            """.formatted(ENOUGH);

    private record UsualKey() {}

    private record Usual(Phase phase, int days) {}

    /** @param ended null while it lasts */
    record Hold(UUID initiative, Instant since, @Nullable Instant ended) {}

    private final JdbcClient jdbc;

    PhaseTimes(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /** The median length of each phase that enough initiatives have completed. */
    Map<Phase, Integer> usual() {
        return RequestCache.read(
                new UsualKey(),
                () -> jdbc
                        .sql(USUAL)
                        .param(
                                "phases",
                                Stream.of(Phase.values()).map(Phase::name).toArray(String[]::new))
                        .query(Rows.of(Usual.class))
                        .list()
                        .stream()
                        .collect(Collectors.toMap(Usual::phase, Usual::days)));
    }

    Map<UUID, List<Hold>> holds(Collection<UUID> initiatives) {
        return jdbc
                .sql("SELECT initiative, since, ended FROM creation_hold WHERE initiative = ANY (?)")
                .param(initiatives.toArray(UUID[]::new))
                .query(Rows.of(Hold.class))
                .list()
                .stream()
                .collect(Collectors.groupingBy(Hold::initiative));
    }
}
