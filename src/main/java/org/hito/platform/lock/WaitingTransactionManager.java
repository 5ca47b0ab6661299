package org.hito.platform.lock;

import java.util.UUID;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.transaction.autoconfigure.TransactionManagerCustomizers;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.stereotype.Component;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.support.CallbackPreferringPlatformTransactionManager;
import org.springframework.transaction.support.TransactionCallback;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Runs every transaction of {@code @Transactional} and {@link TransactionTemplate}. One that meets a lock in use is rolled
 * back, waits without a connection, and runs again from its start. So a transaction must have no effect outside the
 * database before it commits.
 */
@Component("transactionManager")
class WaitingTransactionManager implements CallbackPreferringPlatformTransactionManager {

    private final JdbcTransactionManager plain;
    private final LockQueues queues;
    private final LockRules rules;

    /** Looked up on use, because the transaction manager is created before the database is migrated. */
    private final ObjectProvider<InitiativeLocks> locks;

    WaitingTransactionManager(
            DataSource source,
            TransactionManagerCustomizers customizers,
            LockQueues queues,
            LockRules rules,
            ObjectProvider<InitiativeLocks> locks) {
        this.plain = new JdbcTransactionManager(source);
        customizers.customize(plain);
        this.queues = queues;
        this.rules = rules;
        this.locks = locks;
    }

    @Override
    public <T extends @Nullable Object> T execute(@Nullable TransactionDefinition given, TransactionCallback<T> work) {
        TransactionDefinition definition = given == null ? TransactionDefinition.withDefaults() : given;
        TransactionTemplate transaction = new TransactionTemplate(plain, definition);
        if (TransactionSynchronizationManager.isActualTransactionActive()) {
            if (definition.getPropagationBehavior() == TransactionDefinition.PROPAGATION_REQUIRES_NEW
                    && !HeavyReads.isAdmitted()) {
                rules.broken(
                        LockRules.Rule.QUEUE_BEFORE_SECOND_CONNECTION,
                        "A second connection was taken without queueing for it first");
            }
            return transaction.execute(work);
        }
        try (LockWait wait = new LockWait(queues)) {
            while (true) {
                try {
                    return transaction.execute(status -> attempt(wait.awaited(), work, status));
                } catch (RuntimeException failure) {
                    if (!InitiativeInUse.isCausedByLock(failure)) {
                        throw failure;
                    }
                    wait.after(failure);
                }
            }
        }
    }

    private <T extends @Nullable Object> T attempt(
            @Nullable UUID awaited, TransactionCallback<T> work, TransactionStatus status) {
        if (awaited != null) {
            locks.getObject().lock(awaited);
        }
        T result = work.doInTransaction(status);
        HeldLocks.requireNoneRefused();
        return result;
    }

    @Override
    public TransactionStatus getTransaction(@Nullable TransactionDefinition definition) {
        return plain.getTransaction(definition);
    }

    @Override
    public void commit(TransactionStatus status) {
        plain.commit(status);
    }

    @Override
    public void rollback(TransactionStatus status) {
        plain.rollback(status);
    }
}
