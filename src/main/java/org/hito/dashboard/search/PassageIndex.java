package org.hito.dashboard.search;

import java.sql.Timestamp;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.audit.record.Passage;
import org.hito.audit.record.PassageSource;
import org.hito.audit.record.PassageSource.Kind;
import org.hito.audit.record.PassageSource.Ref;
import org.hito.identity.erasure.DataErased;
import org.hito.platform.RequestCache;
import org.hito.platform.problem.Busy;
import org.hito.platform.sql.Savepoints;
import org.hito.platform.text.SearchPatterns;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.event.EventListener;
import org.springframework.context.i18n.LocaleContext;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.dao.TransientDataAccessException;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.util.StringUtils;
import org.springframework.util.function.SingletonSupplier;

/**
 * Stores the words of every {@link PassageSource}'s records. It follows the audit streams of initiatives and bodies, so that saving
 * a record costs nothing extra. Its tables are derived data: emptied, they fill again.
 */
@Component
public class PassageIndex {

    /** A word has at most 256 positions in PostgreSQL, so passages beyond that share theirs. */
    private static final int POSITIONS = 255;

    private static final int LONGEST_WORD = 100;
    private static final Logger LOG = LoggerFactory.getLogger(PassageIndex.class);

    private static final String BEHIND = """
            SELECT s.name, s.seq FROM audit_stream s LEFT JOIN search_progress p ON p.stream = s.name
            WHERE s.name ~ '^(initiative|body):' AND s.seq IS DISTINCT FROM p.seq ORDER BY p.seq IS NULL, s.name
            """;

    /** A record that no longer exists has no version. It comes first, because it must not be found. */
    private static final String CHANGED = """
            SELECT source, record, part, n.initiative, n.at, n.version
            FROM (%s) n FULL JOIN (SELECT source, record, part, version FROM search_entry WHERE owner = :owner AND source = ANY (:sources)) e
              USING (source, record, part)
            WHERE n.version IS DISTINCT FROM e.version ORDER BY n.version IS NOT NULL
            """;

    private static final String WRITE = """
            WITH entry AS (
              INSERT INTO search_entry VALUES (:source, :record, :part, :owner, :initiative, :at, :version, CAST(:words AS tsvector)) RETURNING words)
            INSERT INTO search_word SELECT word FROM entry, unnest(tsvector_to_array(words)) word WHERE word NOT LIKE '#%' ON CONFLICT DO NOTHING
            """;

    /** An erased name must not stay among the words. */
    private static final String FORGET_WORDS = """
            DELETE FROM search_word WHERE word = ANY (ARRAY(SELECT gone FROM unnest(?) gone WHERE NOT EXISTS (
              SELECT 1 FROM search_entry WHERE words @@ CAST(quote_literal(gone) AS tsquery) OFFSET 0)))
            """;

    /** An audit stream with changes that are not in the index. */
    record Behind(String name, long seq) {

        UUID owner() {
            return UUID.fromString(name.substring(name.indexOf(':') + 1));
        }
    }

    private record Change(
            PassageSource source,
            Ref ref,
            @Nullable Timestamp at,
            @Nullable String version) {}

    private final SingletonSupplier<Map<String, PassageSource>> sources;
    private final JdbcClient jdbc;
    private final TransactionTemplate transaction;
    private final Savepoints savepoints;

    PassageIndex(
            ObjectProvider<PassageSource.Declaration> declarations,
            JdbcClient jdbc,
            TransactionTemplate transaction,
            Savepoints savepoints) {
        this.sources = SingletonSupplier.of(() -> new TreeMap<>(declarations.stream()
                .flatMap(it -> it.passageSources().stream())
                .collect(Collectors.toMap(PassageSource::name, Function.identity()))));
        this.jdbc = jdbc;
        this.transaction = transaction;
        this.savepoints = savepoints;
    }

    List<PassageSource> sources(Predicate<Kind> wanted) {
        return sources.obtain().values().stream()
                .filter(it -> wanted.test(it.kind()))
                .toList();
    }

    PassageSource source(String name) {
        return Objects.requireNonNull(sources.obtain().get(name), name);
    }

    /** Indexes all changes. Each record has its own transaction, so that a search never waits long for its turn. */
    @Scheduled(initialDelayString = "5s", fixedDelayString = "30s")
    public void update() {
        for (Behind stream : behind()) {
            if (isRunning() && update(stream.owner(), _ -> true)) {
                markIndexed(stream);
            }
        }
    }

    /** Indexes the changes of one initiative or body, and returns whether it finished. */
    boolean update(UUID owner, Predicate<Kind> kinds) {
        return update(owner, kinds, PassageIndex::isRunning, this::inTurn);
    }

    /**
     * Indexes changes for a search, all in one turn. The time includes the wait for that turn. Returns the streams that are
     * still behind.
     */
    List<Behind> catchUp(Duration atMost) {
        long deadline = System.nanoTime() + atMost.toNanos();
        BooleanSupplier inTime = () -> System.nanoTime() < deadline && isRunning();
        List<Behind> streams = behind();
        if (streams.isEmpty()) {
            return streams;
        }
        List<Behind> finished = new ArrayList<>();
        try {
            inTurn(() -> finished.addAll(RequestCache.separately(() -> streams.stream()
                    .filter(it -> inTime.getAsBoolean() && update(it.owner(), _ -> true, inTime, savepoints::execute))
                    .toList())));
        } catch (TransientDataAccessException | Busy _) {
            return streams;
        }
        // After the commit, because an erasure locks the same rows in another order.
        finished.forEach(this::markIndexed);
        return streams.stream().filter(it -> !finished.contains(it)).toList();
    }

