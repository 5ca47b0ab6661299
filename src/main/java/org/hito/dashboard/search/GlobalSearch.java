package org.hito.dashboard.search;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.council.item.ItemTitles;
import org.hito.council.round.Round;
import org.hito.initiative.Initiative;
import org.hito.initiative.list.InitiativeList;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.text.NameNormaliser;
import org.hito.platform.text.SearchPatterns;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Searches everything that the current user may read, and groups the results by type. */
@Component
public class GlobalSearch {

    /** These groups come first. The others follow by name, and then the help. */
    private static final List<String> LEADING = List.of(
            PageSearch.TYPE,
            "initiative",
            "project",
            "organisation",
            "contact",
            "team-member",
            "council-member",
            TaskSearch.TYPE,
            "action",
            "indicator",
            "event",
            "service",
            "decision");

    private static final Set<String> FINDER_TYPES = Set.of("initiative", "actor", "decision");

    /** How many texts of each field are examined to correct a typo. */
    private static final int SAMPLES = 20;

    /** The same for passages, which take longer to read. */
    private static final int SAMPLE_PASSAGES = 3;

    private static final int FEW_PASSAGES = 5;
    private static final int NEAR_NAMES = 2;

    /** {@link NameSearch} cannot be narrowed to an initiative, so its results are filtered afterwards. */
    private static final int NAMES_TO_FILTER = 1_000;

    public record Group(String type, List<SearchHit> hits) {

        public boolean isPages() {
            return type.equals(PageSearch.TYPE) || type.equals(HelpSearch.TYPE);
        }
    }

    /**
     * @param found the initiatives, participants and decisions that match without a correction; they are in the groups too
     * @param corrected the search that produced the groups, if nothing matched the typed one
     * @param indexed the percentage of stored texts that the search has read, or null if that is all of them
     */
    public record Results(
            NameSearch.Found found,
            List<Group> groups,
            @Nullable String corrected,
            @Nullable Integer indexed) {}

    private final NameSearch nameSearch;
    private final RecordSearch records;
    private final PassageSearch passages;
    private final TaskSearch tasks;
    private final PageSearch pages;
    private final HelpSearch help;
    private final ItemTitles titles;
    private final CommunityCalendar calendar;

    GlobalSearch(
            NameSearch nameSearch,
            RecordSearch records,
            PassageSearch passages,
            TaskSearch tasks,
            PageSearch pages,
            HelpSearch help,
            ItemTitles titles,
            CommunityCalendar calendar) {
        this.nameSearch = nameSearch;
        this.records = records;
        this.passages = passages;
        this.tasks = tasks;
        this.pages = pages;
        this.help = help;
        this.titles = titles;
        this.calendar = calendar;
    }

    /**
     * Names and titles come before passages.
     *
     * @param limit the most results in a group
     */
    public Results find(String text, SearchFilter only, int limit) {
        PassageSearch.State state = passages.prepare();
        Results exact = inAnyLegalForm(text, only, limit);
        List<Group> groups = withPassages(exact, text, only, limit, state);
        String corrected = groups.isEmpty()
                ? correct(new SearchTypoCorrector(SearchTerms.of(text)), only, state)
                        .orElse(null)
                : null;
        if (corrected != null) {
            groups = withPassages(asTyped(corrected, only, limit), corrected, only, limit, state);
        }
        corrected = groups.isEmpty() ? null : corrected;
        return new Results(
                exact.found(),
                withNearMatches(groups, Objects.requireNonNullElse(corrected, text), only, limit, state),
                corrected,
                state.percent());
    }

    /** Adds near matches to a search of several words that has few passages. */
    private List<Group> withNearMatches(
            List<Group> groups, String text, SearchFilter only, int limit, PassageSearch.State state) {
        SearchTerms terms = SearchTerms.of(text);
        NearMatches near = NearMatches.of(terms);
        List<SearchHit> exact = groups.stream()
                .filter(it -> !it.type().equals(HelpSearch.TYPE))
                .flatMap(it -> it.hits().stream())
                .toList();
        if (terms.words().size() < 2
                || near.words().isEmpty()
                || !only.includes(NearMatches.TYPE)
                || exact.stream().filter(it -> it.snippet() != null).count() >= FEW_PASSAGES) {
            return groups;
        }
        SearchFilter anyType = new SearchFilter("", only.initiative());
        Stream<SearchHit> names = exact.stream().allMatch(it -> it.snippet() != null)
                ? Stream.concat(Stream.of(new SearchTerms(near.words()).text()), near.shorterSearches())
                        .flatMap(it -> namesAndTitles(names(it, anyType, NEAR_NAMES), it, anyType, NEAR_NAMES))
                        .distinct()
                        .limit(NEAR_NAMES)
                        .map(it -> it.as(NearMatches.TYPE))
                : Stream.empty();
        List<SearchHit> hits = Stream.concat(names, passages.near(terms, !exact.isEmpty(), only, limit, state).stream())
                .limit(limit)
                .toList();
        return hits.isEmpty()
                ? groups
                : Stream.concat(groups.stream(), Stream.of(new Group(NearMatches.TYPE, hits)))
                        .toList();
    }

