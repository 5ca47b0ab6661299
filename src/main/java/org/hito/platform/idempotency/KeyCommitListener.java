package org.hito.platform.idempotency;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.stereotype.Component;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;

/**
 * Stores a request's idempotency key in the transaction that commits its changes. If another instance has committed the same
 * key meanwhile, this transaction rolls back. Nothing is reserved beforehand, so a request that is killed leaves its key
 * free.
 */
@Component
class KeyCommitListener implements TransactionExecutionListener {

    /** Looked up on use, because the transaction manager is created before the database is migrated. */
    private final ObjectProvider<IdempotencyKeys> keys;

    KeyCommitListener(ObjectProvider<IdempotencyKeys> keys) {
        this.keys = keys;
    }

    @Override
    public void afterBegin(TransactionExecution transaction, @Nullable Throwable failure) {
        IdempotentRequest request = IdempotentRequest.current();
        if (request != null && request.transaction == null && failure == null) {
            request.transaction = transaction;
        }
    }

    @Override
    public void beforeCommit(TransactionExecution transaction) {
        IdempotentRequest request = IdempotentRequest.current();
        if (request == null
                || request.applied
                || !transaction.equals(request.transaction)
                || transaction.isReadOnly()) {
            return;
        }
        if (request.preparing) {
            request.prepared = true;
            return;
        }
        IdempotencyKeys.Saved saved = keys.getObject().save(request);
        if (saved == IdempotencyKeys.Saved.TAKEN) {
            throw IdempotencyConflict.keyReused(request);
        }
        request.applied = saved == IdempotencyKeys.Saved.YES;
    }

    @Override
    public void afterCommit(TransactionExecution transaction, @Nullable Throwable failure) {
        ended(transaction);
    }

    @Override
    public void afterRollback(TransactionExecution transaction, @Nullable Throwable failure) {
        ended(transaction);
    }

    private static void ended(TransactionExecution transaction) {
        IdempotentRequest request = IdempotentRequest.current();
        if (request != null && transaction.equals(request.transaction)) {
            request.transaction = null;
        }
    }
}
