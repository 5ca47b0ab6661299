package org.hito.dashboard.search;

import java.sql.Timestamp;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.audit.record.Passage;
import org.hito.audit.record.PassageSource;
import org.hito.audit.record.PassageSource.Kind;
import org.hito.audit.record.PassageSource.Ref;
import org.hito.audit.record.PassageSource.Text;
import org.hito.audit.record.ReadRule;
import org.hito.identity.People;
import org.hito.initiative.Exclusion;
import org.hito.initiative.UserAccessScope;
import org.hito.platform.RequestCache;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.problem.ProblemException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Finds passages. The index proposes records, the newest first, and each is read as the current user until the page is full. What
 * the user may not read therefore changes nothing but the time.
 */
@Component
class PassageSearch {

    private static final Logger LOG = LoggerFactory.getLogger(PassageSearch.class);

    /** A page is usually full after these records. Only otherwise are the rest listed. */
    private static final int FIRST_RECORDS = 40;

    /** How many readable records are ranked for near matches. */
    private static final int RANKED_RECORDS = 25;

    /** So many passages of one record count towards a full page, so that a long document does not fill it alone. */
    private static final int SHARE_OF_PAGE = 3;

    /** The subquery keeps the planner from checking access, or reading words, before it has sorted. */
    private static final String CANDIDATES = """
            SELECT source, record, part, initiative, at, (SELECT name FROM initiative_view WHERE id = s.initiative)
            FROM (SELECT source, record, part, initiative, at, place FROM %s e
              WHERE source || '' = ANY (:sources) AND (owner = ANY (:behind)) IS NOT TRUE
                AND coalesce(initiative = CAST(:initiative AS uuid), CAST(:initiative AS uuid) IS NULL)
              ORDER BY score DESC, source = ANY (:submitted), at DESC, record, part, source OFFSET 0) s
            WHERE (%s) AND %s AND %s
            LIMIT :rows
            """;

    private record Candidate(
            PassageSource source,
            Ref ref,
            Instant at,
            @Nullable String initiativeName) {}

    private record Found(Candidate record, Text text, Passage passage, int rank) {}

    /**
     * @param behind the initiatives and bodies whose entries may be out of date, and are left out
     * @param percent how much is indexed; null if that is everything
     */
    record IndexState(List<UUID> behind, @Nullable Integer percent) {}

    private final PassageIndex index;
    private final RecordSearch records;
    private final JdbcClient jdbc;
    private final People people;
    private final CommunityCalendar calendar;
    private final Clock clock;
    private final Duration wait;

    PassageSearch(
            PassageIndex index,
            RecordSearch records,
            JdbcClient jdbc,
            People people,
            CommunityCalendar calendar,
            Clock clock,
            @Value("${hito.search.wait:1s}") Duration wait) {
        this.index = index;
        this.records = records;
        this.jdbc = jdbc;
        this.people = people;
        this.calendar = calendar;
        this.clock = clock;
        this.wait = wait;
    }

    /** Indexes recent changes first. Another person's upload of a moment ago is not counted, because it may be hidden from the user. */
    IndexState prepare() {
        List<PassageIndex.Behind> behind =
                RequestCache.isOn() ? RequestCache.suspended(() -> index.update(wait)) : index.update(wait);
        int missing = behind.size()
                + jdbc.sql("SELECT count(*) FROM " + FileIndexer.WAITING + " AND (uploaded_by = ? OR uploaded_at < ?)")
                        .params(
                                people.current().id(),
                                Timestamp.from(clock.instant().minusSeconds(60)))
                        .query(Integer.class)
                        .single();
        Integer percent = missing == 0
                ? null
                : jdbc.sql("SELECT 100 * count(*) / (count(*) + ?) FROM search_entry WHERE source = 'file'")
                        .param(missing)
                        .query(Integer.class)
                        .single();
        return new IndexState(behind.stream().map(PassageIndex.Behind::owner).toList(), percent);
    }

    /** Passages that have the words as they are come before those that have them inside longer words. */
    List<SearchHit> find(SearchTerms terms, SearchFilter filter, int limit, IndexState state) {
        PassageQuery anywhere = PassageQuery.of(terms, jdbc);
        List<PassageQuery> queries = anywhere.wholeWordsFirst();
        return types(filter)
                .flatMap(type -> find(type, queries, filter, limit, state).stream())
                .map(it -> hit(it.record().source().kind().type(), it, terms))
                .toList();
    }

    /**
     * Passages that have most of the words, the best first.
     *
     * @param exact whether some results have all words. Then a near match needs them all too
     */
    List<SearchHit> near(SearchTerms terms, boolean exact, SearchFilter filter, int limit, IndexState state) {
        NearMatches near = NearMatches.of(terms);
        SearchTerms words = new SearchTerms(near.words());
        int least = exact ? near.words().size() : Math.ceilDiv(near.words().size(), 2);
        UserAccessScope scope = records.scope();
        String entries = "(SELECT e.*, n.* FROM (%s) n JOIN search_entry e ON e.ctid = n.place WHERE n.score >= %d)"
                .formatted(near.places(scope), Math.max(1, exact ? least : least - 1));
        Set<List<Object>> distinct = new HashSet<>();
        List<Found> passages = Stream.of(RANKED_RECORDS * 2, Integer.MAX_VALUE)
                .flatMap(rows ->
                        candidates(entries, "true", scope, index.sources(_ -> true), filter, rows, state).stream())
                .distinct()
                .flatMap(record -> read(record).stream().map(text -> Map.entry(record, text)))
                .limit(RANKED_RECORDS)
                .flatMap(read ->
                        read.getValue().passages().stream().map(it -> new Found(read.getKey(), read.getValue(), it, 0)))
                .toList();
        return near.rank(
                        passages,
                        least,
                        it -> it.passage().label() + " " + it.passage().text(),
                        it -> it.text().title() + " "
                                + Objects.toString(it.record().initiativeName(), ""))
                .filter(it -> !terms.matches(it.passage().text()))
                .filter(it -> distinct.add(
                        List.of(it.text().subject(), Snippets.cut(it.passage().text(), words))))
                .limit(limit)
                .map(it -> hit(NearMatches.TYPE, it, words))
                .toList();
    }

