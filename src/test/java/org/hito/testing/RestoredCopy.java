package org.hito.testing;

import org.hito.audit.AuditLog;
import org.hito.audit.MessageHold;
import org.springframework.context.ApplicationContext;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Makes the application under test behave as if it had just started from a restored backup, when it holds back outgoing
 * messages. Closing this object ends that state.
 */
public final class RestoredCopy implements AutoCloseable {

    private final ApplicationContext context;

    public RestoredCopy(ApplicationContext context) {
        this.context = context;
        restartAfter(false);
    }

    @Override
    public void close() {
        restartAfter(true);
    }

    /** Writes what the restore command writes, or what another instance writes when it goes live. */
    public void record(boolean live) {
        context.getBean(TransactionTemplate.class)
                .executeWithoutResult(
                        status -> context.getBean(AuditLog.class).record(MessageHold.entry(live, "root")));
    }

    private void restartAfter(boolean live) {
        record(live);
        context.getBean(MessageHold.class).afterSingletonsInstantiated();
    }
}
