package org.hito.workflow.draft;

import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Lets the writers of one draft take turns, also before its row exists. A transaction takes this lock before any other, and
 * at most once, so it cannot be part of a deadlock.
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
}
