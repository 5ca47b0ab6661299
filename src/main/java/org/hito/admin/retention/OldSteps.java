package org.hito.admin.retention;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import org.hito.identity.erasure.CaseHolds;
import org.hito.identity.erasure.Departures;
import org.hito.identity.erasure.StoredKind;
import org.hito.workflow.engine.EndedProcesses;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Moves steps of processes that ended long ago into less room, a few processes at a time so that nobody waits for it. Whatever is read of
 * them stays.
 */
@Component
class OldSteps {

    private static final int AT_ONCE = 50;

    private final EndedProcesses ended;
    private final CaseHolds holds;
    private final Departures departures;
    private final TransactionTemplate transaction;
    private final Clock clock;
    private final Duration keep;

    OldSteps(
            EndedProcesses ended,
            CaseHolds holds,
            Departures departures,
            TransactionTemplate transaction,
            Clock clock,
            @Value("${hito.steps.keep:730d}") Duration keep) {
        this.ended = ended;
        this.holds = holds;
        this.departures = departures;
        this.transaction = transaction;
        this.clock = clock;
        this.keep = keep;
    }

    /** How long after the end of their process, or null where they never do. */
    @Nullable
    Long days() {
        return keep.isZero() ? null : keep.toDays();
    }

    /** Nothing moves while a hold for a case stands for everything. */
    @Scheduled(initialDelayString = "10m", fixedDelayString = "1h")
    void move() {
        if (keep.isZero() || holds.onEverything()) {
            return;
        }
        Instant before = clock.instant().minus(keep);
        int moved = AT_ONCE;
        while (moved == AT_ONCE && !Thread.currentThread().isInterrupted()) {
            moved = some(before);
        }
    }

    private int some(Instant endedBefore) {
        Integer moved = transaction.execute(status -> {
            int some = ended.takeOver(endedBefore, AT_ONCE);
            departures.note(StoredKind.STEPS, some);
            return some;
        });
        return moved == null ? 0 : moved;
    }
}
