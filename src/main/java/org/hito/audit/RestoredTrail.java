package org.hito.audit;

import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import javax.sql.DataSource;
import org.hito.audit.TrailVerifier.Verdict;
import org.hito.platform.MovableClock;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;
import tools.jackson.databind.json.JsonMapper;

/**
 * The trail of a database that came back from a backup, before anybody works with it. It is held against the checkpoints that came
 * along; then the return itself is its next entry and stands in the next signed checkpoint, so that nobody takes it for a loss.
 */
public final class RestoredTrail {

    private final Path data;
    private final @Nullable Path former;
    private final JdbcTemplate jdbc;
    private final TransactionTemplate transaction;
    private final JsonMapper json = JsonMapper.builder().build();
    private final MovableClock clock = new MovableClock();

    /**
     * @param data folder that its checkpoints lie in
     * @param former the one of those that were made until now, if there are any: their numbers are not given out again
     */
    public RestoredTrail(Path data, DataSource database, @Nullable Path former) {
        this.data = data;
        this.jdbc = new JdbcTemplate(database);
        this.transaction = new TransactionTemplate(new DataSourceTransactionManager(database));
        this.former = former != null && ofSameKey(former) ? former : null;
    }

    /**
     * What was there when it was restored and is in no database any more.
     *
     * @param entries how many, over all streams
     */
    public record Lost(long entries, long streams) {}

    /** Streams that do not fit; none where all is well. */
    public List<Verdict> broken() {
        Checkpoints checkpoints = goingOn();
        checkpoints.make();
        return new TrailVerifier(jdbc, json, checkpoints, clock)
                .verifyAll().stream().filter(it -> !it.whole()).toList();
    }

    /**
     * Writes the return into the trail, and signs it.
     *
     * @param checkpoint number of the last one in the backup
     * @param live whether the restored copy may send messages at once
     * @return what the former checkpoints saw and the backup did not; null where there are none of this community
     */
    public @Nullable Lost tell(Instant backup, long checkpoint, String person, boolean live) {
        Checkpoints checkpoints = goingOn();
        Lost lost = former == null ? null : lost(checkpoints(former).pins());
        TrailEntry entry = TrailEntry.of(
                        AuditStream.SYSTEM, lost == null ? "audit.restored-elsewhere" : "audit.restored")
                .with("backup", backup.toString())
                .with("checkpoint", checkpoint)
                .with(
                        "checkpointHash",
                        new CheckpointFiles(data, json)
                                .numbered(checkpoint)
                                .map(SeenCheckpoint::hash)
                                .orElse(null))
                .with("person", person);
        TrailEntry told =
                lost == null ? entry : entry.with("lostEntries", lost.entries()).with("lostStreams", lost.streams());
        Trail trail = OfflineTrail.open(data, jdbc, clock);
        transaction.executeWithoutResult(status -> {
            trail.record(told);
            trail.record(MessageHold.entry(live, person));
        });
        checkpoints.make();
        return lost;
    }

    /** Begins a {@link MessageHold} in a database that another tool has restored. */
    public void holdMessages(String person) {
        Trail trail = OfflineTrail.open(data, jdbc, clock);
        transaction.executeWithoutResult(status -> trail.record(MessageHold.entry(false, person)));
    }

    private Checkpoints goingOn() {
        Checkpoints checkpoints = checkpoints(data);
        if (former != null) {
            checkpoints.goOnAfter(new CheckpointFiles(former, json).last());
        }
        return checkpoints;
    }

    private Checkpoints checkpoints(Path folder) {
        return new Checkpoints(folder, new HeadLog(folder), jdbc, transaction, json, clock);
    }

    private boolean ofSameKey(Path other) {
        return new CheckpointFiles(other, json).exist()
                && new CheckpointFiles(other, json).publicKey().equals(new CheckpointFiles(data, json).publicKey());
    }

    private Lost lost(Pins seen) {
        Map<String, Pin> heads = new Continuity(jdbc, json).heads();
        long entries = 0;
        long streams = 0;
        for (String stream : seen.streams()) {
            long gone =
                    seen.last(stream) - heads.getOrDefault(stream, Pin.START).seq();
            if (gone > 0) {
                entries += gone;
                streams++;
            }
        }
        return new Lost(entries, streams);
    }
}
