package org.hito.audit;

import java.sql.Timestamp;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.audit.History.EntryRef;
import org.hito.audit.search.AuditSearchIndex;
import org.hito.audit.search.AuditSearchQueryBuilder;
import org.hito.platform.sql.Cursor;
import org.hito.platform.sql.PageLimit;
import org.hito.platform.sql.PageOf;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Searches all audit streams at once, newest first. The caller checks permissions. */
@Component
public class HistorySearch {

    /** The lookaround assertions of a regular expression. They are slow in PostgreSQL, so rows are first matched without them. */
    private static final Pattern AROUND = Pattern.compile("\\(\\?<?![^()]*\\)");

    /**
     * One search term, with everything that it may refer to.
     *
     * @param patterns for the logged data, in lower case and without accents
     * @param exactly the term as a regular expression, or null
     * @param events the events whose description contains it
     * @param things the people, bodies, initiatives and projects whose name contains it
     * @param places the entries that have it outside their data, as a hash
     */
    public record Term(
            List<String> patterns,
            @Nullable String exactly,
            Set<String> events,
            Set<UUID> things,
            List<EntryRef> places) {

        public Term(List<String> patterns, Set<String> events, Set<UUID> things) {
            this(patterns, null, events, things, List.of());
        }
    }

    /**
     * The search criteria; null means no restriction.
     *
     * @param things an SQL query for record ids, if they are too many to list; an entry must concern one of them
     * @param people an entry must be by or about one of them
     * @param kinds events or event categories; empty for all
     * @param without events to exclude
     * @param until the end, exclusive
     */
    public record Criteria(
            List<Term> words,
            @Nullable String things,
            @Nullable Set<UUID> people,
            Collection<String> kinds,
            Collection<String> without,
            @Nullable Instant from,
            @Nullable Instant until) {}

    private final JdbcClient jdbc;
    private final AuditSearchIndex searchIndex;
    private final History history;

    HistorySearch(JdbcClient jdbc, AuditSearchIndex searchIndex, History history) {
        this.jdbc = jdbc;
        this.searchIndex = searchIndex;
        this.history = history;
    }

    public PageOf<HistoryEntry> page(Criteria criteria, @Nullable String after, int limit) {
        // only the first page updates the index: later pages are older, and an export has many of them
        if (after == null) {
            searchIndex.indexNewEntries();
        }
        AuditSearchQueryBuilder finder = new AuditSearchQueryBuilder();
        bound(finder, criteria, Cursor.parse(after, 3));
        if (criteria.things() != null) {
            finder.aboutOneOf(criteria.things());
        }
        if (criteria.people() != null) {
            finder.about(criteria.people(), List.of());
        }
        finder.ofKinds(criteria.kinds());
        criteria.words().forEach(it -> having(finder, it));
        List<EntryRef> places = finder.newest(jdbc, limit + 1).stream()
                .map(it -> new EntryRef(it.stream(), it.seq()))
                .toList();
        Map<EntryRef, HistoryEntry> entries = history.at(places);
        return PageOf.cut(
                places.stream().map(entries::get).filter(Objects::nonNull).toList(),
                limit,
                it -> Cursor.of(it.at(), it.stream(), it.seq()));
    }

    private static void bound(AuditSearchQueryBuilder finder, Criteria criteria, @Nullable Cursor cursor) {
        // a search for a hash returns its entry even if that event is excluded
        finder.within(Stream.concat(
                        Stream.of(without(finder, criteria.without())),
                        criteria.words().stream().flatMap(it -> at(finder, it.places())))
                .collect(Collectors.joining(" OR ")));
        if (criteria.from() != null) {
            finder.within("w.at >= " + finder.value(Timestamp.from(criteria.from())));
        }
        if (criteria.until() != null) {
            finder.within("w.at < " + finder.value(Timestamp.from(criteria.until())));
        }
        if (cursor != null) {
            finder.within("w.at <= %1$s AND (w.at < %1$s OR w.stream > %2$s OR w.stream = %2$s AND w.seq < %3$s)"
                    .formatted(
                            finder.value(Timestamp.from(cursor.instant(0))),
                            finder.value(cursor.part(1)),
                            finder.value(cursor.number(2))));
        }
    }

    /** The read event is excluded by a literal, so that PostgreSQL uses the partial index without reads. */
    private static String without(AuditSearchQueryBuilder finder, Collection<String> events) {
        return (events.contains(LogAuditEvents.READ) ? "w.event <> '" + LogAuditEvents.READ + "' AND " : "")
                + "w.event <> ALL (" + finder.texts(events) + ")";
    }

    /** A term matches an entry's data or description, or the name of its acting user, its subject or its stream. */
    private static void having(AuditSearchQueryBuilder finder, Term term) {
        List<String> otherwise = new ArrayList<>(at(finder, term.places()).toList());
        otherwise.add("w.words LIKE ANY (" + finder.texts(term.patterns()) + ")");
        if (term.exactly() != null) {
            otherwise.add("w.words ~ %s AND w.words ~ %s"
                    .formatted(
                            finder.value(AROUND.matcher(term.exactly()).replaceAll("")), finder.value(term.exactly())));
        }
        finder.about(
                Stream.concat(term.events().stream(), term.things().stream()).toList(), otherwise);
    }

    /** One indexable condition per location. */
    private static Stream<String> at(AuditSearchQueryBuilder finder, List<EntryRef> places) {
        return places.stream()
                .map(it -> "w.stream = " + finder.value(it.stream()) + " AND w.seq = " + finder.value(it.seq()));
    }

    /**
     * The entries that have this hash, or a file with this hash; only the newest if there are many.
     *
     * @param beginning the start of the hash, in hex: ten characters or more
     */
    public List<EntryRef> withFingerprint(String beginning) {
        return jdbc.sql("""
                        SELECT e.stream, e.seq FROM (SELECT * FROM audit_entry
                          WHERE audit_fingerprints(hash, leaf) @> ARRAY[left(:beginning, 10)] OFFSET 0) e
                        WHERE starts_with(encode(e.hash, 'hex'), :beginning) OR position('":"' || :beginning IN e.leaf) > 0
                        ORDER BY e.at DESC, e.stream, e.seq DESC LIMIT :limit
                        """)
                .param("beginning", beginning)
                .param("limit", PageLimit.MAX)
                .query((row, n) -> new EntryRef(row.getString(1), row.getLong(2)))
                .list();
    }
}
