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
import org.hito.audit.History.Place;
import org.hito.audit.word.EntryWords;
import org.hito.audit.word.WordFinder;
import org.hito.platform.Cursor;
import org.hito.platform.PageLimit;
import org.hito.platform.PageOf;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Looks through all streams at once, newest first. Who may is asked by the caller, who knows what lies in them. */
@Component
public class HistorySearch {

    /** What must not stand around a match. PostgreSQL is slow to look for it, so a row is first asked without. */
    private static final Pattern AROUND = Pattern.compile("\\(\\?<?![^()]*\\)");

    private static final String READ = "audit.read";

    /**
     * A word that somebody typed.
     *
     * @param patterns for what was entered, in lower case and without accents
     * @param exactly the same as a regular expression, or null
     * @param events whose sentences have it
     * @param things people, bodies, initiatives and projects that are called so
     * @param places of entries that have it beside their data, as a fingerprint
     */
    public record Word(
            List<String> patterns, @Nullable String exactly, Set<String> events, Set<UUID> things, List<Place> places) {

        public Word(List<String> patterns, Set<String> events, Set<UUID> things) {
            this(patterns, null, events, things, List.of());
        }
    }

    /**
     * What is looked for; nulls leave a side open.
     *
     * @param things query for the ids of things, too many to be named, about one of which it is
     * @param people one of whom did it, or it tells of one
     * @param kinds events, or what stands before their dot; none for all
     * @param without events that are left out
     * @param until first moment that is too late
     */
    public record Sought(
            List<Word> words,
            @Nullable String things,
            @Nullable Set<UUID> people,
            Collection<String> kinds,
            Collection<String> without,
            @Nullable Instant from,
            @Nullable Instant until) {}

    private final JdbcClient jdbc;
    private final EntryWords words;
    private final History history;

    HistorySearch(JdbcClient jdbc, EntryWords words, History history) {
        this.jdbc = jdbc;
        this.words = words;
        this.history = history;
    }

    public PageOf<HistoryEntry> page(Sought sought, @Nullable String after, int limit) {
        // further pages are older than the first, and an export has many of them
        if (after == null) {
            words.takeUp();
        }
        WordFinder finder = new WordFinder();
        bound(finder, sought, Cursor.parse(after, 3));
        if (sought.things() != null) {
            finder.aboutOneOf(sought.things());
        }
        if (sought.people() != null) {
            finder.about(sought.people(), List.of());
        }
        finder.ofKinds(sought.kinds());
        sought.words().forEach(it -> having(finder, it));
        List<Place> places = finder.newest(jdbc, limit + 1).stream()
                .map(it -> new Place(it.stream(), it.seq()))
                .toList();
        Map<Place, HistoryEntry> entries = history.at(places);
        return PageOf.cut(
                places.stream().map(entries::get).filter(Objects::nonNull).toList(),
                limit,
                it -> Cursor.of(it.at(), it.stream(), it.seq()));
    }

    private static void bound(WordFinder finder, Sought sought, @Nullable Cursor cursor) {
        // whoever names a fingerprint wants its entry, whatever it tells
        finder.within(Stream.concat(
                        Stream.of(without(finder, sought.without())),
                        sought.words().stream().flatMap(it -> at(finder, it.places())))
                .collect(Collectors.joining(" OR ")));
        if (sought.from() != null) {
            finder.within("w.at >= " + finder.value(Timestamp.from(sought.from())));
        }
        if (sought.until() != null) {
            finder.within("w.at < " + finder.value(Timestamp.from(sought.until())));
        }
        if (cursor != null) {
            finder.within("w.at <= %1$s AND (w.at < %1$s OR w.stream > %2$s OR w.stream = %2$s AND w.seq < %3$s)"
                    .formatted(
                            finder.value(Timestamp.from(cursor.instant(0))),
                            finder.value(cursor.part(1)),
                            finder.value(cursor.number(2))));
        }
    }

    /** Readings are written out, so that PostgreSQL takes the index that has none. */
    private static String without(WordFinder finder, Collection<String> events) {
        return (events.contains(READ) ? "w.event <> '" + READ + "' AND " : "") + "w.event <> ALL ("
                + finder.texts(events) + ")";
    }

    /** An entry has a word in its data or its sentence, or is by, about or within something that is called so. */
    private static void having(WordFinder finder, Word word) {
        List<String> otherwise = new ArrayList<>(at(finder, word.places()).toList());
        otherwise.add("w.words LIKE ANY (" + finder.texts(word.patterns()) + ")");
        if (word.exactly() != null) {
            otherwise.add("w.words ~ %s AND w.words ~ %s"
                    .formatted(
                            finder.value(AROUND.matcher(word.exactly()).replaceAll("")), finder.value(word.exactly())));
        }
        finder.about(
                Stream.concat(word.events().stream(), word.things().stream()).toList(), otherwise);
    }

    /** One condition for each, which an index answers. */
    private static Stream<String> at(WordFinder finder, List<Place> places) {
        return places.stream()
                .map(it -> "w.stream = " + finder.value(it.stream()) + " AND w.seq = " + finder.value(it.seq()));
    }

    /**
     * Entries with this fingerprint, or with a file that has it; the newest, if there are many.
     *
     * @param beginning of it, hex: ten characters or more
     */
    public List<Place> withFingerprint(String beginning) {
        return jdbc.sql(
                        """
                        SELECT e.stream, e.seq FROM (SELECT * FROM audit_entry
                          WHERE audit_fingerprints(hash, leaf) @> ARRAY[left(:beginning, 10)] OFFSET 0) e
                        WHERE starts_with(encode(e.hash, 'hex'), :beginning) OR position('":"' || :beginning IN e.leaf) > 0
                        ORDER BY e.at DESC, e.stream, e.seq DESC LIMIT :limit
                        """)
                .param("beginning", beginning)
                .param("limit", PageLimit.MAX)
                .query((row, n) -> new Place(row.getString(1), row.getLong(2)))
                .list();
    }
}
