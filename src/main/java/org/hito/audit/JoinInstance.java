package org.hito.audit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.hito.audit.Restorations.Restoration;
import org.hito.audit.commit.CachedSigningKey;
import org.hito.platform.CurrentUser;
import org.hito.platform.MovableClock;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;
import tools.jackson.databind.json.JsonMapper;

/**
 * Lets an additional Hito instance join an existing database. Its data folder is new, or predates a restore done by another
 * instance; both look as if the audit log's checkpoint files had been lost. The operator confirms once that nothing was
 * lost, the audit log records that, and the instance signs checkpoints from then on.
 */
public final class JoinInstance {

    private final Path data;
    private final CheckpointFiles files;
    private final JdbcTemplate jdbc;
    private final TransactionTemplate transaction;
    private final JsonMapper json = JsonMapper.builder().build();
    private final MovableClock clock = new MovableClock();

    /** @param data the data folder of the joining instance, which must not be running */
    public JoinInstance(Path data, DataSource database) {
        this.data = data;
        this.files = new CheckpointFiles(data, json);
        this.jdbc = new JdbcTemplate(database);
        this.transaction = new TransactionTemplate(new DataSourceTransactionManager(database));
    }

    /** @param aside how many checkpoints were moved aside because they covered entries that the restore removed */
    public record Joined(long checkpoint, int aside) {}

    /** Returns empty if the instance already has checkpoints and no restore has happened since. */
    public Optional<Joined> join(String person) {
        Instant restored = new Restorations(jdbc, json, clock)
                .all().stream().findFirst().map(Restoration::at).orElse(Instant.MIN);
        long last = files.last();
        if (last > 0 && signedSince(restored)) {
            return Optional.empty();
        }
        int aside = last == 0 ? 0 : putAside(restored);
        StreamHeadLog heads = new StreamHeadLog(data);
        Checkpoints checkpoints = new Checkpoints(data, heads, jdbc, transaction, json, clock);
        checkpoints.reserveUpTo(Math.max(last, new CheckpointTable(jdbc).last()));
        AuditEntry entry = AuditEntry.of(AuditStream.SYSTEM, LogAuditEvents.COPY_JOINED)
                .with("person", person)
                .with("aside", aside);
        ChainedAuditLog auditLog = new ChainedAuditLog(
                new CurrentUser(), clock, new ChainWriter(jdbc, new CachedSigningKey(data)), heads, it -> {});
        transaction.executeWithoutResult(status -> auditLog.record(entry));
        return Optional.of(new Joined(checkpoints.make().number(), aside));
    }

    /** Whether the instance has signed a checkpoint since the restore without finding a problem. */
    private boolean signedSince(Instant restored) {
        LastCheckpoints run = files.read().run();
        return run != null
                && (restored == Instant.MIN
                        || AuditLogAlarm.broken(run.last().alarms()).isEmpty()
                                && run.last().told().at().isAfter(restored));
    }

    /** Goes back to the last checkpoint that matches the database. Later ones are moved to a sibling folder. */
    private int putAside(Instant restored) {
        Path folder = CheckpointFiles.folder(data);
        Path archiveFolder = folder.resolveSibling(
                "checkpoints-before-" + restored.toString().replaceAll("[^0-9TZ]", ""));
        int moved = 0;
        try {
            Files.createDirectories(archiveFolder);
            for (Path file : heads(folder)) {
                Files.move(file, archiveFolder.resolve(file.getFileName()));
            }
            for (Path file : CheckpointFiles.newestFirst(folder)) {
                if (matchesDatabase(file, restored)) {
                    break;
                }
                Files.move(file, archiveFolder.resolve(file.getFileName()));
                moved++;
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return moved;
    }

    /** Checks the last checkpoint's own heads first. That usually decides it, and saves reading the many that it builds on. */
    private boolean matchesDatabase(Path last, Instant restored) {
        ContinuityCheck continuityCheck = new ContinuityCheck(jdbc, json);
        SignedCheckpoint signed = files.read(last);
        if (signed != null
                && (!signed.told().at().isBefore(restored)
                        || !continuityCheck.replaced(signed.heads()).isEmpty())) {
            return false;
        }
        LastCheckpoints run = files.read().run();
        return run != null
                && run.last().told().at().isBefore(restored)
                && continuityCheck.replaced(run.heads()).isEmpty();
    }

    private static List<Path> heads(Path folder) throws IOException {
        try (Stream<Path> all = Files.list(folder)) {
            return all.filter(it -> it.getFileName().toString().startsWith("heads-"))
                    .toList();
        }
    }
}
