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
 * Creates and publishes a checkpoint (a signed snapshot of the audit log's hashes) at startup, every hour and at
 * shutdown. It also runs the hourly tamper checks. It logs an unclean shutdown, because the last entries before one are
 * proved only by files that anyone with write access could truncate.
 */
@Component
class CheckpointScheduler implements SmartLifecycle {

    private static final Logger LOG = LoggerFactory.getLogger(CheckpointScheduler.class);
    private static final Duration AT_THE_END = Duration.ofSeconds(15);

    private final Checkpoints checkpoints;
    private final AuditLogVerifier verifier;
    private final RecordCheck records;
    private final AuditLog auditLog;
    private final TransactionTemplate transaction;
    private final ApplicationEventPublisher events;
    private final MessageHold hold;
    private volatile boolean running;

    CheckpointScheduler(
            Checkpoints checkpoints,
            AuditLogVerifier verifier,
            RecordCheck records,
            AuditLog auditLog,
            TransactionTemplate transaction,
            ApplicationEventPublisher events,
            MessageHold hold) {
        this.events = events;
        this.checkpoints = checkpoints;
        this.verifier = verifier;
        this.records = records;
        this.auditLog = auditLog;
        this.transaction = transaction;
        this.hold = hold;
    }

    /** Starts before the web server and stops after it. */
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
                        status -> auditLog.record(AuditEntry.of(AuditStream.SYSTEM, LogAuditEvents.STOPPED_SUDDENLY)
                                .with("checkpoint", last.number())
                                .with("since", last.at().toString()))));
    }

    @Scheduled(initialDelayString = "#{@fullCheckSchedule.first(0)}", fixedDelayString = "1h")
    void verifyHashes() {
        verifier.verifyAll();
    }

    @Scheduled(initialDelayString = "#{@fullCheckSchedule.first(0)}", fixedDelayString = "1h")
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

    /** Waits only a limited time, so that an unresponsive database or copy destination cannot block the shutdown. */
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
            LOG.error("Creating the audit log's checkpoint at shutdown failed", e);
        }
    }

    @Override
    public boolean isRunning() {
        return running;
    }

    /** Tests pause idle application contexts, but this bean must run until shutdown. */
    @Override
    public boolean isPauseable() {
        return false;
    }
}
