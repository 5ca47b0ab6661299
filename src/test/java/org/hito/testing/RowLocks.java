package org.hito.testing;

import static org.awaitility.Awaitility.await;

import java.time.Duration;
import org.springframework.jdbc.core.simple.JdbcClient;

/** Lets a test put two transactions into a known order. */
public final class RowLocks {

    private static final String BLOCKS_ANOTHER =
            "SELECT count(*) > 0 FROM pg_locks WHERE NOT granted AND pg_backend_pid() = ANY (pg_blocking_pids(pid))";

    private RowLocks() {}

    /** Returns once another transaction waits for a lock of the current one. */
    public static void awaitWaiter(JdbcClient jdbc) {
        await().pollInSameThread()
                .atMost(Duration.ofMinutes(1))
                .until(() -> jdbc.sql(BLOCKS_ANOTHER).query(Boolean.class).single());
    }
}
