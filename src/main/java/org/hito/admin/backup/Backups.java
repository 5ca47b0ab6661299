package org.hito.admin.backup;

import io.swagger.v3.oas.annotations.media.Schema;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.util.Optional;
import org.hito.audit.Checkpoints;
import org.hito.identity.People;
import org.hito.platform.BackupMonitor;
import org.hito.platform.CommunityCalendar;
import org.hito.platform.backup.BackupFolder;
import org.hito.platform.backup.BackupFolder.StoredBackup;
import org.hito.platform.backup.DatabaseOwnerCredentials;
import org.hito.platform.backup.TakeBackup;
import org.hito.platform.database.ConfiguredDatabase;
import org.hito.platform.scheduling.OnTheHour;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.stereotype.Component;

/** Runs the nightly backups if a backup folder is configured, and reports their status. */
@Component
public class Backups implements BackupMonitor {

    private static final Logger LOG = LoggerFactory.getLogger(Backups.class);
    private static final Duration LATE = Duration.ofHours(26);

    private final boolean wanted;
    private final LocalTime time;
    private final boolean selfContained;
    private final ConfigurableEnvironment environment;
    private final BackupFolder backupFolder;
    private final DatabaseOwnerCredentials database;
    private final Checkpoints checkpoints;
    private final People people;
    private final CommunityCalendar calendar;
    private final Clock clock;
    private volatile @Nullable String failure;

    Backups(
            @Value("${hito.backup.folder:}") String folder,
            @Value("${hito.backup.at:02:00}") String time,
            @Value("${hito.backup.self-contained:false}") boolean selfContained,
            ConfigurableEnvironment environment,
            BackupFolder backupFolder,
            DatabaseOwnerCredentials database,
            Checkpoints checkpoints,
            People people,
            CommunityCalendar calendar,
            Clock clock) {
        this.wanted = !folder.isBlank();
        this.time = LocalTime.parse(time);
        this.selfContained = selfContained;
        this.environment = environment;
        this.backupFolder = backupFolder;
        this.database = database;
        this.checkpoints = checkpoints;
        this.people = people;
        this.calendar = calendar;
        this.clock = clock;
    }

    /**
     * @param wanted whether automatic backups are enabled
     * @param at when the last backup was made
     * @param megabytes its size
     * @param failure why the last attempt failed, as logged
     * @param late whether a backup is overdue
     */
    @Schema(name = "BackupStanding")
    public record BackupStatus(
            boolean wanted,
            String folder,
            @Nullable Instant at,
            @Nullable Long megabytes,
            int kept,
            @Nullable String failure,
            boolean late) {}

    /** For administrators and auditors. */
    public BackupStatus status() {
        people.oversight().require();
        return currentStatus();
    }

    @Override
    public Optional<LatestBackup> latestBackup() {
        BackupStatus status = status();
        return Optional.ofNullable(status.at()).map(at -> new LatestBackup(at, status.megabytes(), status.late()));
    }

    BackupStatus currentStatus() {
        var all = backupFolder.all();
        StoredBackup last = all.isEmpty() ? null : all.get(0);
        boolean late = wanted
                && (failure != null
                        || last != null && last.at().isBefore(clock.instant().minus(LATE)));
        return new BackupStatus(
                wanted,
                backupFolder.folder().toString(),
                last == null ? null : last.at(),
                last == null ? null : Math.max(1, last.bytes() >> 20),
                all.size(),
                failure,
                late);
    }

    /** Makes and checks a backup if one is due. Old backups are deleted only after the new one was restored, or read if this computer cannot try that. */
    @OnTheHour
    void next() {
        if (!wanted || !due()) {
            return;
        }
        try {
            checkpoints.make();
            Path file = backupFolder.at(clock.instant());
            TakeBackup backup = new TakeBackup(database, ConfiguredDatabase.data(environment));
            if (selfContained) {
                backup.to(file);
            } else {
                backup.sharingEvidence(file);
            }
            Outcome check = new CheckBackup(environment).of(file);
            for (StoredBackup old : new BackupRetentionPolicy(calendar.zone()).superfluous(backupFolder.all())) {
                Files.delete(old.file());
            }
            backupFolder.deleteUnusedEvidence();
            if (check.verified()) {
                failure = null;
                LOG.info("Wrote the backup {} and verified it with a test restore", file);
            } else {
                failure = check.message();
                LOG.error("The new backup could not be verified: {}", failure);
            }
        } catch (IOException e) {
            failure = "An old backup could not be deleted: " + e.getMessage();
            LOG.error("{}", failure);
        } catch (RuntimeException e) {
            failure = String.valueOf(e.getMessage());
            LOG.error("The scheduled backup failed: {}", failure);
        }
    }

    private boolean due() {
        Instant today = calendar.at(calendar.today(), time);
        Instant last = today.isAfter(clock.instant()) ? today.minus(Duration.ofDays(1)) : today;
        return backupFolder.all().stream().noneMatch(it -> !it.at().isBefore(last));
    }
}
