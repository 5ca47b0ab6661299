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
import org.hito.audit.commit.KeptKey;
import org.hito.platform.CurrentActor;
import org.hito.platform.MovableClock;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;
import tools.jackson.databind.json.JsonMapper;

/**
 * Another copy of the application on the same database. Its folder is new, or knows nothing of a restore that was done beside it;
 * either looks like a loss. Whoever runs Hito says once that it is none, the trail tells it, and the copy signs from there on.
 */
public final class JoinedCopy {

    private final Path data;
    private final CheckpointFiles files;
    private final JdbcTemplate jdbc;
    private final TransactionTemplate transaction;
    private final JsonMapper json = JsonMapper.builder().build();
    private final MovableClock clock = new MovableClock();

    /** @param data folder of that copy, which is not running */
    public JoinedCopy(Path data, DataSource database) {
        this.data = data;
        this.files = new CheckpointFiles(data, json);
        this.jdbc = new JdbcTemplate(database);
        this.transaction = new TransactionTemplate(new DataSourceTransactionManager(database));
    }

    /** @param aside how many checkpoints were put aside, because they saw what the restore took back */
    public record Joined(long checkpoint, int aside) {}

    /** Empty where the copy keeps checkpoints already, and no restore has happened since. */
    public Optional<Joined> join(String person) {
        Instant restored = new Restorations(jdbc, json, clock)
                .all().stream().findFirst().map(Restoration::at).orElse(Instant.MIN);
        long last = files.last();
        if (last > 0 && knows(restored)) {
            return Optional.empty();
        }
        int aside = last == 0 ? 0 : putAside(restored);
        HeadLog heads = new HeadLog(data);
        Checkpoints checkpoints = new Checkpoints(data, heads, jdbc, transaction, json, clock);
        checkpoints.goOnAfter(Math.max(last, new RememberedCheckpoints(jdbc).last()));
        TrailEntry entry = TrailEntry.of(AuditStream.SYSTEM, "audit.copy-joined")
                .with("person", person)
                .with("aside", aside);
        ChainedTrail trail =
                new ChainedTrail(new CurrentActor(), clock, new ChainWriter(jdbc, new KeptKey(data)), heads);
        transaction.executeWithoutResult(status -> trail.record(entry));
        return Optional.of(new Joined(checkpoints.make().number(), aside));
    }

    /** It has signed since, and found nothing wrong. */
    private boolean knows(Instant restored) {
        LastCheckpoints run = files.read().run();
        return run != null
                && (restored == Instant.MIN
                        || TrailAlarm.broken(run.last().alarms()).isEmpty()
                                && run.last().told().at().isAfter(restored));
    }

    /** Back to the last checkpoint that saw nothing but what stands in the database; the others stay beside it. */
    private int putAside(Instant restored) {
        Path folder = CheckpointFiles.folder(data);
        Path beside = folder.resolveSibling(
                "checkpoints-before-" + restored.toString().replaceAll("[^0-9TZ]", ""));
        int moved = 0;
        try {
            Files.createDirectories(beside);
            for (Path file : heads(folder)) {
                Files.move(file, beside.resolve(file.getFileName()));
            }
            for (Path file : CheckpointFiles.newestFirst(folder)) {
                if (stands(file, restored)) {
                    break;
                }
                Files.move(file, beside.resolve(file.getFileName()));
                moved++;
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return moved;
    }

    /** What the last one lists itself is looked at first: it mostly tells, and those that it builds upon are many. */
    private boolean stands(Path last, Instant restored) {
        Continuity continuity = new Continuity(jdbc, json);
        SignedCheckpoint signed = files.read(last);
        if (signed != null
                && (!signed.told().at().isBefore(restored)
                        || !continuity.replaced(signed.heads()).isEmpty())) {
            return false;
        }
        LastCheckpoints run = files.read().run();
        return run != null
                && run.last().told().at().isBefore(restored)
                && continuity.replaced(run.heads()).isEmpty();
    }

    private static List<Path> heads(Path folder) throws IOException {
        try (Stream<Path> all = Files.list(folder)) {
            return all.filter(it -> it.getFileName().toString().startsWith("heads-"))
                    .toList();
        }
    }
}
