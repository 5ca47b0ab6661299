package org.hito.results.measurement;

import java.sql.Timestamp;
import java.time.LocalDate;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.platform.sql.Rows;
import org.hito.results.indicator.MeasurementSchedule;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Stores measurements and loads the valid ones. A corrected measurement is not valid, and of two for the same date only the
 * later one is. Replaced values remain in the audit log. Anyone who may see an indicator may see its measurements.
 */
@Component
public class Measurements {

    private static final Rows<Measurement> ROW = Rows.of(Measurement.class);

    private static final String COUNTING = """
            SELECT m.* FROM (
              SELECT last.* FROM (
                SELECT DISTINCT ON (indicator, series, on_day) *, on_day AS on FROM results_measurement
                ORDER BY indicator, series, on_day, recorded_at DESC, id DESC) last
              WHERE NOT EXISTS (SELECT 1 FROM results_measurement other WHERE other.corrects = last.id)) m
            """;

    private final JdbcClient jdbc;
    private final MeasurementSchedule schedule;

    Measurements(JdbcClient jdbc, MeasurementSchedule schedule) {
        this.jdbc = jdbc;
        this.schedule = schedule;
    }

    /** Oldest first. */
    public List<Measurement> of(UUID indicator) {
        return jdbc.sql(COUNTING + " WHERE m.indicator = ? ORDER BY m.series, m.on_day")
                .param(indicator)
                .query(ROW)
                .list();
    }

    /** Returns the measurements of all an initiative's indicators, oldest first. */
    public Map<UUID, List<Measurement>> ofInitiative(UUID initiative) {
        return jdbc
                .sql(
                        "SELECT its.* FROM results_indicator i CROSS JOIN LATERAL (" + COUNTING
                                + " WHERE m.indicator = i.id OFFSET 0) its WHERE i.initiative = ? ORDER BY its.series, its.on_day")
                .param(initiative)
                .query(ROW)
                .list()
                .stream()
                .collect(Collectors.groupingBy(Measurement::indicator));
    }

    /** Everything recorded for an initiative, including replaced and corrected measurements, the last recorded first. */
    public List<Measurement> history(UUID initiative) {
        return jdbc.sql("""
                        SELECT m.*, m.on_day AS on FROM results_measurement m JOIN results_indicator i ON i.id = m.indicator
                        WHERE i.initiative = ? ORDER BY m.recorded_at DESC, m.id DESC
                        """).param(initiative).query(ROW).list();
    }

    /** The measurements of these indicators up to a day, by indicator and oldest first. */
    public Map<UUID, List<Measurement>> until(Collection<UUID> indicators, LocalDate day) {
        return jdbc
                .sql("SELECT its.* FROM unnest(CAST((SELECT ?) AS uuid[])) i (id) CROSS JOIN LATERAL (" + COUNTING
                        + " WHERE m.indicator = i.id AND m.on_day <= ? OFFSET 0) its ORDER BY its.series, its.on_day")
                .params(indicators.toArray(UUID[]::new), day)
                .query(ROW)
                .list()
                .stream()
                .collect(Collectors.groupingBy(Measurement::indicator));
    }

    /** The latest measurement of each of these indicators, by indicator. */
    public Map<UUID, Measurement> latest(Collection<UUID> indicators) {
        return latest(indicators, LocalDate.MAX);
    }

    /** The latest measurement of each of these indicators up to a day, by indicator. */
    public Map<UUID, Measurement> latest(Collection<UUID> indicators, LocalDate until) {
        return jdbc
                .sql(
                        "SELECT its.* FROM unnest(CAST((SELECT ?) AS uuid[])) i (id) CROSS JOIN LATERAL (" + COUNTING
                                + " WHERE m.indicator = i.id AND m.on_day <= ? ORDER BY m.series DESC, m.on_day DESC LIMIT 1) its")
                .params(indicators.toArray(UUID[]::new), until)
                .query(ROW)
                .list()
                .stream()
                .collect(Collectors.toMap(Measurement::indicator, it -> it));
    }

    /** Empty if the measurement is annulled. */
    Optional<UUID> indicatorOf(UUID measurement) {
        return jdbc.sql("SELECT indicator FROM results_measurement WHERE id = ?")
                .param(measurement)
                .query(UUID.class)
                .optional();
    }

    /** The newest of each indicator, by its id. */
    Map<UUID, Measurement> newest() {
        return jdbc.sql(COUNTING + " ORDER BY m.series, m.on_day").query(ROW).list().stream()
                .collect(Collectors.toMap(Measurement::indicator, it -> it, (earlier, later) -> later));
    }

    /** Inserts measurements of one indicator with one statement. */
    void addAll(UUID indicator, List<Measurement> batch) {
        jdbc.sql("""
                        INSERT INTO results_measurement (id, indicator, series, value, on_day, source, evidence, recorded_by, recorded_at, corrects)
                        VALUES :rows
                        """)
                .param(
                        "rows",
                        batch.stream()
                                .map(it -> new @Nullable Object[] {
                                    it.id(),
                                    it.indicator(),
                                    it.series(),
                                    it.value(),
                                    it.on(),
                                    it.source(),
                                    it.evidence().toArray(String[]::new),
                                    it.recordedBy(),
                                    Timestamp.from(it.recordedAt()),
                                    it.corrects()
                                })
                                .toList())
                .update();
        schedule.refresh(indicator);
    }
}
