package org.hito.dashboard.cockpit;

import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.hito.initiative.Phase;
import org.hito.platform.WorkingDays;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** How many working days a phase took in the initiatives of the community that have it behind them, from decision to decision. */
@Component
class Pace {

    /** Ours: of fewer than these nobody can say what is usual. */
    static final int ENOUGH = 3;

    /** The last ones tell how things go today; what began or ended elsewhere tells nothing of how things go here. */
    private static final String WALKED =
            """
            SELECT p.phase, walked.began, walked.decided FROM unnest(:phases) AS p (phase) CROSS JOIN LATERAL (
              SELECT m.decided, coalesce(before.decided, i.registered_at) AS began
              FROM initiative_milestone_view m JOIN initiative_view i ON i.id = m.initiative
              LEFT JOIN initiative_milestone_view before ON before.initiative = m.initiative AND before.position = m.position - 1
              WHERE m.phase = p.phase AND m.status IN ('APPROVED', 'APPROVED_WITH_CONDITIONS') AND m.decided IS NOT NULL
                AND NOT m.brought_in AND NOT coalesce(before.brought_in, false)
              ORDER BY m.decided DESC LIMIT 25) walked
            """;

    private record Walked(Phase phase, Instant began, Instant decided) {}

    private final JdbcClient jdbc;
    private final WorkingDays days;

    Pace(JdbcClient jdbc, WorkingDays days) {
        this.jdbc = jdbc;
        this.days = days;
    }

    /** The middle one of each phase; phases that too few have behind them are left out. */
    Map<Phase, Integer> usual() {
        Map<Phase, List<Integer>> all = new EnumMap<>(Phase.class);
        jdbc.sql(WALKED)
                .param("phases", Stream.of(Phase.values()).map(Phase::name).toArray(String[]::new))
                .query((row, n) -> new Walked(
                        Phase.valueOf(row.getString("phase")),
                        row.getTimestamp("began").toInstant(),
                        row.getTimestamp("decided").toInstant()))
                .list()
                .forEach(it -> all.computeIfAbsent(it.phase(), phase -> new ArrayList<>())
                        .add(days.between(it.began(), it.decided())));
        Map<Phase, Integer> usual = new EnumMap<>(Phase.class);
        all.forEach((phase, took) -> {
            if (took.size() >= ENOUGH) {
                usual.put(phase, took.stream().sorted().toList().get(took.size() / 2));
            }
        });
        return usual;
    }
}
