package org.hito.admin.backup;

import com.zaxxer.hikari.HikariDataSource;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.commons.codec.digest.DigestUtils;
import org.hito.audit.Difference;
import org.hito.audit.RestoredAuditLog;
import org.hito.platform.backup.BackupFailed;
import org.hito.platform.backup.BackupFile;
import org.hito.platform.backup.BackupManifest;
import org.hito.platform.backup.LoadBackup;
import org.hito.platform.database.ConfiguredDatabase;
import org.hito.platform.database.NoTemporaryDatabase;
import org.hito.platform.database.TemporaryDatabase;
import org.springframework.core.env.ConfigurableEnvironment;

/** Restores a backup into a temporary server in the data folder, and verifies its audit log, records and evidence files. */
final class CheckBackup {

    private static final String EMPTY_FILE = DigestUtils.sha256Hex(new byte[0]);

    private final ConfigurableEnvironment environment;

    CheckBackup(ConfigurableEnvironment environment) {
        this.environment = environment;
    }

    /** Without a temporary server it can only read the backup, and says so. */
    Outcome of(Path path) {
        try {
            return restored(path);
        } catch (NoTemporaryDatabase unavailable) {
            try (BackupFile file = BackupFile.open(path)) {
                file.requireReadable();
            }
            return new Outcome(
                    false,
                    "%s is complete and readable, but Hito could not restore it on trial. Run `check` on it on another computer. %s"
                            .formatted(path, unavailable.getMessage()));
        }
    }

    private Outcome restored(Path path) {
        try (BackupFile file = BackupFile.open(path)) {
            BackupManifest contents = file.contents();
            AtomicReference<RestoredDataProblems> result = new AtomicReference<>();
            TemporaryDatabase.runIn(ConfiguredDatabase.data(environment), (database, folder) -> {
                try {
                    file.requireDiskSpaceForTrial(folder);
                } catch (BackupFailed noRoom) {
                    throw new NoTemporaryDatabase(noRoom);
                }
                RestoredDataProblems restoredDataProblems =
                        new RestoredDataProblems(new LoadBackup(database).onTrial(file));
                file.unpackCheckpoints(folder);
                try (HikariDataSource source = RestoreBackup.source(database)) {
                    restoredDataProblems.auditLog(new RestoredAuditLog(folder, source, null).broken());
                    restoredDataProblems.records(
                            source, folder, environment, it -> contents.sharesEvidence() && leftEmpty(it));
                }
                result.set(restoredDataProblems);
            });
            RestoredDataProblems restoredDataProblems = Objects.requireNonNull(result.get());
            return restoredDataProblems.passed()
                    ? new Outcome(
                            true,
                            "%s can be restored: %d rows. Its audit log matches its checkpoints, and its records and evidence files match the audit log."
                                    .formatted(path, contents.rows()))
                    : new Outcome(
                            false,
                            "%s can be restored, but its data have problems:%s"
                                    .formatted(path, restoredDataProblems.list()));
        }
    }

    /** A trial verifies shared evidence files where they are, and loads empty ones in their place. */
    private static boolean leftEmpty(Difference difference) {
        String value = difference.table();
        return value != null && value.contains(EMPTY_FILE);
    }
}
