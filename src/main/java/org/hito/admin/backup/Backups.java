package org.hito.admin.backup;

import io.swagger.v3.oas.annotations.media.Schema;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.hito.audit.Checkpoints;
import org.hito.audit.MessageHold;
import org.hito.identity.DemoProfile;
import org.hito.identity.People;
import org.hito.platform.backup.BackupFile;
import org.hito.platform.backup.BackupFolder;
import org.hito.platform.backup.BackupFolder.StoredBackup;
import org.hito.platform.backup.BackupMonitor;
import org.hito.platform.backup.DatabaseOwnerCredentials;
import org.hito.platform.backup.TakeBackup;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.database.ConfiguredDatabase;
import org.hito.platform.scheduling.OnTheHour;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.stereotype.Component;

/** Runs the nightly backups and reports their status. The demonstration makes them only if a folder is configured. */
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
    private final MessageHold hold;

    /** Whether each file was whole when it was last read. */
    private final Map<StoredBackup, Boolean> readable = new ConcurrentHashMap<>();

    private volatile @Nullable String failure;

    Backups(
            @Value("${hito.backup.folder:}") String folder,
            @Value("${hito.backup.at:02:00}") String time,
            @Value("${hito.backup.self-contained:false}") boolean selfContained,
            @Value("${hito.backup.external:false}") boolean external,
            DemoProfile demo,
            MessageHold hold,
            ConfigurableEnvironment environment,
            BackupFolder backupFolder,
            DatabaseOwnerCredentials database,
            Checkpoints checkpoints,
            People people,
            CommunityCalendar calendar,
            Clock clock) {
        this.wanted = !folder.isBlank() || !(external || demo.on());
        this.hold = hold;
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

    /** The stored backups that were found unreadable. */
    public List<Path> damaged() {
        return readable.entrySet().stream()
                .filter(it -> !it.getValue())
                .map(it -> it.getKey().file())
                .filter(Files::exists)
                .sorted()
                .toList();
    }

    BackupStatus currentStatus() {
        var all = backupFolder.all().stream()
                .filter(it -> readable.getOrDefault(it, true))
                .toList();
        StoredBackup last = all.isEmpty() ? null : all.get(0);
        boolean late = isActive()
                && (failure != null
                        || last != null && last.at().isBefore(clock.instant().minus(LATE)));
        return new BackupStatus(
                isActive(),
                backupFolder.folder().toString(),
                last == null ? null : last.at(),
                last == null ? null : Math.max(1, last.bytes() >> 20),
                all.size(),
                failure,
                late);
    }

    /** A restored copy may have the settings of the live installation, and so its folder. */
    private boolean isActive() {
        return wanted && !hold.isActive();
    }

    /** Makes and checks a backup if one is due. Old backups are deleted only after the new one has passed its check. */
    @OnTheHour
    void next() {
        if (!isActive()) {
            return;
        }
        try {
            if (due()) {
                Outcome check = makeChecked(backupFolder.at(clock.instant()));
                failure = check.verified() ? null : check.message();
                LOG.atLevel(check.verified() ? Level.INFO : Level.ERROR).log("New backup: {}", check.message());
                prune();
            }
        } catch (IOException e) {
            failure = "A backup could not be renamed or deleted: " + e.getMessage();
            LOG.error("{}", failure);
        } catch (RuntimeException e) {
            failure = String.valueOf(e.getMessage());
            LOG.error("The scheduled backup failed: {}", failure);
        }
    }

    /** The file gets its name only after its check, so that no crash leaves an unchecked backup that counts. */
    private Outcome makeChecked(Path file) throws IOException {
        Path unchecked = file.resolveSibling("unchecked.zip");
        try {
            Files.deleteIfExists(unchecked);
            checkpoints.make();
            TakeBackup backup = new TakeBackup(database, ConfiguredDatabase.data(environment), backupFolder.reserve());
            if (selfContained) {
                backup.to(unchecked);
            } else {
                backup.sharingEvidence(unchecked);
            }
            Outcome check = new CheckBackup(environment).of(unchecked);
            Files.move(unchecked, file, StandardCopyOption.ATOMIC_MOVE);
            return new Outcome(check.verified(), check.message().replace(unchecked.toString(), file.toString()));
        } finally {
            Files.deleteIfExists(unchecked);
        }
    }

    /** A damaged file takes no good one's place. It stays until its own time is up, because parts of it may be of use. */
    private void prune() throws IOException {
        readable.clear();
        BackupRetentionPolicy policy = new BackupRetentionPolicy(calendar.zone());
        List<StoredBackup> all = backupFolder.all();
        List<StoredBackup> expired = policy.superfluous(all);
        List<StoredBackup> replaced =
                policy.superfluous(all.stream().filter(this::isReadable).toList());
        for (StoredBackup old : all) {
            if ((isReadable(old) ? replaced : expired).contains(old)) {
                Files.delete(old.file());
            }
        }
        backupFolder.deleteUnusedEvidence();
    }

    private boolean due() {
        Instant today = calendar.at(calendar.today(), time);
        Instant last = today.isAfter(clock.instant()) ? today.minus(Duration.ofDays(1)) : today;
        return backupFolder.all().stream().noneMatch(it -> !it.at().isBefore(last) && isReadable(it));
    }

    private boolean isReadable(StoredBackup backup) {
        return readable.computeIfAbsent(backup, it -> {
            try (BackupFile file = BackupFile.open(it.file())) {
                file.requireReadable();
                return true;
            } catch (RuntimeException e) {
                LOG.warn("A stored backup does not count: {}", e.getMessage());
                return false;
            }
        });
    }
}
