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
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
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
import org.hito.platform.community.CommunityCalendar;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Finds passages. The index proposes records, the newest first, and each is read as the current user until the page is full. What
 * the user may not read therefore changes nothing but the time.
 */
@Component
class PassageSearch {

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

    private record Match(Candidate record, Text text, Passage passage) {

        Found cut(SearchTerms terms) {
            return new Found(this, Snippets.cut(passage.text(), terms));
        }
    }

    private record Found(Match match, String snippet) {

        /** The same sentence in several versions of one thing is one result. */
        List<Object> identity() {
            return List.of(match.text().subject(), snippet);
        }
    }

    /** @param rank the position among the results of its record */
    private record Ranked(Found found, int rank) {}

    /**
     * The state of one search.
     *
     * @param behind the initiatives and bodies whose entries may be out of date, and are left out
     * @param percent how much is indexed; null if that is everything
     */
    record State(List<UUID> behind, @Nullable Integer percent, PassageReader reader) {}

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
    State prepare() {
        List<PassageIndex.Behind> behind = index.catchUp(wait);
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
        return new State(behind.stream().map(PassageIndex.Behind::owner).toList(), percent, new PassageReader());
    }

    /** Passages that have the words as they are come before those that have them inside longer words. */
    List<SearchHit> find(SearchTerms terms, SearchFilter filter, int limit, State state) {
        PassageQuery anywhere = PassageQuery.of(terms, jdbc);
        List<PassageQuery> queries = anywhere.wholeWordsFirst();
        return types(filter)
                .flatMap(type -> find(type, queries, filter, limit, state).stream())
                .map(it -> hit(it.match().record().source().kind().type(), it))
                .toList();
    }

    /**
     * Passages that have most of the words, the best first.
     *
     * @param exact whether some results have all words. Then a near match needs them all too
     */
    List<SearchHit> near(SearchTerms terms, boolean exact, SearchFilter filter, int limit, State state) {
        NearMatches near = NearMatches.of(terms);
        SearchTerms words = new SearchTerms(near.words());
        int least = exact ? near.words().size() : Math.ceilDiv(near.words().size(), 2);
        UserAccessScope scope = records.scope();
        String entries = "(SELECT e.*, n.* FROM (%s) n JOIN search_entry e ON e.ctid = n.place WHERE n.score >= %d)"
                .formatted(near.places(scope), Math.max(1, exact ? least : least - 1));
        Set<List<Object>> distinct = new HashSet<>();
        List<Match> passages = Stream.of(RANKED_RECORDS * 2, Integer.MAX_VALUE)
                .flatMap(rows ->
                        candidates(entries, "true", scope, index.sources(_ -> true), filter, rows, state).stream())
                .distinct()
                .flatMap(record -> state.reader().read(record.source(), record.ref()).stream()
                        .map(text -> Map.entry(record, text)))
                .limit(RANKED_RECORDS)
                .flatMap(read ->
                        read.getValue().passages().stream().map(it -> new Match(read.getKey(), read.getValue(), it)))
                .toList();
        return near.rank(
                        passages,
                        least,
                        it -> it.passage().label() + " " + it.passage().text(),
                        it -> it.text().title() + " "
                                + Objects.toString(it.record().initiativeName(), ""))
                .filter(it -> !terms.matches(it.passage().text()))
                .map(it -> it.cut(words))
                .filter(it -> distinct.add(it.identity()))
                .limit(limit)
                .map(it -> hit(NearMatches.TYPE, it))
                .toList();
    }

    /** Readable passages that match except for a typo. */
    Stream<String> similarTexts(SearchTypoCorrector corrector, SearchFilter filter, int limit, State state) {
        List<PassageQuery> queries = List.of(PassageQuery.withTypo(corrector, jdbc));
        return types(filter)
                .flatMap(type -> find(type, queries, filter, limit, state).stream())
                .map(it -> it.match().passage().text());
    }

    static Stream<String> types(SearchFilter filter) {
        return Stream.of(Kind.values()).map(Kind::type).distinct().filter(filter::includes);
    }

    private List<Found> find(String type, List<PassageQuery> queries, SearchFilter filter, int limit, State state) {
        List<Found> page = new ArrayList<>();
        Set<List<Object>> distinct = new HashSet<>();
        for (PassageQuery query : queries) {
            List<Ranked> found = new ArrayList<>();
            int filled = page.size();
            Set<Candidate> tried = new HashSet<>();
            for (int rows : List.of(FIRST_RECORDS, Integer.MAX_VALUE)) {
                if (filled >= limit || query.isEmpty() || rows > FIRST_RECORDS && tried.size() < FIRST_RECORDS) {
                    break;
                }
                for (Candidate candidate : candidates(type, query, filter, rows, state)) {
                    if (filled < limit && tried.add(candidate)) {
                        List<Found> own = matches(candidate, query, state)
                                .filter(it -> distinct.add(it.identity()))
                                .limit(limit)
                                .toList();
                        IntStream.range(0, own.size()).forEach(it -> found.add(new Ranked(own.get(it), it)));
                        filled += Math.min(own.size(), SHARE_OF_PAGE);
                    }
                }
            }
            found.stream().sorted(Comparator.comparingInt(Ranked::rank)).forEach(it -> page.add(it.found()));
        }
        return page.stream().limit(limit).toList();
    }

    private static Stream<Found> matches(Candidate candidate, PassageQuery query, State state) {
        return state.reader().read(candidate.source(), candidate.ref()).stream()
                .flatMap(text -> text.passages().stream()
                        .filter(it -> query.matches(it.text()))
                        .map(it -> new Match(candidate, text, it).cut(query.terms())));
    }

    private List<Candidate> candidates(String type, PassageQuery query, SearchFilter filter, int rows, State state) {
        UserAccessScope scope = records.scope();
        String rest = query.onReading(scope);
        List<PassageSource> sources = index.sources(it -> it.type().equals(type));
        return candidates(
                "(SELECT *, ctid AS place, 0 AS score FROM search_entry WHERE %s)"
                        .formatted(query.inOneRecord(scope, sources)),
                rest == null ? "true" : "(SELECT %s FROM search_entry WHERE ctid = s.place)".formatted(rest),
                scope,
                sources,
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
            State state) {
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

    private SearchHit hit(String type, Found found) {
        Match match = found.match();
        Candidate record = match.record();
        return new SearchHit(
                type,
                record.ref().record(),
                match.text().title(),
                match.text().path() + match.passage().place(),
                record.ref().initiative(),
                record.initiativeName(),
                match.passage().label(),
                // A record that still changes has no one date.
                record.source().kind() == Kind.ANSWER ? null : calendar.dayOf(record.at()),
                null,
                found.snippet());
    }
}
