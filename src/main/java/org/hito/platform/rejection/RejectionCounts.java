package org.hito.platform.rejection;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Predicate;
import org.hito.platform.problem.RejectionLog.Repeats;

/**
 * Keeps rejected requests from flooding the audit log. It decides which of a user's rejections get their own entry, and
 * counts the others for a summary entry.
 */
final class RejectionCounts {

    /** Begins with a person's first rejection. */
    static final Duration WINDOW = Duration.ofMinutes(10);

    private static final String VARIOUS = "problem.refusals-various";

    record Rejection(
            UUID person,
            String problem,
            String method,
            String path,
            String detail,
            List<Object> figures,
            String origin) {

        /** Numbers do not distinguish rejections: the seconds to wait change with every request. */
        private Rejection withDetail(String key) {
            return new Rejection(person, problem, method, path, key, List.of(), origin);
        }
    }

    /** @param first the first of the rejections that were only counted */
    record Summary(Rejection first, Repeats repeats) {

        private Summary plus(Summary later) {
            return new Summary(
                    first,
                    new Repeats(repeats.count() + later.repeats.count(), repeats.since(), later.repeats.until()));
        }
    }

    private static final class Window {
        private final Instant start;
        private final Map<Rejection, Integer> recorded = new HashMap<>();
        private final Map<Object, Summary> summaries = new LinkedHashMap<>();
        private int total;

        private Window(Instant start) {
            this.start = start;
        }
    }

    private final int identical;
    private final int perPerson;
    private final Map<UUID, Window> windows = new HashMap<>();

    /** Zero means no limit. */
    RejectionCounts(int identical, int perPerson) {
        this.identical = identical == 0 ? Integer.MAX_VALUE : identical;
        this.perPerson = perPerson == 0 ? Integer.MAX_VALUE : perPerson;
    }

    /** Returns true if the rejection gets its own entry, and false if it was counted for a summary. */
    synchronized boolean admit(Rejection rejection, Instant now) {
        Window window = windows.computeIfAbsent(rejection.person(), it -> new Window(now));
        Rejection kind = rejection.withDetail(rejection.detail());
        int before = window.recorded.getOrDefault(kind, 0);
        if (before < identical && window.total < perPerson) {
            window.recorded.put(kind, before + 1);
            window.total++;
            return true;
        }
        Repeats once = new Repeats(1, now, now);
        if (before > 0) {
            window.summaries.merge(kind, new Summary(rejection, once), Summary::plus);
        } else {
            window.summaries.merge(VARIOUS, new Summary(rejection.withDetail(VARIOUS), once), Summary::plus);
        }
        return false;
    }

    /** Ends the windows that do not contain this moment, which includes those of a clock that was set back. */
    List<Summary> closeExpired(Instant now) {
        return close(it -> now.isBefore(it.start) || !now.isBefore(it.start.plus(WINDOW)));
    }

    List<Summary> closeAll() {
        return close(it -> true);
    }

    private synchronized List<Summary> close(Predicate<Window> ended) {
        List<Summary> summaries = new ArrayList<>();
        windows.values().stream().filter(ended).forEach(it -> summaries.addAll(it.summaries.values()));
        windows.values().removeIf(ended);
        return summaries;
    }
}