    static boolean isRunning() {
        return !Thread.currentThread().isInterrupted();
    }

    /** Those that were indexed before come first. */
    private List<Behind> behind() {
        return jdbc.sql(BEHIND).query(Behind.class).list();
    }

    private void markIndexed(Behind stream) {
        jdbc.sql("INSERT INTO search_progress VALUES (?, ?) ON CONFLICT (stream) DO UPDATE SET seq = excluded.seq")
                .params(stream.name(), stream.seq())
                .update();
    }

    /** Writers take turns, and read the record in their turn, so that the last one stores its newest text. */
    private void inTurn(Runnable work) {
        transaction.executeWithoutResult(_ -> {
            jdbc.sql("SELECT pg_advisory_xact_lock(hashtext('search.index'))")
                    .query()
                    .singleRow();
            work.run();
        });
    }

    /** @param atomically runs the write of one record, so that its failure undoes nothing else */
    private boolean update(UUID owner, Predicate<Kind> kinds, BooleanSupplier inTime, Consumer<Runnable> atomically) {
        List<PassageSource> chosen = sources(kinds);
        String records = chosen.stream()
                .map(it -> "SELECT '%s' AS source, record, part, initiative, at, CAST(version AS text) FROM (%s) r"
                        .formatted(it.name(), it.records()))
                .collect(Collectors.joining(" UNION ALL "));
        List<Change> changes = jdbc.sql(CHANGED.formatted(records))
                .param("owner", owner)
                .param("sources", chosen.stream().map(PassageSource::name).toArray(String[]::new))
                .query((row, _) -> new Change(
                        source(row.getString(1)),
                        new Ref(row.getObject(2, UUID.class), row.getInt(3), row.getObject(4, UUID.class)),
                        row.getTimestamp(5),
                        row.getString(6)))
                .list();
        for (Change change : changes) {
            if (!inTime.getAsBoolean()) {
                return false;
            }
            try {
                atomically.accept(() -> write(owner, change, change.source().passages()));
            } catch (TransientDataAccessException | Busy _) {
                return false;
            } catch (RuntimeException failure) {
                LOG.warn(
                        "The search cannot index {} {}: {}",
                        change.source().name(),
                        change.ref().record(),
                        failure.getClass().getName());
                atomically.accept(() -> write(owner, change, _ -> Stream.empty()));
            }
        }
        return true;
    }

    private void write(UUID owner, Change change, Function<Ref, Stream<Passage>> passages) {
        Ref ref = change.ref();
        List<String> before = jdbc.sql("""
                WITH old AS (DELETE FROM search_entry WHERE source = ? AND record = ? AND part = ? RETURNING words)
                SELECT unnest(tsvector_to_array(words)) FROM old
                """)
                .params(change.source().name(), ref.record(), ref.part())
                .query(String.class)
                .list();
        Map<String, Set<Integer>> words = change.version() == null
                ? Map.of()
                : words(change.source(), inSpanish(() -> passages.apply(ref).toList()));
        if (change.version() != null) {
            jdbc.sql(WRITE)
                    .param("source", change.source().name())
                    .param("record", ref.record())
                    .param("part", ref.part())
                    .param("owner", owner)
                    .param("initiative", ref.initiative())
                    .param("at", change.at())
                    .param("version", change.version())
                    .param(
                            "words",
                            words.entrySet().stream()
                                    .map(it -> "'" + it.getKey() + "':"
                                            + StringUtils.collectionToCommaDelimitedString(it.getValue()))
                                    .collect(Collectors.joining(" ")))
                    .update();
        }
        String[] gone = before.stream().filter(it -> !words.containsKey(it)).toArray(String[]::new);
        if (gone.length > 0) {
            jdbc.sql(FORGET_WORDS).param(gone).update();
        }
    }

    /** The labels in the index must not depend on whose search wrote it. */
    private static List<Passage> inSpanish(Supplier<List<Passage>> passages) {
        LocaleContext before = LocaleContextHolder.getLocaleContext();
        LocaleContextHolder.setLocale(Locale.of("es"));
        try {
            return passages.get();
        } finally {
            LocaleContextHolder.setLocaleContext(before);
        }
    }

    private static Map<String, Set<Integer>> words(PassageSource source, List<Passage> passages) {
        Map<String, Set<Integer>> words = new HashMap<>();
        for (int i = 0; i < passages.size(); i++) {
            int position = i % POSITIONS + 1;
            Stream.concat(
                            SearchWord.runs(
                                    SearchPatterns.plainFullText(passages.get(i).text())),
                            SearchWord.runs(SearchPatterns.plainFullText(
                                            passages.get(i).label()))
                                    .map(NearMatches.LABEL::concat))
                    .filter(it -> it.length() <= LONGEST_WORD)
                    .forEach(it ->
                            words.computeIfAbsent(it, _ -> new HashSet<>()).add(position));
        }
        if (!words.isEmpty()) {
            words.put(marker(source), Set.of(1));
        }
        return words;
    }

    /** A word that all entries of a source have and no text has, so that a search reads only the entries of its sources. */
    static String marker(PassageSource source) {
        return "##" + source.name();
    }

    /** An erasure writes to no initiative's stream, so all of them are compared with the index again. */
    @EventListener(DataErased.class)
    void compareAll() {
        jdbc.sql("UPDATE search_progress SET seq = -1").update();
    }
}
