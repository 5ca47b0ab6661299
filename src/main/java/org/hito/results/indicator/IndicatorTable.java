package org.hito.results.indicator;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.hito.platform.RequestCache;
import org.hito.platform.lock.InitiativeLocks;
import org.hito.platform.sql.StoredEnum;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** SQL access to indicators with their series and targets. */
@Component
class IndicatorTable {

    static final String INITIATIVE = "SELECT initiative FROM results_indicator WHERE id = :id";

    private static final String SELECT = """
            SELECT i.*, s.number, s.baseline, s.baseline_on, s.baseline_source, s.begun_at, t.value AS target, t.by_day
            FROM results_indicator i JOIN results_series s ON s.indicator = i.id
              LEFT JOIN results_target t ON t.indicator = s.indicator AND t.series = s.number
            """;

    private final JdbcClient jdbc;
    private final MeasurementSchedule schedule;
    private final InitiativeLocks locks;

    IndicatorTable(JdbcClient jdbc, MeasurementSchedule schedule, InitiativeLocks locks) {
        this.jdbc = jdbc;
        this.schedule = schedule;
        this.locks = locks;
    }

    /** Returns the initiative indicators before the cluster indicators, each ordered by name. */
    List<Indicator> of(Collection<UUID> initiatives) {
        return jdbc.sql(
                        SELECT
                                + " WHERE i.initiative = ANY (?) ORDER BY i.subject DESC, i.name, i.id, s.number, t.by_day, t.position")
                .param(initiatives.toArray(UUID[]::new))
                .query(IndicatorTable::read);
    }

    List<Indicator> withIds(Collection<UUID> ids) {
        return jdbc.sql(SELECT + " WHERE i.id = ANY (?) ORDER BY i.id, s.number, t.by_day, t.position")
                .param(ids.toArray(UUID[]::new))
                .query(IndicatorTable::read);
    }

    List<Indicator> operating() {
        return jdbc.sql(SELECT
                        + " JOIN initiative_view n ON n.id = i.initiative AND n.status = 'OPERATING'"
                        + " ORDER BY i.id, s.number, t.by_day, t.position")
                .query(IndicatorTable::read);
    }

    Optional<Indicator> find(UUID id) {
        return RequestCache.read(
                new One(id),
                () -> jdbc
                        .sql(SELECT + " WHERE i.id = ? ORDER BY s.number, t.by_day, t.position")
                        .param(id)
                        .query(IndicatorTable::read)
                        .stream()
                        .findFirst());
    }

    private record One(UUID id) {}

    /** Locks and loads the indicator, which blocks concurrent changes and measurements. */
    Optional<Indicator> locked(UUID id) {
        locks.lockOwner(INITIATIVE, id);
        return find(id);
    }

    void add(Indicator it) {
        jdbc.sql("""
                        INSERT INTO results_indicator (id, initiative, subject, name, area, level, unit, direction, source,
                          responsible, frequency, defined_at)
                        VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)
                        """)
                .params(
                        it.id(),
                        it.initiative(),
                        it.subject().name(),
                        it.name(),
                        it.area().name(),
                        it.level().name(),
                        it.unit(),
                        it.direction().name(),
                        it.source(),
                        it.responsible(),
                        it.frequency().name(),
                        Timestamp.from(it.definedAt()))
                .update();
        it.series().forEach(series -> begin(it.id(), series));
    }

    void reassign(UUID indicator, UUID responsible) {
        jdbc.sql("UPDATE results_indicator SET responsible = ? WHERE id = ?")
                .params(responsible, indicator)
                .update();
    }

    void begin(UUID indicator, Series series) {
        jdbc.sql("INSERT INTO results_series (indicator, number, begun_at) VALUES (?, ?, ?)")
                .params(indicator, series.number())
                .param(series.begunAt() == null ? null : Timestamp.from(series.begunAt()))
                .update();
        if (series.baseline() != null) {
            freeze(indicator, series.number(), series.baseline());
        } else {
            schedule.refresh(indicator);
        }
        addTargets(indicator, series.number(), 0, series.targets());
    }

    /** @param from the position of the first new target */
    void addTargets(UUID indicator, int series, int from, List<Target> targets) {
        int position = from;
        for (Target target : targets) {
            jdbc.sql("INSERT INTO results_target (indicator, series, position, value, by_day) VALUES (?, ?, ?, ?, ?)")
                    .params(indicator, series, position++, target.value(), target.by())
                    .update();
        }
    }

    void replaceTargets(UUID indicator, int series, List<Target> targets) {
        jdbc.sql("DELETE FROM results_target WHERE indicator = ? AND series = ?")
                .params(indicator, series)
                .update();
        addTargets(indicator, series, 0, targets);
    }

    void freeze(UUID indicator, int series, Baseline baseline) {
        jdbc.sql("""
                        UPDATE results_series SET baseline = ?, baseline_on = ?, baseline_source = ?
                        WHERE indicator = ? AND number = ?
                        """)
                .params(baseline.value(), baseline.on(), baseline.source(), indicator, series)
                .update();
        schedule.refresh(indicator);
    }

    private static List<Indicator> read(ResultSet row) throws SQLException {
        Map<UUID, Indicator> found = new LinkedHashMap<>();
        while (row.next()) {
            UUID id = row.getObject("id", UUID.class);
            Indicator it = found.get(id);
            if (it == null) {
                it = indicator(id, row);
                found.put(id, it);
            }
            int number = row.getInt("number");
            if (it.series().isEmpty() || it.running().number() != number) {
                Timestamp begun = row.getTimestamp("begun_at");
                it.series()
                        .add(new Series(
                                number, baseline(row), new ArrayList<>(), begun == null ? null : begun.toInstant()));
            }
            if (row.getObject("target") != null) {
                it.running()
                        .targets()
                        .add(new Target(row.getBigDecimal("target"), row.getObject("by_day", LocalDate.class)));
            }
        }
        return List.copyOf(found.values());
    }

    private static Indicator indicator(UUID id, ResultSet row) throws SQLException {
        return new Indicator(
                id,
                row.getObject("initiative", UUID.class),
                StoredEnum.of(IndicatorSubject.class, row.getString("subject")),
                row.getString("name"),
                StoredEnum.of(ResultArea.class, row.getString("area")),
                StoredEnum.of(ResultLevel.class, row.getString("level")),
                row.getString("unit"),
                StoredEnum.of(Direction.class, row.getString("direction")),
                row.getString("source"),
                row.getObject("responsible", UUID.class),
                StoredEnum.of(Frequency.class, row.getString("frequency")),
                row.getTimestamp("defined_at").toInstant(),
                new ArrayList<>());
    }

    private static @Nullable Baseline baseline(ResultSet row) throws SQLException {
        return row.getObject("baseline") == null
                ? null
                : new Baseline(
                        row.getBigDecimal("baseline"),
                        row.getObject("baseline_on", LocalDate.class),
                        row.getString("baseline_source"));
    }
}
