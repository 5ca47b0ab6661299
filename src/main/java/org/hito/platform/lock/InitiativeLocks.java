package org.hito.platform.lock;

import java.util.Collection;
import java.util.Optional;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * One lock for each initiative. Code that changes an initiative takes it before it reads what the change depends on. It
 * holds across instances until the transaction ends, and readers take none.
 *
 * <p>No method waits. If the lock is in use, the transaction is rolled back, and {@link WaitingTransactionManager} runs it
 * again when its turn has come. These locks therefore never take part in a deadlock.
 */
@Component
public class InitiativeLocks {

    /** The timeout frees the locks of an instance that has lost its connection without the server noticing. */
    private static final String TRY_LOCK = """
            SELECT owner.id, pg_try_advisory_xact_lock(hashtextextended('initiative:' || owner.id, 0)),
                   set_config('idle_in_transaction_session_timeout', '90s', true)
            FROM (%s) owner (id) LIMIT 1
            """;

    /** @param initiative null for a record of the whole community */
    private record Attempt(@Nullable UUID initiative, boolean granted) {}

    private final JdbcClient jdbc;
    private final LockRules rules;
    private final LockQueues queues;

    InitiativeLocks(JdbcClient jdbc, LockRules rules, LockQueues queues) {
        this.queues = queues;
        this.jdbc = jdbc;
        this.rules = rules;
    }

    /** Does nothing for null, so that callers need not tell the community's records from an initiative's. */
    public void lock(@Nullable UUID initiative) {
        if (initiative == null) {
            return;
        }
        HeldLocks held = HeldLocks.current();
        if (held.contains(initiative)) {
            return;
        }
        if (!held.enter(queues.of(initiative))
                || !tryInDatabase("SELECT CAST(:id AS uuid)", initiative)
                        .orElseThrow()
                        .granted()) {
            throw held.refuse(initiative);
        }
        held.add(initiative);
    }

    /** Locks them in sorted order, so that one of two competing transactions gets them all. */
    public void lockAll(Collection<UUID> initiatives) {
        new TreeSet<>(initiatives).forEach(this::lock);
    }

    /** Locks the initiatives that the search finds, and searches again until it finds no further one. */
    public void lockAll(Supplier<? extends Collection<UUID>> search) {
        HeldLocks held = HeldLocks.current();
        for (Collection<UUID> found = search.get(); !found.stream().allMatch(held::contains); found = search.get()) {
            lockAll(found);
        }
    }

    /**
     * Locks the initiative of a record. It does nothing if the record is missing or has no initiative.
     *
     * @param query selects the initiative of the record {@code :id}, which must never change
     */
    public void lockOwner(String query, Object id) {
        HeldLocks held = HeldLocks.current();
        if (held.knowsOwner(id)) {
            lock(held.owner(id));
            return;
        }
        tryInDatabase(query, id).ifPresent(attempt -> {
            UUID initiative = attempt.initiative();
            held.setOwner(id, initiative);
            if (initiative != null) {
                if (!attempt.granted() || !held.enter(queues.of(initiative))) {
                    throw held.refuse(initiative);
                }
                held.add(initiative);
            }
        });
    }

    /** Saves {@link #lockOwner} its query for a record that the caller has read. */
    public void rememberOwner(Object id, @Nullable UUID initiative) {
        if (TransactionSynchronizationManager.isActualTransactionActive()
                && !TransactionSynchronizationManager.isCurrentTransactionReadOnly()) {
            HeldLocks.current().setOwner(id, initiative);
        }
    }

    /** Reports a broken rule unless the current transaction has the lock. */
    public void expectHeld(UUID initiative, String change) {
        if (!HeldLocks.current().contains(initiative)) {
            rules.broken(LockRules.Rule.LOCK_BEFORE_CHANGE, change + " was written without the lock of its initiative");
        }
    }

    /** Finds the initiative and tries its lock in one round trip. Empty if the query finds no row. */
    private Optional<Attempt> tryInDatabase(String query, Object id) {
        return jdbc.sql(TRY_LOCK.formatted(query))
                .param("id", id)
                .query((row, n) -> new Attempt(row.getObject(1, UUID.class), row.getBoolean(2)))
                .optional();
    }
}
