package org.hito.audit.record;

import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.hito.audit.AuditStream;
import org.hito.audit.Comparison;
import org.hito.audit.Difference;
import org.jspecify.annotations.Nullable;
import org.springframework.util.function.SingletonSupplier;

/**
 * The records that a page displays in lists, totals or file lists, so that it can warn if one differs from the audit log.
 *
 * @param histories the audit streams with all entries about these records; empty for all streams
 * @param kinds names of comparisons; empty for the known differences of any kind
 * @param shown which of their differences concern the page
 * @param compared whether the records are compared when an auditor opens the page; otherwise the last full comparison is
 *     used
 * @param listed ids of records that are compared one by one instead, or null
 * @param subset what is enough to compare in a long stream, or null
 */
public record DisplayedRecords(
        Set<AuditStream> histories,
        Set<String> kinds,
        Predicate<Difference> shown,
        boolean compared,
        @Nullable Supplier<Set<String>> listed,
        @Nullable Subset subset) {

    /** Of these comparisons, the page shows only the records that have one of the ids among their own. */
    public record Subset(Predicate<Comparison> comparisons, Set<String> ids) {}

    /** Records that the page lists by id. The ids are loaded at most once. */
    public static DisplayedRecords listing(Set<AuditStream> histories, String kind, Supplier<Set<String>> ids) {
        SingletonSupplier<Set<String>> once = SingletonSupplier.of(ids);
        return new DisplayedRecords(
                histories,
                Set.of(kind),
                it -> it.ids().values().stream().anyMatch(once.obtain()::contains),
                false,
                once::obtain,
                null);
    }

    public DisplayedRecords(
            Set<AuditStream> histories, Set<String> kinds, Predicate<Difference> shown, boolean compared) {
        this(histories, kinds, shown, compared, null, null);
    }

    public DisplayedRecords(AuditStream history, Set<String> kinds) {
        this(history, kinds, it -> true);
    }

    public DisplayedRecords(AuditStream history, Set<String> kinds, Predicate<Difference> shown) {
        this(Set.of(history), kinds, shown, true);
    }

    public DisplayedRecords limitedTo(Predicate<Comparison> comparisons, Set<String> ids) {
        return new DisplayedRecords(histories, kinds, shown, compared, listed, new Subset(comparisons, ids));
    }

    boolean covers(Difference it) {
        return (histories.isEmpty() || histories.contains(new AuditStream(it.stream())))
                && (kinds.isEmpty() || kinds.contains(it.kind()))
                && shown.test(it);
    }
}
