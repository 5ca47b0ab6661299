package org.hito.dashboard.timeline;

import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.hito.initiative.Phase;
import org.hito.platform.community.WorkingDays;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Computes how many working days each phase took, from decision to decision, in the community's initiatives that completed
 * it.
 */
@Component
class PhaseDurations {

    /** Hito's own choice: the smallest sample from which a typical duration is computed. */
    static final int ENOUGH = 3;

    /** Uses only the most recent phases, which reflect the current pace. Phases that began or ended outside Hito are excluded. */
    private static final String WALKED = """
            SELECT p.phase, walked.began, walked.decided FROM unnest(:phases) AS p (phase) CROSS JOIN LATERAL (
              SELECT m.decided, coalesce(before.decided, i.registered_at) AS began
              FROM initiative_milestone_view m JOIN initiative_view i ON i.id = m.initiative
              LEFT JOIN initiative_milestone_view before ON before.initiative = m.initiative AND before.position = m.position - 1
              WHERE m.phase = p.phase AND m.status IN ('APPROVED', 'APPROVED_WITH_CONDITIONS') AND m.decided IS NOT NULL
                AND NOT m.brought_in AND NOT coalesce(before.brought_in, false)
              ORDER BY m.decided DESC LIMIT 25) walked
            """;

    private record CompletedPhase(Phase phase, Instant began, Instant decided) {}

    private final JdbcClient jdbc;
    private final WorkingDays days;

    PhaseDurations(JdbcClient jdbc, WorkingDays days) {
        this.jdbc = jdbc;
        this.days = days;
    }

    /** Returns the median duration of each phase. Omits phases that too few initiatives have completed. */
    Map<Phase, Integer> medians() {
        Map<Phase, List<Integer>> all = new EnumMap<>(Phase.class);
        jdbc.sql(WALKED)
                .param("phases", Stream.of(Phase.values()).map(Phase::name).toArray(String[]::new))
                .query((row, n) -> new CompletedPhase(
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
