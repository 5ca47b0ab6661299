package org.hito.admin.backup;

import com.zaxxer.hikari.HikariDataSource;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import org.hito.audit.RestoredAuditLog;
import org.hito.audit.RestoredAuditLog.Lost;
import org.hito.platform.backup.BackupErasures;
import org.hito.platform.backup.BackupFile;
import org.hito.platform.backup.BackupManifest;
import org.hito.platform.backup.DatabaseOwnerCredentials;
import org.hito.platform.backup.LoadBackup;
import org.hito.platform.database.ConfiguredDatabase;
import org.hito.platform.database.ReplaceDatabase;
import org.hito.platform.startup.DemoByDefault;
import org.jspecify.annotations.Nullable;
import org.springframework.core.env.ConfigurableEnvironment;

/**
 * Restores a backup: replaces the database contents and the audit log's signed checkpoint files with those of the
 * backup, and records the restore in the audit log.
 */
final class RestoreBackup {

    static final String HELD = "This copy sends no mail, webhook or checkpoint copy until an administrator signs in"
            + " and confirms that it is the live installation.";
    private static final String LIVE =
            "This is the live installation: once started, it sends mail, webhooks and checkpoint copies.";

    private final ConfigurableEnvironment environment;
    private final boolean replace;
    private final boolean live;

    RestoreBackup(ConfigurableEnvironment environment, boolean replace, boolean live) {
        this.environment = environment;
        this.replace = replace;
        this.live = live;
    }

    /** Data with problems are restored too, because they may be all that is left. */
    Outcome from(Path path) {
        AtomicReference<Outcome> result = new AtomicReference<>();
        try (BackupFile file = BackupFile.open(path)) {
            Path former = new ReplaceDatabase(environment, replace).with((database, folder) -> {
                if (!DemoByDefault.hasExternalDatabase(environment)) {
                    file.requireDiskSpace(folder);
                }
                RestoredDataProblems restoredDataProblems =
                        new RestoredDataProblems(new LoadBackup(database).from(file));
                file.unpackCheckpoints(folder);
                BackupErasures.unpack(path, ConfiguredDatabase.data(environment));
                result.set(verifyAndRecord(file.contents(), restoredDataProblems, database, folder));
            });
            Outcome outcome = Objects.requireNonNull(result.get());
            return Files.exists(former)
                    ? new Outcome(
                            outcome.verified(),
                            "%s\nThe previous data are in %s; delete them when you no longer need them."
                                    .formatted(outcome.message(), former))
                    : outcome;
        }
    }

    private Outcome verifyAndRecord(
            BackupManifest contents,
            RestoredDataProblems restoredDataProblems,
            DatabaseOwnerCredentials database,
            Path folder) {
        try (HikariDataSource source = source(database)) {
            RestoredAuditLog auditLog = new RestoredAuditLog(folder, source, ConfiguredDatabase.data(environment));
            restoredDataProblems.auditLog(auditLog.broken());
            restoredDataProblems.records(source, folder, environment, difference -> false);
            Lost lost = auditLog.tell(contents.at(), contents.checkpoint(), System.getProperty("user.name", ""), live);
            return restoredDataProblems.passed()
                    ? new Outcome(
                            true,
                            "Everything is as it was at %s, with checkpoint %d: %d rows. The audit log, records and evidence files are verified.\n%s"
                                    .formatted(contents.at(), contents.checkpoint(), contents.rows(), describe(lost)))
                    : new Outcome(
                            false,
                            "The backup of %s was restored (%d rows), but its data have problems. Restore another backup, or inform the auditors:%s\n%s"
                                    .formatted(
                                            contents.at(),
                                            contents.rows(),
                                            restoredDataProblems.list(),
                                            describe(lost)));
        }
    }

    private String describe(@Nullable Lost lost) {
        return describeLoss(lost) + "\n" + (live ? LIVE : HELD);
    }

    private static String describeLoss(@Nullable Lost lost) {
        return lost == null
                ? "Whether anything was done after the backup is not known here."
                : "Audit entries that were written after the backup and are lost: " + lost.entries() + ".";
    }

    static HikariDataSource source(DatabaseOwnerCredentials database) {
        HikariDataSource source = new HikariDataSource();
        source.setJdbcUrl(database.url());
        source.setUsername(database.owner());
        source.setPassword(database.password());
        source.setMinimumIdle(0);
        source.setMaximumPoolSize(4);
        return source;
    }
}
