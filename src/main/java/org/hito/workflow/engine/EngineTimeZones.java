package org.hito.workflow.engine;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;

/**
 * Infers the time zones in which the engine wrote its timestamps over time. It compares each task's creation time in the
 * task list, which has a zone, with the engine's, which has none.
 */
final class EngineTimeZones {

    private static final long QUARTER = Duration.ofMinutes(15).toSeconds();

    /** @param from the start of the period, in the engine's local time */
    private record ZonePeriod(LocalDateTime from, ZoneId zone) {}

    private final List<ZonePeriod> spells;

    private EngineTimeZones(List<ZonePeriod> spells) {
        this.spells = spells;
    }

    /** @param likely candidate zones in order of preference; a matching zone also supplies daylight saving rules */
    static EngineTimeZones read(Connection database, List<ZoneId> likely) throws SQLException {
        List<ZonePeriod> spells = new ArrayList<>();
        try (Statement statement = database.createStatement();
                ResultSet tasks = statement.executeQuery("""
                        SELECT t.create_time_, i.created AT TIME ZONE 'UTC' FROM act_ru_task t JOIN inbox_task i ON i.id = t.id_
                        WHERE t.create_time_ IS NOT NULL ORDER BY i.created, i.id
                        """)) {
            while (tasks.next()) {
                LocalDateTime written = tasks.getObject(1, LocalDateTime.class);
                ZoneId zone = zone(written, tasks.getObject(2, LocalDateTime.class), likely);
                if (spells.isEmpty() || !spells.getLast().zone.equals(zone)) {
                    spells.add(new ZonePeriod(written, zone));
                }
            }
        }
        return new EngineTimeZones(
                spells.isEmpty() ? List.of(new ZonePeriod(LocalDateTime.MIN, likely.get(0))) : spells);
    }

    private static ZoneId zone(LocalDateTime written, LocalDateTime utc, List<ZoneId> likely) {
        long seconds = Duration.between(utc, written).toSeconds();
        ZoneOffset offset = ZoneOffset.ofTotalSeconds((int) (Math.round((double) seconds / QUARTER) * QUARTER));
        return likely.stream()
                .filter(it ->
                        it.getRules().getOffset(utc.toInstant(ZoneOffset.UTC)).equals(offset))
                .findFirst()
                .orElse(offset);
    }

    boolean allUtc() {
        return spells.stream().allMatch(it -> it.zone.normalized().equals(ZoneOffset.UTC));
    }

    /**
     * Returns the SQL that converts a column to UTC.
     *
     * @param written the column that says when the value was written
     */
    String inUtc(String column, String written) {
        StringBuilder sql = new StringBuilder();
        for (int i = spells.size() - 1; i > 0; i--) {
            ZonePeriod zonePeriod = spells.get(i);
            sql.append("WHEN %s >= '%s' THEN %s ".formatted(written, zonePeriod.from, moment(column, zonePeriod.zone)));
        }
        String first = moment(column, spells.get(0).zone);
        return (sql.isEmpty() ? first : "(CASE " + sql + "ELSE " + first + " END)") + " AT TIME ZONE 'UTC'";
    }

    private static String moment(String column, ZoneId zone) {
        String name = zone instanceof ZoneOffset offset
                ? "INTERVAL '" + offset.getTotalSeconds() + " seconds'"
                : "'" + zone.getId() + "'";
        return "(" + column + " AT TIME ZONE " + name + ")";
    }
}
