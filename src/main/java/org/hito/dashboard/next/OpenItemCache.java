package org.hito.dashboard.next;

import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import org.hito.council.round.lifecycle.RoundAdjourned;
import org.hito.dashboard.next.OpenItemFinder.OpenItem;
import org.hito.platform.AsOfTime;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.event.TransactionalEventListener;

/**
 * Caches the stalled work that {@link OpenItemFinder} finds for one minute if there are many initiatives, so that pages do
 * not wait for a full scan. A new item appears up to a minute late, which is harmless as it has been idle for days. Callers
 * must filter out items that are no longer open.
 */
@Component
class OpenItemCache {

    /** Hito's own choice: with fewer initiatives, a full scan is faster than rendering a page. */
    private static final int MANY = 300;

    private static final long FRESH = Duration.ofMinutes(1).toNanos();

    private record Found(List<OpenItem> left, long at) {}

    private final JdbcClient jdbc;
    private @Nullable Found found;

    OpenItemCache(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /**
     * Whether there are enough initiatives to use the cache. It is never used for an as-of date, because each date has its
     * own result.
     */
    boolean enabled() {
        return AsOfTime.read() == null
                && jdbc.sql("SELECT count(*) > :many FROM (SELECT 1 FROM initiative_view LIMIT :many + 1) counted")
                        .param("many", MANY)
                        .query(Boolean.class)
                        .single();
    }

    /** Concurrent callers wait for a single scan and share its result. */
    synchronized List<OpenItem> of(Supplier<List<OpenItem>> all) {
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
