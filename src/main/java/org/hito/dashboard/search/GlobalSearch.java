package org.hito.dashboard.search;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.council.item.ItemTitles;
import org.hito.council.round.Round;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeList;
import org.hito.platform.CommunityCalendar;
import org.springframework.stereotype.Component;

/** Searches everything that the current user may read, and groups the results by type. */
@Component
public class GlobalSearch {

    /** These groups come first. The others follow by name. */
    private static final List<String> LEADING =
            List.of("initiative", "project", "organisation", "action", "indicator", "event", "service", "decision");

    public record Group(String type, List<SearchHit> hits) {}

    /** @param found the initiatives, actors and decisions, which are in the groups too */
    public record Results(Finder.Found found, List<Group> groups) {}

    private final Finder finder;
    private final RecordSearch records;
    private final ItemTitles titles;
    private final CommunityCalendar calendar;

    GlobalSearch(Finder finder, RecordSearch records, ItemTitles titles, CommunityCalendar calendar) {
        this.finder = finder;
        this.records = records;
        this.titles = titles;
        this.calendar = calendar;
    }

    /**
     * @param only the type of the results, or empty for all types
     * @param limit the most results in a group
     */
    public Results find(String text, String only, int limit) {
        Finder.Found found = finder.find(text, limit);
        Map<String, List<SearchHit>> byType = Stream.of(
                        found.initiatives().stream().map(GlobalSearch::initiative),
                        found.actors().stream().map(GlobalSearch::actor),
                        found.decisions().stream().map(this::decision),
                        records.find(text, only, limit).stream())
                .flatMap(Function.identity())
                .filter(it -> only.isEmpty() || it.type().equals(only))
                .collect(Collectors.groupingBy(SearchHit::type));
        return new Results(
                found,
                byType.entrySet().stream()
                        .map(it -> new Group(
                                it.getKey(), it.getValue().stream().limit(limit).toList()))
                        .sorted(Comparator.comparingInt(GlobalSearch::position).thenComparing(Group::type))
                        .toList());
    }

    private static int position(Group group) {
        return LEADING.contains(group.type()) ? LEADING.indexOf(group.type()) : LEADING.size();
    }

    private static SearchHit initiative(InitiativeList.Row it) {
        String url = it.whole() ? "/initiatives/" + it.id() : null;
        String status = it.whole() ? String.valueOf(it.status()) : null;
        return new SearchHit("initiative", it.id(), it.name(), url, it.id(), null, it.reference(), null, status);
    }

    private static SearchHit actor(Finder.FoundActor it) {
        Initiative of = it.initiative();
        String url = "/initiatives/" + of.id() + "/actors";
        return new SearchHit("actor", it.id(), it.name(), url, of.id(), of.name(), null, null, null);
    }

    private SearchHit decision(Round it) {
        List<String> chosen = it.chosen();
        return new SearchHit(
                "decision",
                it.id(),
                titles.say(it.item().title()),
                "/rounds/" + it.id(),
                it.item().initiative(),
                null,
                chosen == null ? null : String.join(", ", chosen),
                calendar.dayOf(it.openedAt()),
                chosen == null ? Objects.toString(it.end().outcome(), null) : null);
    }
}