    private List<Group> withPassages(
            Results names, String text, SearchFilter only, int limit, PassageSearch.State state) {
        List<Group> groups = new ArrayList<>(names.groups());
        passages.find(SearchTerms.of(text), only, limit, state).stream()
                .collect(Collectors.groupingBy(SearchHit::type, LinkedHashMap::new, Collectors.toList()))
                .forEach((type, hits) -> groups.add(new Group(type, hits)));
        return groups;
    }

    /** "Andina SAS" also finds "Andina S.A.S.", unless an organisation is written as it was typed. */
    private Results inAnyLegalForm(String text, SearchFilter only, int limit) {
        Results exact = asTyped(text, only, limit);
        String name = NameNormaliser.typedWithoutLegalForm(text);
        boolean found = exact.groups().stream().anyMatch(it -> it.type().equals("organisation"));
        return found || name.equals(SearchPatterns.plain(text)) ? exact : asTyped(name, only, limit);
    }

    /** The correction comes only from texts that the user may read, so it reveals nothing about other records. */
    private Optional<String> correct(
            SearchTypoCorrector searchTypoCorrector, SearchFilter only, PassageSearch.State state) {
        if (!searchTypoCorrector.isCorrectable()) {
            return Optional.empty();
        }
        return searchTypoCorrector
                .correct(Stream.of(
                                records.similarTexts(searchTypoCorrector, only, SAMPLES),
                                tasks.names(),
                                pages.labels(),
                                help.titles())
                        .flatMap(Function.identity()))
                .or(() -> searchTypoCorrector.correct(searchTypoCorrector.halves().stream()
                        .flatMap(half -> hits(nameSearch.find(half, SAMPLES)))
                        .map(SearchHit::title)))
                .or(() -> searchTypoCorrector.correct(
                        passages.similarTexts(searchTypoCorrector, only, SAMPLE_PASSAGES, state)));
    }

    private Results asTyped(String text, SearchFilter only, int limit) {
        SearchTerms terms = SearchTerms.of(text);
        NameSearch.Found found = names(text, only, limit);
        Map<String, List<SearchHit>> byType = Stream.concat(
                        namesAndTitles(found, text, only, limit),
                        Stream.of(tasks.find(terms), pages.find(terms), help.find(terms, limit))
                                .flatMap(Function.identity())
                                .filter(only::includes))
                .collect(Collectors.groupingBy(SearchHit::type));
        return new Results(
                found,
                byType.entrySet().stream()
                        .map(it -> new Group(
                                it.getKey(), it.getValue().stream().limit(limit).toList()))
                        .sorted(Comparator.comparingInt(GlobalSearch::position).thenComparing(Group::type))
                        .toList(),
                null,
                null);
    }

    private NameSearch.Found names(String text, SearchFilter only, int limit) {
        return FINDER_TYPES.stream().anyMatch(only::includes)
                ? nameSearch.find(text, only.initiative() == null ? limit : NAMES_TO_FILTER)
                : NameSearch.Found.NOTHING;
    }

    private Stream<SearchHit> namesAndTitles(NameSearch.Found names, String text, SearchFilter only, int limit) {
        return Stream.concat(hits(names), records.find(text, only, limit).stream())
                .filter(only::includes);
    }

    private Stream<SearchHit> hits(NameSearch.Found found) {
        return Stream.of(
                        found.initiatives().stream().map(GlobalSearch::initiative),
                        found.actors().stream().map(GlobalSearch::actor),
                        found.decisions().stream().map(this::decision))
                .flatMap(Function.identity());
    }

    private static int position(Group group) {
        if (group.type().equals(HelpSearch.TYPE)) {
            return Integer.MAX_VALUE;
        }
        return LEADING.contains(group.type()) ? LEADING.indexOf(group.type()) : LEADING.size();
    }

    private static SearchHit initiative(InitiativeList.Row it) {
        String url = it.whole() ? "/initiatives/" + it.id() : null;
        String status = it.whole() ? String.valueOf(it.status()) : null;
        return SearchHit.named("initiative", it.id(), it.name(), url, it.id(), null, it.reference(), null, status);
    }

    private static SearchHit actor(NameSearch.FoundParticipant it) {
        Initiative of = it.initiative();
        String url = "/initiatives/" + of.id() + "/actors";
        return SearchHit.named("actor", it.id(), it.name(), url, of.id(), of.name(), null, null, null);
    }

    private SearchHit decision(Round it) {
        List<String> chosen = it.chosen();
        return SearchHit.named(
                "decision",
                it.id(),
                titles.say(it.item().title()),
                "/rounds/" + it.id(),
                it.item().initiative(),
                null,
                chosen == null ? null : String.join(", ", chosen),
                calendar.dayOf(Objects.requireNonNullElse(it.end().at(), it.openedAt())),
                chosen == null ? Objects.toString(it.end().outcome(), null) : null);
    }
}
