package org.hito.platform;

import java.util.Objects;
import java.util.function.Supplier;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.web.context.request.RequestContextHolder;

/** Previews an import by running it and rolling it back, so that the preview shows exactly what a confirmation would do. */
@Component
public class DryRuns {

    private final TransactionTemplate transaction;

    DryRuns(TransactionTemplate transaction) {
        this.transaction = transaction;
    }

    /** Call it within a request, and outside any transaction. */
    public <T> T run(Supplier<T> work) {
        try {
            return Objects.requireNonNull(transaction.execute(status -> {
                status.setRollbackOnly();
                return RequestCache.suspended(work);
            }));
        } finally {
            // Nobody was refused anything yet, so the commands' audit entries about refusals are dropped.
            AfterRequest.takeWork(RequestContextHolder.currentRequestAttributes());
        }
    }
}
