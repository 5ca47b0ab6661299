package org.hito.workflow.draft;

import java.util.Collection;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Lets the writers of one draft take turns, also before its row exists. A transaction takes this lock before any other, and
 * for several drafts only through {@link #lockSteps}, so it cannot be part of a deadlock.
 */
@Component
public class DraftLocks {

    private final JdbcClient jdbc;

    DraftLocks(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /** Until the transaction ends. */
    public void lock(String draft) {
        jdbc.sql("SELECT pg_advisory_xact_lock(hashtext('draft'), hashtext(?))")
                .param(draft)
                .query(row -> {});
    }

    /** Locks the draft of an initiative's step, whether or not its task is open. */
    public void lockStep(UUID initiative, String form) {
        lock(initiative + "/" + form);
    }

    /** Locks the drafts of several steps, always in the same order. */
    public void lockSteps(UUID initiative, Collection<String> forms) {
        forms.stream().sorted().forEach(it -> lockStep(initiative, it));
    }

    /** For a step of an initiative, this is the lock of {@link #lockStep}. */
    public void lockTask(String task) {
        jdbc.sql("""
                        SELECT pg_advisory_xact_lock(hashtext('draft'), hashtext(coalesce(
                          (SELECT business_key || '/' || form FROM inbox_task WHERE id = :task AND business_key = initiative::text),
                          :task)))
                        """).param("task", task).query(row -> {});
    }
}
