package org.hito.platform.database;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.hito.platform.backup.BackupFailed;
import org.hito.platform.startup.StartupRefused;
import org.springframework.util.FileSystemUtils;

/** A temporary embedded database, which starts empty and is deleted after use. */
public final class TemporaryDatabase {

    private TemporaryDatabase() {}

    /** @param data the data folder in which it is created and whose binaries it uses */
    public static void runIn(Path data, ReplaceDatabase.Loader work) {
        Path root = data.toAbsolutePath().normalize();
        AtomicBoolean started = new AtomicBoolean();
        try {
            Path place = DataFolder.createPrivate(root.resolve("postgres"));
            PostgresPrograms programs = EmbeddedDatabase.programs(place);
            try (DataFolder trial = DataFolder.acquire(root.resolve("trial"))) {
                clear(trial, programs);
                try {
                    RunningServer.during(
                            programs,
                            trial.resolve("postgres"),
                            EmbeddedDatabase.SETTINGS,
                            EmbeddedDatabasePasswords.random(),
                            database -> {
                                started.set(true);
                                work.fill(database, trial.resolve(""));
                            });
                } finally {
                    clear(trial, programs);
                }
            }
        } catch (FolderInUse e) {
            throw e;
        } catch (StartupRefused e) {
            throw started.get() ? e : new NoTemporaryDatabase(e);
        } catch (IOException | SQLException e) {
            if (!started.get()) {
                throw new NoTemporaryDatabase(e);
            }
            throw new BackupFailed("The backup cannot be restored on trial: %s".formatted(e.getMessage()), e);
        }
    }

    /** An interrupted run may have left its server running. */
    private static void clear(DataFolder trial, PostgresPrograms programs) throws IOException {
        if (Files.exists(trial.resolve("postgres/data"))) {
            new OrphanedServers(trial.resolve("postgres/data")).stop(programs);
        }
        FileSystemUtils.deleteRecursively(trial.resolve("postgres"));
        FileSystemUtils.deleteRecursively(trial.resolve("checkpoints"));
    }
}
