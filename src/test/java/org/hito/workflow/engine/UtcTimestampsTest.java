package org.hito.workflow.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.TimeZone;
import org.flywaydb.core.api.configuration.Configuration;
import org.flywaydb.core.api.configuration.FluentConfiguration;
import org.flywaydb.core.api.migration.Context;
import org.hito.testing.TestPostgres;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests that timestamps written by a JVM in another time zone still mean the same instant afterwards. */
class UtcTimestampsTest {

    private static final ZoneId BOGOTA = ZoneId.of("America/Bogota");
    private static final ZoneId MADRID = ZoneId.of("Europe/Madrid");
    private static final List<ZoneId> LIKELY = List.of(ZoneOffset.UTC, BOGOTA, MADRID);

    private static final Instant MADE = Instant.parse("2026-11-02T15:00:00Z");
    private static final Instant DUE = Instant.parse("2027-07-09T04:59:59Z");

    private final TimeZone before = TimeZone.getDefault();
    private Connection database;

    @BeforeEach
    void connect() throws SQLException {
        database = TestPostgres.fresh().asOwner();
    }

    @AfterEach
    void leave() throws SQLException {
        TimeZone.setDefault(before);
        database.close();
    }

    @Test
    void migrationKeepsTheInstantOfADeadlineWrittenInBogota() throws SQLException {
        write(BOGOTA, "old", MADE);
        assertThat(due("old")).as("as it was written").isEqualTo("2027-07-08T23:59:59");

        migrate(LIKELY);

        assertThat(due("old")).isEqualTo(LocalDateTime.ofInstant(DUE, ZoneOffset.UTC));
    }

    @Test
    void migrationUsesTheDaylightSavingOffsetAtTheDeadline() throws SQLException {
        write(MADRID, "winter", MADE);

        migrate(LIKELY);

        assertThat(due("winter")).isEqualTo(LocalDateTime.ofInstant(DUE, ZoneOffset.UTC));
    }

    @Test
    void migrationConvertsEachRowFromTheZoneItWasWrittenIn() throws SQLException {
        write(BOGOTA, "before", MADE);
        write(ZoneOffset.UTC, "after", MADE.plusSeconds(86_400));

        migrate(LIKELY);

        assertThat(due("before")).isEqualTo(LocalDateTime.ofInstant(DUE, ZoneOffset.UTC));
        assertThat(due("after")).isEqualTo(LocalDateTime.ofInstant(DUE, ZoneOffset.UTC));
    }

    @Test
    void migrationInfersAnUnlistedTimeZoneFromTheTasks() throws SQLException {
        write(ZoneId.of("Asia/Kathmandu"), "far", MADE);

        migrate(List.of(ZoneOffset.UTC));

        assertThat(due("far")).isEqualTo(LocalDateTime.ofInstant(DUE, ZoneOffset.UTC));
    }

    /** Writes an engine task, its task list row and a timer, through the JDBC driver of a JVM in that time zone. */
    private void write(ZoneId zone, String id, Instant made) throws SQLException {
        TimeZone.setDefault(TimeZone.getTimeZone(zone));
        insert("INSERT INTO act_ru_task (id_, create_time_) VALUES (?, ?)", id, made);
        insert("""
                INSERT INTO inbox_task (id, created, due_order, process, process_definition, process_instance, business_key, element, form, state)
                VALUES (?, ?, now(), '', '', '', '', '', '', 'OPEN')
                """, id, made);
        insert("INSERT INTO act_ru_job (id_, create_time_, duedate_, type_) VALUES (?, ?, ?, 'timer')", id, made, DUE);
        TimeZone.setDefault(before);
    }

    private void insert(String sql, String id, Instant... moments) throws SQLException {
        try (PreparedStatement statement = database.prepareStatement(sql)) {
            statement.setString(1, id);
            for (int i = 0; i < moments.length; i++) {
                statement.setTimestamp(i + 2, Timestamp.from(moments[i]));
            }
            statement.executeUpdate();
        }
    }

    private LocalDateTime due(String job) throws SQLException {
        try (PreparedStatement statement = database.prepareStatement("SELECT duedate_ FROM act_ru_job WHERE id_ = ?")) {
            statement.setString(1, job);
            try (ResultSet row = statement.executeQuery()) {
                row.next();
                return row.getObject(1, LocalDateTime.class);
            }
        }
    }

    private void migrate(List<ZoneId> likely) throws SQLException {
        new MomentsInUtc(likely).migrate(new Context() {
            @Override
            public Configuration getConfiguration() {
                return new FluentConfiguration();
            }

            @Override
            public Connection getConnection() {
                return database;
            }
        });
    }
}
