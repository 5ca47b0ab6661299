package org.hito.platform.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.flywaydb.core.Flyway;
import org.hito.platform.backup.BackupFile;
import org.hito.platform.backup.BackupFolder;
import org.hito.platform.backup.DatabaseOwnerCredentials;
import org.hito.platform.startup.StartupRefused;
import org.hito.testing.TestPostgres;
import org.hito.workflow.engine.EngineTables;
import org.hito.workflow.engine.MomentsInUtc;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that an older schema is backed up and then migrated, and that a newer one is left alone. */
class SchemaUpgradeTest {

    @TempDir
    Path folder;

    private final TestPostgres.Database database = TestPostgres.fresh();

    @Test
    void backsUpTheDatabaseOnlyWhenMigrationsArePending() throws Exception {
        asOwner("DROP TABLE program_version", "DELETE FROM flyway_schema_history WHERE version = '580'");

        upgrade();

        try (Stream<Path> files = Files.list(folder.resolve("backups"))) {
            Path before = files.toList().get(0);
            assertThat(before.getFileName().toString()).startsWith("before-upgrade-");
            try (BackupFile backup = BackupFile.open(before)) {
                assertThat(backup.contents().migrations()).contains("555").doesNotContain("580");
            }
        }
        asOwner("SELECT 1 / count(*) FROM program_version");
        Files.move(folder.resolve("backups"), folder.resolve("seen"));
        upgrade();
        assertThat(folder.resolve("backups")).as("nothing was to be changed").doesNotExist();
    }

    @Test
    void newerSchemaStopsStartupAndNamesTheRequiredVersion() throws SQLException {
        asOwner(
                "INSERT INTO flyway_schema_history (installed_rank, version, description, type, script, installed_by, execution_time, success)"
                        + " VALUES (9999, '9999', 'later', 'SQL', 'V9999__later.sql', 'x', 1, true)",
                "INSERT INTO program_version VALUES ('7.1', now() + interval '1 day')");

        assertThatThrownBy(this::upgrade)
                .isInstanceOf(StartupRefused.class)
                .hasMessageContaining("start Hito 7.1 or newer");
    }

    private void upgrade() {
        DatabaseOwnerCredentials owned = new DatabaseOwnerCredentials(
                database.url(), database.owner(), database.ownerPassword(), database.application());
        new SchemaUpgrade(owned, folder, new BackupFolder(folder.resolve("backups")), true)
                .migrate(Flyway.configure()
                        .dataSource(database.url(), database.owner(), database.ownerPassword())
                        .javaMigrations(new EngineTables(), new MomentsInUtc(List.of(ZoneOffset.UTC)))
                        .placeholders(Map.of("appRole", database.application()))
                        .outOfOrder(true)
                        .load());
    }

    private void asOwner(String... statements) throws SQLException {
        try (Connection owner = database.asOwner()) {
            for (String statement : statements) {
                owner.createStatement().execute(statement);
            }
        }
    }
}
