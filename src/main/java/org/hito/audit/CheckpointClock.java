package org.hito.audit;

import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.SmartLifecycle;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Makes a checkpoint at the start, every hour and at the end and sends it on, and looks through everything every hour.
 * A run that did not come to its end is told: what it wrote last is proved by files alone that whoever writes there can cut.
 */
@Component
class CheckpointClock implements SmartLifecycle {

    private static final Logger LOG = LoggerFactory.getLogger(CheckpointClock.class);
    private static final Duration AT_THE_END = Duration.ofSeconds(15);

    private final Checkpoints checkpoints;
    private final TrailVerifier verifier;
    private final RecordCheck records;
    private final Trail trail;
    private final TransactionTemplate transaction;
    private final ApplicationEventPublisher events;
    private final MessageHold hold;
    private volatile boolean running;

    CheckpointClock(
            Checkpoints checkpoints,
            TrailVerifier verifier,
            RecordCheck records,
            Trail trail,
            TransactionTemplate transaction,
            ApplicationEventPublisher events,
            MessageHold hold) {
        this.events = events;
        this.checkpoints = checkpoints;
        this.verifier = verifier;
        this.records = records;
        this.trail = trail;
        this.transaction = transaction;
        this.hold = hold;
    }

    /** Pages are served after it has begun, and no longer once it ends. */
    @Override
    public int getPhase() {
        return 0;
    }

    @Override
    public void start() {
        running = true;
        checkpoints
                .begin()
                .ifPresent(last -> transaction.executeWithoutResult(
                        status -> trail.record(TrailEntry.of(AuditStream.SYSTEM, Restorations.STOPPED)
                                .with("checkpoint", last.number())
                                .with("since", last.at().toString()))));
    }

    @Scheduled(initialDelayString = "#{@wholeLooks.first(0)}", fixedDelayString = "1h")
    void verifyHashes() {
        verifier.verifyAll();
    }

    @Scheduled(initialDelayString = "#{@wholeLooks.first(0)}", fixedDelayString = "1h")
    void compareRecords() {
        records.compare();
    }

    @Scheduled(fixedDelayString = "1h")
    void next() {
        send(checkpoints.make());
    }

    private void send(Checkpoints.Checkpoint last) {
        if (!hold.isActive()) {
            events.publishEvent(new CheckpointMade(last.number(), last.at(), last.hash(), checkpoints.files()));
        }
    }

    /** A database or a place that does not answer keeps nobody from ending. */
    @Override
    public void stop() {
        running = false;
        Thread last = new Thread(this::sendLast, "last-checkpoint");
        last.setDaemon(true);
        last.start();
        try {
            last.join(AT_THE_END.toMillis());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void sendLast() {
        try {
            send(checkpoints.end());
        } catch (RuntimeException e) {
            LOG.error("The last checkpoint could not be made", e);
        }
    }

    @Override
    public boolean isRunning() {
        return running;
    }

    /** Tests let others rest while they run; this goes on until the end. */
    @Override
    public boolean isPauseable() {
        return false;
    }
}
