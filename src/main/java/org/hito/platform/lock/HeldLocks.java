package org.hito.platform.lock;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.WeakHashMap;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** The initiative locks of one transaction. */
final class HeldLocks implements TransactionSynchronization {

    private final Set<UUID> held = new HashSet<>();
    private final List<ReentrantLock> entered = new ArrayList<>();

    /** The initiatives of records, by their ids. */
    private final Map<Object, @Nullable UUID> owners = new HashMap<>();

    /** PostgreSQL releases the locks that were taken after a savepoint when it rolls back to it. */
    private final Map<Object, Set<UUID>> atSavepoints = new WeakHashMap<>();

    private @Nullable InitiativeInUse refusal;

    static HeldLocks current() {
        if (!TransactionSynchronizationManager.isActualTransactionActive()) {
            throw new IllegalStateException("An initiative can be locked only in a transaction");
        }
        HeldLocks locks = (HeldLocks) TransactionSynchronizationManager.getResource(HeldLocks.class);
        if (locks == null) {
            locks = new HeldLocks();
            TransactionSynchronizationManager.bindResource(HeldLocks.class, locks);
            TransactionSynchronizationManager.registerSynchronization(locks);
        }
        return locks;
    }

    /** Throws if the current transaction was refused a lock, even if some caller has caught that exception. */
    static void requireNoneRefused() {
        if (TransactionSynchronizationManager.getResource(HeldLocks.class) instanceof HeldLocks locks
                && locks.refusal != null) {
            throw locks.refusal;
        }
    }

    boolean contains(UUID initiative) {
        return held.contains(initiative);
    }

    void add(UUID initiative) {
        held.add(initiative);
    }

    /** Takes the head of a queue until the transaction ends. Returns false if another thread is there, or waits for it. */
    boolean enter(ReentrantLock queue) {
        if (!queue.isHeldByCurrentThread() && queue.hasQueuedThreads() || !queue.tryLock()) {
            return false;
        }
        entered.add(queue);
        return true;
    }

    InitiativeInUse refuse(UUID initiative) {
        refusal = new InitiativeInUse(initiative);
        return refusal;
    }

    boolean knowsOwner(Object record) {
        return owners.containsKey(record);
    }

    @Nullable
    UUID owner(Object record) {
        return owners.get(record);
    }

    void setOwner(Object record, @Nullable UUID initiative) {
        owners.put(record, initiative);
    }

    @Override
    public void savepoint(Object savepoint) {
        atSavepoints.put(savepoint, Set.copyOf(held));
    }

    @Override
    public void savepointRollback(Object savepoint) {
        held.retainAll(atSavepoints.getOrDefault(savepoint, Set.of()));
    }

    @Override
    public void suspend() {
        TransactionSynchronizationManager.unbindResourceIfPossible(HeldLocks.class);
    }

    @Override
    public void resume() {
        TransactionSynchronizationManager.bindResource(HeldLocks.class, this);
    }

    @Override
    public void afterCompletion(int status) {
        TransactionSynchronizationManager.unbindResourceIfPossible(HeldLocks.class);
        entered.forEach(ReentrantLock::unlock);
    }

    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
    }
}
