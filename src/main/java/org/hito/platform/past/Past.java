package org.hito.platform.past;

import java.sql.Timestamp;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;
import org.hito.platform.NotFound;
import org.hito.platform.PastMoment;
import org.hito.platform.web.Moments;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Reads everything as it stood at a moment: within one reading, queries find the rows of that time, and the clock shows it. A
 * transaction of its own inside reads and writes what holds now.
 */
@Component
public class Past {

    private final JdbcClient jdbc;
    private final Moments moments;
    private final ObjectProvider<AnnulledRecords> annulled;
    private final TransactionTemplate reading;
    private final TransactionTemplate aside;

    Past(
            JdbcClient jdbc,
            Moments moments,
            PlatformTransactionManager transactions,
            ObjectProvider<AnnulledRecords> annulled) {
        this.annulled = annulled;
        this.jdbc = jdbc;
        this.moments = moments;
        reading = new TransactionTemplate(transactions);
        reading.setReadOnly(true);
        reading.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
        aside = new TransactionTemplate(transactions);
        aside.setReadOnly(true);
        aside.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
    }

    public void read(Instant at, Runnable work) {
        reading.executeWithoutResult(status -> {
            jdbc.sql(
                            """
                            SELECT set_config('hito.at', ?, true), set_config('search_path', 'hito_past, ' || current_setting('search_path'), true)
                            """)
                    .param(at.toString())
                    .query((row, n) -> row.getString(1))
                    .single();
            TransactionSynchronizationManager.registerSynchronization(new Standing(at));
            PastMoment.set(at);
            work.run();
            // what refuses inside gives up this transaction as well, and that must not end an answer that is on its way
            status.setRollbackOnly();
        });
    }

    /** What holds now, also while the past is read: who may read it is a question of today. */
    public <T> T now(Supplier<T> work) {
        return PastMoment.read() == null ? work.get() : aside.execute(status -> work.get());
    }

    /** What was there then, for whoever may read it now too: what is refused today is refused as of any earlier day. */
    public <T> T ifOpenNow(Supplier<T> work) {
        if (PastMoment.read() != null) {
            aside.execute(status -> work.get());
        }
        return work.get();
    }

    /**
     * Something that was there then. Whoever may see it today is told since when it is there, if it came later.
     *
     * @param table that keeps it
     * @param key column by which it is known
     */
    public <T> T there(String table, String key, UUID id, Supplier<T> work) {
        return since(() -> first(table, key, id), work);
    }

    /**
     * The same of what began at a moment that is on record.
     *
     * @param began asked for only if it was not there
     */
    public <T> T since(Supplier<Optional<Instant>> began, Supplier<T> work) {
        return orNotYet(work, () -> {
            // whoever may not see it today is refused here
            var unused = work.get();
            return began.get();
        });
    }

    /** @param began is asked of today, and refuses whoever may not see it today */
    private <T> T orNotYet(Supplier<T> work, Supplier<Optional<Instant>> began) {
        try {
            return work.get();
        } catch (NotFound missing) {
            Instant read = PastMoment.read();
            if (read == null) {
                throw missing;
            }
            throw now(began)
                    .filter(it -> it.isAfter(read))
                    .<NotFound>map(it -> new NotThereYet(moments.date(it), moments.day(it)))
                    .orElse(missing);
        }
    }

    /**
     * The same of one among several that have no id of their own in an address, such as the sheets of a project.
     *
     * @param began tells of the thing itself since when it is there
     */
    public <T> T one(Function<T, Instant> began, Supplier<T> work) {
        return orNotYet(work, () -> Optional.of(began.apply(work.get())));
    }

    /** The same of a thing that is known by its id and refused as of any day to whoever may not see it today. */
    public <T> T there(String table, UUID id, Supplier<T> work) {
        if (PastMoment.read() != null) {
            try {
                now(work);
            } catch (NotFound missing) {
                if (!now(() -> annulled.stream().anyMatch(it -> it.isReadable(id)))) {
                    throw missing;
                }
                return work.get();
            }
        }
        return orNotYet(work, () -> first(table, "id", id));
    }

    private Optional<Instant> first(String table, String key, UUID id) {
        return jdbc.sql("SELECT past_first(?, ?, ?)")
                .params(table, key, id)
                .query((row, n) -> Optional.ofNullable(row.getTimestamp(1)).map(Timestamp::toInstant))
                .single();
    }

    /** The first moment of which everything is on record. */
    public Instant begin() {
        return jdbc.sql("SELECT greatest(at, '1900-01-01') FROM past_begin")
                .query((row, n) -> row.getTimestamp(1).toInstant())
                .single();
    }

    /** The clock stands at that moment as long as this transaction is the one at work. */
    private record Standing(Instant at) implements TransactionSynchronization {

        @Override
        public void suspend() {
            PastMoment.set(null);
        }

        @Override
        public void resume() {
            PastMoment.set(at);
        }

        @Override
        public void afterCompletion(int status) {
            PastMoment.set(null);
        }
    }
}
