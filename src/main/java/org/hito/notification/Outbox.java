package org.hito.notification;

import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.WeakHashMap;
import org.hito.platform.CurrentUser;
import org.hito.platform.ListenerOrder;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.event.EventListener;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * A transactional outbox for notification mails. It collects the events of a transaction and stores them as one batch
 * before the commit. It ignores events if no mail transport exists, and during startup, when the demo data are
 * generated.
 */
@Component
public class Outbox {

    private final OutboxTable table;
    private final CurrentUser currentUser;
    private final Clock clock;
    private final boolean somewhere;
    private volatile boolean ready;

    Outbox(OutboxTable table, CurrentUser currentUser, Clock clock, ObjectProvider<MailTransport> transport) {
        this.table = table;
        this.currentUser = currentUser;
        this.clock = clock;
        this.somewhere = transport.getIfAvailable() != null;
    }

    @EventListener
    @Order(ListenerOrder.OPEN_OUTBOX)
    void ready(ApplicationReadyEvent event) {
        ready = true;
    }

    public void put(NotificationKind kind, String subject, Map<String, String> facts) {
        put(kind, subject, facts, null);
    }

    /** @param once a key under which the notification is sent at most once, or null */
    void put(NotificationKind kind, String subject, Map<String, String> facts, @Nullable String once) {
        if (somewhere && ready) {
            Instant now = clock.instant();
            UUID actingUser = currentUser.get().person();
            take(new PendingEvent(
                    new OutboxEvent(UUID.randomUUID(), kind.name(), subject, facts, actingUser, now), once));
        }
    }

    /** Like {@link #put}, but the person who caused the event is notified too. */
    void putForEveryone(NotificationKind kind, String subject, Map<String, String> facts) {
        putForEveryone(kind, subject, facts, null);
    }

    void putForEveryone(NotificationKind kind, String subject, Map<String, String> facts, @Nullable String once) {
        if (somewhere && ready) {
            take(new PendingEvent(
                    new OutboxEvent(UUID.randomUUID(), kind.name(), subject, facts, null, clock.instant()), once));
        }
    }

    private void take(PendingEvent pendingEvent) {
        if (!TransactionSynchronizationManager.isActualTransactionActive()) {
            throw new IllegalStateException("No transaction to tell of " + pendingEvent.occasion.kind() + " in");
        }
        Collector collector = (Collector) TransactionSynchronizationManager.getResource(this);
        if (collector == null) {
            collector = new Collector();
            TransactionSynchronizationManager.bindResource(this, collector);
            TransactionSynchronizationManager.registerSynchronization(collector);
        }
        collector.taken.add(pendingEvent);
    }

    record PendingEvent(OutboxEvent occasion, @Nullable String once) {}

    /** Runs before the audit log is written, because that holds locks until the commit. */
    private class Collector implements TransactionSynchronization {

        private final List<PendingEvent> taken = new ArrayList<>();

        /** The number of events at each savepoint of a nested transaction. */
        private final Map<Object, Integer> marks = new WeakHashMap<>();

        @Override
        public void savepoint(Object savepoint) {
            marks.put(savepoint, taken.size());
        }

        /** A savepoint without a mark is older than this collector. */
        @Override
        public void savepointRollback(Object savepoint) {
            taken.subList(marks.getOrDefault(savepoint, 0), taken.size()).clear();
        }

        @Override
        public int getOrder() {
            return Ordered.LOWEST_PRECEDENCE - 1;
        }

        @Override
        public void beforeCommit(boolean readOnly) {
            table.add(UUID.randomUUID(), taken);
            taken.clear();
        }

        @Override
        public void suspend() {
            TransactionSynchronizationManager.unbindResource(Outbox.this);
        }

        @Override
        public void resume() {
            TransactionSynchronizationManager.bindResource(Outbox.this, this);
        }

        @Override
        public void beforeCompletion() {
            TransactionSynchronizationManager.unbindResourceIfPossible(Outbox.this);
        }
    }
}
