package org.hito.results.indicator;

import java.util.UUID;
import org.hito.platform.community.CommunityCalendar;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Stores the date on which each indicator's next measurement is due ({@link Indicator#due}), so that the calendar and
 * the task list can query by date.
 */
@Component
public class MeasurementSchedule {

    private static final String REFRESH = """
            INSERT INTO results_next_measurement (indicator, due)
            SELECT id, results_measurement_due(id, ?) FROM results_indicator WHERE %s
            ON CONFLICT (indicator) DO UPDATE SET due = excluded.due
            """;

    private final JdbcClient jdbc;
    private final CommunityCalendar calendar;

    MeasurementSchedule(JdbcClient jdbc, CommunityCalendar calendar) {
        this.jdbc = jdbc;
        this.calendar = calendar;
    }

    /** Call this after a change to the indicator's series or measurements. */
    public void refresh(UUID indicator) {
        jdbc.sql(REFRESH.formatted("id = ?"))
                .params(calendar.zone().getId(), indicator)
                .update();
    }

    /** Corrects dates that were computed in another time zone. */
    public void refreshAll() {
        String stale =
                "results_measurement_due(id, ?) IS DISTINCT FROM (SELECT due FROM results_next_measurement WHERE indicator = id)";
        String zone = calendar.zone().getId();
        jdbc.sql(REFRESH.formatted(stale)).params(zone, zone).update();
    }
}
