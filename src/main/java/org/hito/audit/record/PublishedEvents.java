package org.hito.audit.record;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.hito.audit.HistoryEntry;
import org.jspecify.annotations.Nullable;

/**
 * The audit events of a record type that other systems receive, by polling or by webhook. An event is named {@code
 * hito.<subject>.<verb>}. That name is permanent, and its label is {@code event.<subject>.<verb>}.
 *
 * @param path the record's page, which is also its API path below {@code /api}
 * @param ids the only audit fields that are published; the initiative is always added
 * @param visibility null for the read rule of the record type
 */
public record PublishedEvents(
        String subject,
        String path,
        List<String> ids,
        List<Source> sources,
        @Nullable Function<SearchScope, String> visibility)
        implements Aspect {

    /** In a condition of {@link #visibleIf}: the initiative of the event. */
    public static final String INITIATIVE = "event.initiative";

    /** In a condition of {@link #visibleIf}: the first of the event's ids. */
    public static final String RECORD = "event.record";

    /** The audit entries that become events of one type. */
    public record Source(String type, Set<String> auditEvents, Predicate<HistoryEntry> condition) {

        public boolean matches(HistoryEntry entry) {
            return auditEvents.contains(entry.event()) && condition.test(entry);
        }
    }

    /**
     * Starts a declaration.
     *
     * @param path with ids in braces, such as {@code /projects/{project}}
     * @param ids audit fields that hold ids, never names or amounts. Write {@code indicator=id} to publish a field under another name
     */
    public static PublishedEvents of(String subject, String path, String... ids) {
        return new PublishedEvents(subject, path, List.of(ids), List.of(), null);
    }

    /** Publishes every entry of these audit events. */
    public PublishedEvents on(String verb, String... auditEvents) {
        return with(verb, Set.of(auditEvents), entry -> true);
    }

    /** Publishes the entries of an audit event whose field has one of these values. */
    public PublishedEvents onValue(String verb, String auditEvent, String field, Enum<?>... values) {
        List<String> names = Stream.of(values).map(Enum::name).toList();
        return with(verb, Set.of(auditEvent), entry -> {
            Map<String, @Nullable Object> data = entry.data();
            return data != null && names.contains(String.valueOf(data.get(field)));
        });
    }

    /** Replaces the read rule with an SQL condition on {@link #INITIATIVE} and {@link #RECORD}. */
    public PublishedEvents visibleIf(Function<SearchScope, String> condition) {
        return new PublishedEvents(subject, path, ids, sources, condition);
    }

    /** The same with a condition on the record's row in a table, which has the alias {@code it}. */
    public PublishedEvents visibleIf(String table, Function<SearchScope, String> condition) {
        return visibleIf(
                scope -> "(SELECT %s FROM %s it WHERE it.id = %s)".formatted(condition.apply(scope), table, RECORD));
    }

    public PublishedEvents visibleToTeam() {
        return visibleIf(scope -> scope.worksIn(INITIATIVE));
    }

    private PublishedEvents with(String verb, Set<String> auditEvents, Predicate<HistoryEntry> condition) {
        Source source = new Source("hito." + subject + "." + verb, auditEvents, condition);
        return new PublishedEvents(
                subject,
                path,
                ids,
                Stream.concat(sources.stream(), Stream.of(source)).toList(),
                visibility);
    }
}
