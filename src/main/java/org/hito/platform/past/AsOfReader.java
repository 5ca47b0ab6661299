package org.hito.platform.past;

import java.sql.Timestamp;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;
import org.hito.platform.AsOfTime;
import org.hito.platform.i18n.DateFormatter;
import org.hito.platform.lock.HeavyReads;
import org.hito.platform.problem.NotFound;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Reads data as of a past time. Within {@link #read}, queries return the rows of that time and the clock shows that time. A
 * separate transaction started inside it reads and writes current data.
 */
@Component
public class AsOfReader {

    private final JdbcClient jdbc;
    private final DateFormatter dateFormatter;
    private final ObjectProvider<AnnulledRecords> annulled;
    private final TransactionTemplate reading;
    private final TransactionTemplate aside;
    private final HeavyReads queue;

    AsOfReader(
            JdbcClient jdbc,
            DateFormatter dateFormatter,
            PlatformTransactionManager transactions,
            ObjectProvider<AnnulledRecords> annulled,
            HeavyReads queue) {
        this.annulled = annulled;
        this.jdbc = jdbc;
        this.dateFormatter = dateFormatter;
        reading = new TransactionTemplate(transactions);
        reading.setReadOnly(true);
        reading.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
        aside = new TransactionTemplate(transactions);
        aside.setReadOnly(true);
        aside.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
        this.queue = queue;
    }

    /** It waits for its turn among the heavy reads, because {@link #now} needs a second connection. */
    public void read(Instant at, Runnable work) {
        queue.run(() -> readAdmitted(at, work));
    }

    private void readAdmitted(Instant at, Runnable work) {
        reading.executeWithoutResult(status -> {
            jdbc.sql("""
                            SELECT set_config('hito.at', ?, true), set_config('search_path', 'hito_past, ' || current_setting('search_path'), true)
                            """)
                    .param(at.toString())
                    .query((row, n) -> row.getString(1))
                    .single();
            TransactionSynchronizationManager.registerSynchronization(new AsOfSynchronization(at));
            AsOfTime.set(at);
            work.run();
            // an exception inside also marks this transaction for rollback, which must not abort a response that is
            // being sent
            status.setRollbackOnly();
        });
    }

    /** Runs the work on current data, even during an as-of read. Access rights are always decided on current data. */
    public <T> T now(Supplier<T> work) {
        return AsOfTime.read() == null ? work.get() : aside.execute(status -> work.get());
    }

    /** Reads past data only if the user may also read them now. Access that is denied today is denied for every earlier date. */
    public <T> T ifReadableNow(Supplier<T> work) {
        if (AsOfTime.read() != null) {
            aside.execute(status -> work.get());
        }
        return work.get();
    }

    /**
     * Reads a record as of the past time. If it was created later, a user who may see it today gets its creation date.
     *
     * @param table the record's table
     * @param key its key column
     */
    public <T> T readExisting(String table, String key, UUID id, Supplier<T> work) {
        return since(() -> first(table, key, id), work);
    }

    /**
     * The same for a record whose start time is stored.
     *
     * @param began called only if the record did not exist yet
     */
    public <T> T since(Supplier<Optional<Instant>> began, Supplier<T> work) {
        return orNotYet(work, () -> {
            // fails here if the user may not see the record today
            var unused = work.get();
            return began.get();
        });
    }

    /** @param began runs on current data, and fails if the user may not see the record today */
    private <T> T orNotYet(Supplier<T> work, Supplier<Optional<Instant>> began) {
        try {
            return work.get();
        } catch (NotFound missing) {
            Instant read = AsOfTime.read();
            if (read == null) {
                throw missing;
            }
            throw now(began)
                    .filter(it -> it.isAfter(read))
                    .<NotFound>map(it -> new NotCreatedYet(dateFormatter.date(it), dateFormatter.day(it)))
                    .orElse(missing);
        }
    }

    /**
     * The same for one of several records that have no id in the URL, such as a project's sheets.
     *
     * @param began returns the creation time of the record
     */
    public <T> T one(Function<T, Instant> began, Supplier<T> work) {
        return orNotYet(work, () -> Optional.of(began.apply(work.get())));
    }

    /** The same for a record identified by its id. A user who may not see it today is denied for every date. */
    public <T> T readExisting(String table, UUID id, Supplier<T> work) {
        if (AsOfTime.read() != null) {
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

    /** The earliest time for which the history is complete. */
    public Instant historyStart() {
        return jdbc.sql("SELECT greatest(at, '1900-01-01') FROM past_begin")
                .query((row, n) -> row.getTimestamp(1).toInstant())
                .single();
    }

    /** Sets the thread's as-of time while this transaction is the active one. */
    private record AsOfSynchronization(Instant at) implements TransactionSynchronization {

        @Override
        public void suspend() {
            AsOfTime.set(null);
        }

        @Override
        public void resume() {
            AsOfTime.set(at);
        }

        @Override
        public void afterCompletion(int status) {
            AsOfTime.set(null);
        }
    }
}
