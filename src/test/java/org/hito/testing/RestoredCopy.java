package org.hito.testing;

import org.hito.audit.AuditLog;
import org.hito.audit.MessageHold;
import org.springframework.context.ApplicationContext;
import org.springframework.transaction.support.TransactionTemplate;

/** Turns the application of a test into a restored copy that has just started, until it is closed. */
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
        context.getBean(TransactionTemplate.class).executeWithoutResult(status -> context.getBean(AuditLog.class)
                .record(MessageHold.entry(live, "root")));
    }

    private void restartAfter(boolean live) {
        record(live);
        context.getBean(MessageHold.class).afterSingletonsInstantiated();
    }
}
