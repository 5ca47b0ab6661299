package org.hito.dashboard.search;

import io.swagger.v3.oas.annotations.media.Schema;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.council.round.Round;
import org.hito.council.round.RoundList;
import org.hito.initiative.Initiative;
import org.hito.initiative.Initiatives;
import org.hito.initiative.list.InitiativeList;
import org.hito.organisation.register.ParticipantSearch;
import org.hito.platform.sql.Cursor;
import org.hito.platform.text.NameNormaliser;
import org.hito.platform.text.SearchPatterns;
import org.springframework.stereotype.Component;

/** Searches the initiatives, participants and decisions that the current user may see, by name or reference. */
@Component
public class NameSearch {

    @Schema(name = "FoundActor")
    public record FoundParticipant(UUID id, String name, Initiative initiative) {}

    public record Found(List<InitiativeList.Row> initiatives, List<FoundParticipant> actors, List<Round> decisions) {

        static final Found NOTHING = new Found(List.of(), List.of(), List.of());
    }

    private final InitiativeList list;
    private final Initiatives initiatives;
    private final ParticipantSearch participantSearch;
    private final RoundList roundList;

    NameSearch(InitiativeList list, Initiatives initiatives, ParticipantSearch participantSearch, RoundList roundList) {
        this.list = list;
        this.initiatives = initiatives;
        this.participantSearch = participantSearch;
        this.roundList = roundList;
    }

    public Found find(String text, int limit) {
        if (SearchPatterns.patterns(text).length == 0) {
            return Found.NOTHING;
        }
        List<ParticipantSearch.Found> found = inAnyForm(
                participantSearch::find, ParticipantSearch.Found::name, ParticipantSearch.Found::id, text, limit);
        Map<UUID, Initiative> of =
                initiatives
                        .all(found.stream()
                                .map(ParticipantSearch.Found::initiative)
                                .distinct()
                                .toList())
                        .stream()
                        .collect(Collectors.toMap(Initiative::id, Function.identity()));
        return new Found(
                inAnyForm(this::initiatives, InitiativeList.Row::name, InitiativeList.Row::id, text, limit),
                found.stream()
                        .flatMap(it -> Stream.ofNullable(of.get(it.initiative()))
                                .map(initiative -> new FoundParticipant(it.id(), it.name(), initiative)))
                        .toList(),
                inAnyForm(roundList::find, it -> it.item().title(), Round::id, text, limit));
    }

    /**
     * Finds singulars and plurals by their stems. A stem also occurs in unrelated words, so a result is kept only if its name matches or
     * the search for the exact text finds it too.
     */
    private static <T> List<T> inAnyForm(
            BiFunction<String, Integer, List<T>> search,
            Function<T, String> name,
            Function<T, UUID> id,
            String text,
            int limit) {
        SearchTerms terms = SearchTerms.of(text);
        if (terms.words().stream().noneMatch(SearchWord::hasOtherForms)) {
            return search.apply(text, limit);
        }
        List<T> byStem = search.apply(terms.stems(), limit);
        List<T> byName =
                byStem.stream().filter(it -> terms.matches(name.apply(it))).toList();
        if (byName.size() == byStem.size() && byStem.size() < limit) {
            return byName;
        }
        Map<UUID, T> merged = new LinkedHashMap<>();
        Stream.concat(search.apply(text, limit).stream(), byName.stream())
                .forEach(it -> merged.putIfAbsent(id.apply(it), it));
        return merged.values().stream().limit(limit).toList();
    }

    /**
     * Lists names that start with the text first. Otherwise the wanted initiative could be lost among thousands that contain
     * the word.
     */
    private List<InitiativeList.Row> initiatives(String text, int limit) {
        InitiativeList.Filter filter = new InitiativeList.Filter(null, null, text, false, false);
        String begin = NameNormaliser.of(text);
        Predicate<InitiativeList.Row> begins =
                it -> NameNormaliser.of(it.name()).startsWith(begin);
        List<InitiativeList.Row> first = list.page(filter, null, limit).items();
        // the list is sorted by name, so a cursor at the text finds the names that start with it
        String startCursor =
                Cursor.of(text.strip().toLowerCase(Locale.ROOT), new UUID(0, 0)).encoded();
        List<InitiativeList.Row> further = first.size() < limit
                ? List.of()
                : list.page(filter, startCursor, limit).items();
        return Stream.of(
                        first.stream().filter(begins),
                        further.stream().filter(begins),
                        first.stream().filter(begins.negate()))
                .flatMap(Function.identity())
                .distinct()
                .limit(limit)
                .toList();
    }
}
