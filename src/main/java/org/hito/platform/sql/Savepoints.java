package org.hito.platform.sql;

import java.util.Objects;
import java.util.function.Supplier;
import org.springframework.stereotype.Component;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionTemplate;

/** Runs a step of a long transaction so that its failure undoes only that step, with its audit entries. */
@Component
public class Savepoints {

    private final TransactionTemplate nested;

    Savepoints(PlatformTransactionManager transactions) {
        nested = new TransactionTemplate(transactions);
        nested.setPropagationBehavior(TransactionDefinition.PROPAGATION_NESTED);
    }

    /** The step's exception is thrown on, and the surrounding transaction stays usable. */
    public <T> T run(Supplier<T> step) {
        return Objects.requireNonNull(nested.execute(status -> step.get()));
    }

    /** Like {@link #run}, for a step without a result. */
    public void execute(Runnable step) {
        nested.executeWithoutResult(_ -> step.run());
    }
}
