package org.hito.dashboard.next;

import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import org.hito.council.round.RoundAdjourned;
import org.hito.dashboard.next.OpenWithoutTask.Left;
import org.hito.platform.PastMoment;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.event.TransactionalEventListener;

/**
 * What was left open a short while ago, where there are many initiatives: whoever opens a page there does not wait until all of them
 * are looked through. What is new among it is told a minute later, after days in which nobody moved it; what is no longer left has to
 * be taken out by whoever asks.
 */
@Component
class LeftLately {

    /** Ours: with fewer initiatives all are looked through in less time than a page takes. */
    private static final int MANY = 300;

    private static final long FRESH = Duration.ofMinutes(1).toNanos();

    private record Found(List<Left> left, long at) {}

    private final JdbcClient jdbc;
    private @Nullable Found found;

    LeftLately(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /** Whether there are so many initiatives. While the past is read nothing is kept: each moment has its own. */
    boolean holds() {
        return PastMoment.read() == null
                && jdbc.sql("SELECT count(*) > :many FROM (SELECT 1 FROM initiative_view LIMIT :many + 1) counted")
                        .param("many", MANY)
                        .query(Boolean.class)
                        .single();
    }

    /** Others wait for the one who looks through all of them, and have the same. */
    synchronized List<Left> of(Supplier<List<Left>> all) {
        Found before = found;
        if (before == null || System.nanoTime() - before.at > FRESH) {
            before = new Found(all.get(), System.nanoTime());
            found = before;
        }
        return before.left;
    }

    /** A matter that was just adjourned or left without a quorum appears at once. */
    @TransactionalEventListener(RoundAdjourned.class)
    synchronized void invalidate() {
        found = null;
    }
}
