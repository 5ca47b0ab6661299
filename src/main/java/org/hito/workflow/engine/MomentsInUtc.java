package org.hito.workflow.engine;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.flywaydb.core.api.migration.Context;
import org.hito.platform.startup.UtcZoneInitializer;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.stereotype.Component;

/**
 * A migration that converts the engine's timestamps from the servers' local time zones to UTC, which the engine uses from
 * then on.
 */
@Component
public class MomentsInUtc extends EngineMigration {

    /** Columns that hold future times. Their zone is the one in which the row was created. */
    private static final Set<String> AHEAD = Set.of("duedate_", "due_date_", "follow_up_date_", "lock_exp_time_");

    private static final String MADE = "create_time_";

    private final List<ZoneId> likely;

    @Autowired
    MomentsInUtc(@Value("${hito.zone:America/Bogota}") ZoneId community) {
        this(List.of(UtcZoneInitializer.ofMachine(), community));
    }

    /** For tables that have no rows yet. */
    public MomentsInUtc() {
        this(List.of(ZoneOffset.UTC));
    }

    /** @param likely the zones that the server may have had; the first is used if the data give no hint */
    public MomentsInUtc(List<ZoneId> likely) {
        super("240", "engine moments in utc");
        this.likely = likely;
    }

    @Override
    public void migrate(Context context) throws SQLException {
        Connection database = context.getConnection();
        EngineTimeZones zones = EngineTimeZones.read(database, likely);
        if (zones.allUtc()) {
            return;
        }
        try (Statement statement = database.createStatement()) {
            for (var table : moments(statement).entrySet()) {
                List<String> changes = table.getValue().stream()
                        .map(column -> column + " = " + zones.inUtc(column, writtenAt(column, table.getValue())))
                        .toList();
                statement.executeUpdate("UPDATE " + table.getKey() + " SET " + String.join(", ", changes));
            }
        }
    }

    private static String writtenAt(String column, List<String> columns) {
        return AHEAD.contains(column) && columns.contains(MADE) ? MADE : column;
    }

    /** Returns the engine's timestamp columns without a time zone, by table. */
    private static Map<String, List<String>> moments(Statement statement) throws SQLException {
        Map<String, List<String>> columns = new LinkedHashMap<>();
        try (ResultSet found = statement.executeQuery("""
                SELECT table_name, column_name FROM information_schema.columns
                WHERE table_schema = current_schema() AND table_name LIKE 'act\\_%' AND data_type = 'timestamp without time zone'
                ORDER BY table_name, ordinal_position
                """)) {
            while (found.next()) {
                columns.computeIfAbsent(found.getString(1), table -> new ArrayList<>())
                        .add(found.getString(2));
            }
        }
        return columns;
    }
}