    /** Readable passages that match except for a typo. */
    Stream<String> similarTexts(SearchTypoCorrector corrector, SearchFilter filter, int limit, IndexState state) {
        List<PassageQuery> queries = List.of(PassageQuery.withTypo(corrector, jdbc));
        return types(filter)
                .flatMap(type -> find(type, queries, filter, limit, state).stream())
                .map(it -> it.passage().text());
    }

    static Stream<String> types(SearchFilter filter) {
        return Stream.of(Kind.values()).map(Kind::type).distinct().filter(filter::includes);
    }

    private List<Found> find(
            String type, List<PassageQuery> queries, SearchFilter filter, int limit, IndexState state) {
        List<Found> page = new ArrayList<>();
        Set<List<Object>> distinct = new HashSet<>();
        for (PassageQuery query : queries) {
            List<Found> found = new ArrayList<>();
            int filled = page.size();
            Set<Candidate> tried = new HashSet<>();
            for (int rows : List.of(FIRST_RECORDS, Integer.MAX_VALUE)) {
                if (filled >= limit || query.isEmpty() || rows > FIRST_RECORDS && tried.size() < FIRST_RECORDS) {
                    break;
                }
                for (Candidate candidate : candidates(type, query, filter, rows, state)) {
                    if (filled < limit && tried.add(candidate)) {
                        List<Found> own = matches(candidate, query, distinct, limit);
                        found.addAll(own);
                        filled += Math.min(own.size(), SHARE_OF_PAGE);
                    }
                }
            }
            found.sort(Comparator.comparingInt(Found::rank));
            page.addAll(found);
        }
        return page.stream().limit(limit).toList();
    }

    /** @param distinct the subjects and snippets of the results so far */
    private static List<Found> matches(Candidate candidate, PassageQuery query, Set<List<Object>> distinct, int limit) {
        List<Found> found = new ArrayList<>();
        read(candidate)
                .ifPresent(text -> text.passages().stream()
                        .filter(it -> query.matches(it.text())
                                && distinct.add(List.of(text.subject(), Snippets.cut(it.text(), query.terms()))))
                        .limit(limit)
                        .forEach(it -> found.add(new Found(candidate, text, it, found.size()))));
        return found;
    }

    private static Optional<Text> read(Candidate candidate) {
        try {
            return candidate.source().readable().apply(candidate.ref());
        } catch (ProblemException _) {
            return Optional.empty();
        } catch (RuntimeException failure) {
            LOG.warn(
                    "The search cannot read {} {}: {}",
                    candidate.source().name(),
                    candidate.ref().record(),
                    failure.getClass().getName());
            return Optional.empty();
        }
    }

    private List<Candidate> candidates(
            String type, PassageQuery query, SearchFilter filter, int rows, IndexState state) {
        UserAccessScope scope = records.scope();
        String rest = query.onReading(scope);
        return candidates(
                "(SELECT *, ctid AS place, 0 AS score FROM search_entry WHERE %s)".formatted(query.inOneRecord(scope)),
                rest == null ? "true" : "(SELECT %s FROM search_entry WHERE ctid = s.place)".formatted(rest),
                scope,
                index.sources(it -> it.type().equals(type)),
                filter,
                rows,
                state);
    }

    private List<Candidate> candidates(
            String entries,
            String condition,
            UserAccessScope scope,
            List<PassageSource> sources,
            SearchFilter filter,
            int rows,
            IndexState state) {
        String readable = sources.stream()
                .map(it -> "WHEN '%s' THEN %s"
                        .formatted(it.name(), scope.condition(it.candidates(), ReadRule.AUDITORS, "")))
                .collect(Collectors.joining(" ", "CASE source ", " END"));
        String sql = CANDIDATES.formatted(entries, readable, Exclusion.listed("s.initiative"), condition);
        return scope.applyTo(jdbc.sql(sql))
                .param("sources", names(sources))
                .param("submitted", names(index.sources(Kind.SUBMITTED::equals)))
                .param("behind", state.behind().toArray(UUID[]::new))
                .param("initiative", filter.initiative())
                .param("rows", rows)
                .query((row, _) -> new Candidate(
                        index.source(row.getString(1)),
                        new Ref(row.getObject(2, UUID.class), row.getInt(3), row.getObject(4, UUID.class)),
                        row.getTimestamp(5).toInstant(),
                        row.getString(6)))
                .list();
    }

    private static String[] names(List<PassageSource> sources) {
        return sources.stream().map(PassageSource::name).toArray(String[]::new);
    }

    private SearchHit hit(String type, Found found, SearchTerms terms) {
        Candidate record = found.record();
        return new SearchHit(
                type,
                record.ref().record(),
                found.text().title(),
                found.text().path() + found.passage().place(),
                record.ref().initiative(),
                record.initiativeName(),
                found.passage().label(),
                // A record that still changes has no one date.
                record.source().kind() == Kind.ANSWER ? null : calendar.dayOf(record.at()),
                null,
                Snippets.cut(found.passage().text(), terms));
    }
}
