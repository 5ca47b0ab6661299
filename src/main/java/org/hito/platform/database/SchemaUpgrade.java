package org.hito.platform.database;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Arrays;
import java.util.List;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.MigrationInfo;
import org.flywaydb.core.api.MigrationInfoService;
import org.hito.platform.backup.BackupFolder;
import org.hito.platform.backup.DatabaseOwnerCredentials;
import org.hito.platform.backup.TakeBackup;
import org.hito.platform.startup.ProgramVersion;
import org.hito.platform.startup.StartupRefused;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.stereotype.Component;

/**
 * Migrates the schema to the current version. Data from an earlier version are backed up first, to allow a rollback. Data
 * already migrated by a later version are left untouched.
 */
@Component
class SchemaUpgrade {

    private static final Logger LOG = LoggerFactory.getLogger(SchemaUpgrade.class);

    private final DatabaseOwnerCredentials database;
    private final Path data;
    private final BackupFolder backups;
    private final boolean backupFirst;

    SchemaUpgrade(
            DatabaseOwnerCredentials database,
            @Value("${hito.data-dir:./data}") Path data,
            BackupFolder backups,
            @Value("${hito.backup.before-upgrade:true}") boolean backupFirst) {
        this.database = database;
        this.data = data;
        this.backups = backups;
        this.backupFirst = backupFirst;
    }

    void migrate(Flyway flyway) {
        MigrationInfoService steps = flyway.info();
        List<MigrationInfo> unknown = Arrays.stream(steps.applied())
                .filter(it -> it.getVersion() != null && !it.getState().isResolved())
                .toList();
        if (!unknown.isEmpty()) {
            throw new StartupRefused(
                    "The data were last changed by Hito %s, and this is Hito %s, which does not know what it did: start Hito %s or newer, or restore the backup that it made before."
                            .formatted(lastVersion(), ProgramVersion.current(), lastVersion()));
        }
        int pending = steps.pending().length;
        if (pending > 0 && steps.applied().length > 0) {
            LOG.info(
                    "Upgrading the database schema for Hito {}: {} migrations, up to {}",
                    ProgramVersion.current(),
                    pending,
                    last(steps));
            if (backupFirst) {
                Path file = backups.beforeUpgrade();
                new TakeBackup(database, data).beforeUpgrade(file);
                LOG.info("Backed up the database to {} before the upgrade", file);
            }
        }
        if (flyway.migrate().migrationsExecuted > 0) {
            recordVersion();
        }
    }

    private static String last(MigrationInfoService steps) {
        MigrationInfo last = steps.pending()[steps.pending().length - 1];
        return last.getVersion() + " (" + last.getDescription() + ")";
    }

    private String lastVersion() {
        try (Connection connection = database.connect();
                Statement statement = connection.createStatement();
                ResultSet last =
                        statement.executeQuery("SELECT version FROM program_version ORDER BY at DESC LIMIT 1")) {
            return last.next() ? last.getString(1) : "of a later day";
        } catch (SQLException unknown) {
            return "of a later day";
        }
    }

    private void recordVersion() {
        try (Connection connection = database.connect();
                PreparedStatement statement = connection.prepareStatement(
                        "INSERT INTO program_version (version) VALUES (?) ON CONFLICT (version) DO UPDATE SET at = now()")) {
            statement.setString(1, ProgramVersion.current());
            statement.executeUpdate();
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }
}
