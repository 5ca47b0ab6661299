package org.hito.operation.year;

import java.util.List;
import java.util.Set;
import org.hito.audit.TrailedRecords;
import org.hito.audit.record.TrailedRows;
import org.springframework.stereotype.Component;

/**
 * Compares the starting baselines of projects and yearly actions with the audit log. It is here because this is the lowest
 * module that knows both.
 */
@Component
class StartingPointRecords implements TrailedRecords {

    private final TrailedRows rows;

    StartingPointRecords(TrailedRows rows) {
        this.rows = rows;
    }

    @Override
    public List<Kind> kinds() {
        return List.of(new Kind(
                "starting-point",
                Set.of("results.starting-point-frozen"),
                List.of("work", "indicator"),
                List.of("baseline", "day", "source"),
                Match.LAST,
                rows.of(
                        "{id}",
                        "path",
                        """
                        SELECT s.work, s.indicator, s.value AS baseline, s.on_day AS day, s.source, coalesce(p.initiative, y.initiative) AS initiative,
                          coalesce('/projects/' || p.id, '/initiatives/' || y.initiative || '/years/' || y.year) AS path
                        FROM results_starting_point s LEFT JOIN project p ON p.id = s.work
                          LEFT JOIN operation_action a ON a.id = s.work LEFT JOIN operation_year y ON y.id = a.year
                        """),
                Reading::unlessErased));
    }
}
