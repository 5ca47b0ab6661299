package org.hito.admin.retention;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import org.hito.identity.erasure.CleanupLog;
import org.hito.identity.erasure.RetentionHolds;
import org.hito.identity.erasure.StorageCategory;
import org.hito.workflow.engine.ProcessHistoryArchiver;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * A scheduled job that archives the Camunda history of processes that ended long ago, to save database space. It works
 * in small batches so that it blocks no user. All data that Hito reads from that history are preserved.
 */
@Component
class StepHistoryCompactor {

    private static final int AT_ONCE = 50;

    private final ProcessHistoryArchiver processHistoryArchiver;
    private final RetentionHolds holds;
    private final CleanupLog cleanupLog;
    private final TransactionTemplate transaction;
    private final Clock clock;
    private final Duration keep;

    StepHistoryCompactor(
            ProcessHistoryArchiver processHistoryArchiver,
            RetentionHolds holds,
            CleanupLog cleanupLog,
            TransactionTemplate transaction,
            Clock clock,
            @Value("${hito.steps.keep:730d}") Duration keep) {
        this.processHistoryArchiver = processHistoryArchiver;
        this.holds = holds;
        this.cleanupLog = cleanupLog;
        this.transaction = transaction;
        this.clock = clock;
        this.keep = keep;
    }

    /** The days between a process's end and its compaction, or null if compaction is disabled. */
    @Nullable
    Long days() {
        return keep.isZero() ? null : keep.toDays();
    }

    /** Does nothing while a retention hold covers all data. */
    @Scheduled(initialDelayString = "10m", fixedDelayString = "1h")
    void compact() {
        if (keep.isZero() || holds.onEverything()) {
            return;
        }
        Instant before = clock.instant().minus(keep);
        int moved = AT_ONCE;
        while (moved == AT_ONCE && !Thread.currentThread().isInterrupted()) {
            moved = compactBatch(before);
        }
    }

    private int compactBatch(Instant endedBefore) {
        Integer moved = transaction.execute(status -> {
            int some = processHistoryArchiver.archive(endedBefore, AT_ONCE);
            cleanupLog.note(StorageCategory.STEPS, some);
            return some;
        });
        return moved == null ? 0 : moved;
    }
}
