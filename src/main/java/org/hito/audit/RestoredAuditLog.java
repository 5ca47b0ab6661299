package org.hito.audit;

import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import javax.sql.DataSource;
import org.hito.audit.AuditLogVerifier.Verdict;
import org.hito.platform.MovableClock;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;
import tools.jackson.databind.json.JsonMapper;

/**
 * Verifies the audit log of a restored database against the backup's checkpoints, before the database is used. It then logs
 * the restore as the next entry and signs a checkpoint, so that the restore is not mistaken for data loss.
 */
public final class RestoredAuditLog {

    private final Path data;
    private final @Nullable Path former;
    private final JdbcTemplate jdbc;
    private final TransactionTemplate transaction;
    private final JsonMapper json = JsonMapper.builder().build();
    private final MovableClock clock = new MovableClock();

    /**
     * @param data the folder with the restored checkpoints
     * @param former the folder with the previous checkpoints, if any; their numbers are not reused
     */
    public RestoredAuditLog(Path data, DataSource database, @Nullable Path former) {
        this.data = data;
        this.jdbc = new JdbcTemplate(database);
        this.transaction = new TransactionTemplate(new DataSourceTransactionManager(database));
        this.former = former != null && ofSameKey(former) ? former : null;
    }

    /**
     * The entries that existed before the restore and are now lost.
     *
     * @param entries their number, over all streams
     */
    public record Lost(long entries, long streams) {}

    /** The streams that fail verification; empty if all are valid. */
    public List<Verdict> broken() {
        Checkpoints checkpoints = goingOn();
        checkpoints.make();
        return new AuditLogVerifier(jdbc, json, checkpoints, clock)
                .verifyAll().stream().filter(it -> !it.whole()).toList();
    }

    /**
     * Logs the restore and signs a checkpoint.
     *
     * @param checkpoint the number of the backup's last checkpoint
     * @param live whether the restored instance may send messages at once
     * @return the entries that the previous checkpoints covered and the backup lacks; null if there are no previous
     *     checkpoints of this community
     */
    public @Nullable Lost tell(Instant backup, long checkpoint, String person, boolean live) {
        Checkpoints checkpoints = goingOn();
        Lost lost = former == null ? null : lost(checkpoints(former).pins());
        AuditEntry entry = AuditEntry.of(
                        AuditStream.SYSTEM, lost == null ? LogAuditEvents.RESTORED_ELSEWHERE : LogAuditEvents.RESTORED)
                .with("backup", backup.toString())
                .with("checkpoint", checkpoint)
                .with(
                        "checkpointHash",
                        new CheckpointFiles(data, json)
                                .numbered(checkpoint)
                                .map(ExportedCheckpoint::hash)
                                .orElse(null))
                .with("person", person);
        AuditEntry completedEntry =
                lost == null ? entry : entry.with("lostEntries", lost.entries()).with("lostStreams", lost.streams());
        AuditLog auditLog = OfflineAuditLog.open(data, jdbc, clock);
        transaction.executeWithoutResult(status -> {
            auditLog.record(completedEntry);
            auditLog.record(MessageHold.entry(live, person));
        });
        checkpoints.make();
        return lost;
    }

    /** Begins a {@link MessageHold} in a database that another tool has restored. */
    public void holdMessages(String person) {
        AuditLog auditLog = OfflineAuditLog.open(data, jdbc, clock);
        transaction.executeWithoutResult(status -> auditLog.record(MessageHold.entry(false, person)));
    }

    private Checkpoints goingOn() {
        Checkpoints checkpoints = checkpoints(data);
        if (former != null) {
            checkpoints.reserveUpTo(new CheckpointFiles(former, json).last());
        }
        return checkpoints;
    }

    private Checkpoints checkpoints(Path folder) {
        return new Checkpoints(folder, new StreamHeadLog(folder), jdbc, transaction, json, clock);
    }

    private boolean ofSameKey(Path other) {
        return new CheckpointFiles(other, json).exist()
                && new CheckpointFiles(other, json).publicKey().equals(new CheckpointFiles(data, json).publicKey());
    }

    private Lost lost(SavedStreamHeads seen) {
        Map<String, StreamHead> heads = new ContinuityCheck(jdbc, json).heads();
        long entries = 0;
        long streams = 0;
        for (String stream : seen.streams()) {
            long gone = seen.last(stream)
                    - heads.getOrDefault(stream, StreamHead.START).seq();
            if (gone > 0) {
                entries += gone;
                streams++;
            }
        }
        return new Lost(entries, streams);
    }
}
