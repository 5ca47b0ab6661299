package org.hito.results.measurement;

import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** SQL access to the indicators that have an open task for an overdue measurement. */
@Component
public class LateMeasurementTable {

    private final JdbcClient jdbc;

    LateMeasurementTable(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /** The day on which the measurement of an open task was expected. */
    public LocalDate due(UUID indicator) {
        return jdbc.sql("SELECT due FROM results_late_measurement WHERE indicator = ?")
                .param(indicator)
                .query(LocalDate.class)
                .single();
    }

    /** Whether an open task asks for the measurement that was expected on this day. */
    boolean asksFor(UUID indicator, LocalDate due) {
        return jdbc.sql("SELECT EXISTS (SELECT 1 FROM results_late_measurement WHERE indicator = ? AND due = ?)")
                .params(indicator, due)
                .query(Boolean.class)
                .single();
    }

    List<UUID> of(UUID initiative) {
        return jdbc.sql("""
                        SELECT l.indicator FROM results_late_measurement l JOIN results_indicator i ON i.id = l.indicator
                        WHERE i.initiative = ? ORDER BY l.indicator
                        """).param(initiative).query(UUID.class).list();
    }

    /** Returns false if the indicator already has such a task. */
    boolean add(UUID indicator, LocalDate due) {
        return jdbc.sql("INSERT INTO results_late_measurement (indicator, due) VALUES (?, ?) ON CONFLICT DO NOTHING")
                        .params(indicator, due)
                        .update()
                == 1;
    }

    /** Returns false if the indicator has no such task. */
    boolean remove(UUID indicator) {
        return jdbc.sql("DELETE FROM results_late_measurement WHERE indicator = ?")
                        .param(indicator)
                        .update()
                == 1;
    }
}
