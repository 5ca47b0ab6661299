package org.hito.platform.sql;

import java.util.Objects;
import java.util.function.Supplier;
import org.hito.platform.AfterRequest;
import org.hito.platform.RequestCache;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.web.context.request.RequestContextHolder;

/** Previews an import by running it and rolling it back, so that the preview shows exactly what a confirmation would do. */
@Component
public class DryRuns {

    private static final ThreadLocal<Boolean> ACTIVE = ThreadLocal.withInitial(() -> false);

    private final TransactionTemplate transaction;

    DryRuns(TransactionTemplate transaction) {
        this.transaction = transaction;
    }

    /** Call it within a request, and outside any transaction. */
    public <T> T run(Supplier<T> work) {
        ACTIVE.set(true);
        try {
            return Objects.requireNonNull(transaction.execute(status -> {
                status.setRollbackOnly();
                return RequestCache.suspended(work);
            }));
        } finally {
            ACTIVE.remove();
            // Nobody was refused anything yet, so the commands' audit entries about refusals are dropped.
            AfterRequest.takeWork(RequestContextHolder.currentRequestAttributes());
        }
    }

    /** Whether the current thread is in a dry run. */
    static boolean isActive() {
        return ACTIVE.get();
    }
}
