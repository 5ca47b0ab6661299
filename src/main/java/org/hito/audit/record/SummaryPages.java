package org.hito.audit.record;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.hito.audit.AuditStream;
import org.hito.audit.Difference;
import org.jspecify.annotations.Nullable;
import org.springframework.util.function.SingletonSupplier;

/** Pages that show records which are not theirs: lists, sums, the files of a project. Each module names those that show its own. */
public interface SummaryPages {

    default Optional<Summary> summary(String page) {
        return Optional.empty();
    }

    /** The same of pages that show several kinds of things. */
    default List<Summary> summaries(String page) {
        return summary(page).stream().toList();
    }

    /**
     * @param histories with all entries that tell of what the page shows, none for all
     * @param kinds of records, by name
     * @param shown which of them
     * @param compared whether they are as the page is opened; of long lists the last comparison tells
     * @param listed ids of those that are compared one by one instead, or null
     */
    record Summary(
            Set<AuditStream> histories,
            Set<String> kinds,
            Predicate<Difference> shown,
            boolean compared,
            @Nullable Supplier<Set<String>> listed) {

        /**
         * Records that the page lists by their ids, which are asked for once at most.
         *
         * @param histories none where the page does not tell them
         */
        public static Summary listing(Set<AuditStream> histories, String kind, Supplier<Set<String>> ids) {
            SingletonSupplier<Set<String>> once = SingletonSupplier.of(ids);
            return new Summary(
                    histories,
                    Set.of(kind),
                    it -> it.ids().values().stream().anyMatch(once.obtain()::contains),
                    false,
                    once::obtain);
        }

        public Summary(Set<AuditStream> histories, Set<String> kinds, Predicate<Difference> shown, boolean compared) {
            this(histories, kinds, shown, compared, null);
        }

        public Summary(AuditStream history, Set<String> kinds) {
            this(history, kinds, it -> true);
        }

        public Summary(AuditStream history, Set<String> kinds, Predicate<Difference> shown) {
            this(Set.of(history), kinds, shown, true);
        }

        boolean tells(Difference it) {
            return (histories.isEmpty() || histories.contains(new AuditStream(it.stream())))
                    && kinds.contains(it.kind())
                    && shown.test(it);
        }
    }
}
