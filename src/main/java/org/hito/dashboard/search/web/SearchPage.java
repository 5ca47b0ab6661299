package org.hito.dashboard.search.web;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.Schema;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.hito.council.round.RoundStatus;
import org.hito.council.rule.Outcome;
import org.hito.dashboard.search.GlobalSearch;
import org.hito.dashboard.search.NameSearch;
import org.hito.dashboard.search.SearchFilter;
import org.hito.dashboard.search.Snippets;
import org.hito.initiative.list.InitiativeList;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseBody;

/** The page and the REST endpoint for searching everything that the current user may read. */
@Controller
class SearchPage {

    @Schema(name = "FoundInitiative")
    record InitiativeJson(UUID id, String reference, String name) {}

    @Schema(name = "FoundActor")
    record ParticipantJson(String name, InitiativeJson initiative) {}

    /** @param chosen the names of an election's winning options, or null */
    record DecisionJson(
            UUID round,
            String title,
            RoundStatus status,
            @Nullable Outcome outcome,
            @Nullable List<String> chosen) {}

    /** @param snippet only for a passage: its sentence with the search words, as plain text */
    @Schema(name = "SearchResult")
    record ResultJson(
            String type,
            UUID id,
            String title,
            @Nullable UUID initiative,
            String url,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            String snippet) {}

    @Schema(name = "FoundPage")
    record PageJson(String title, @Nullable UUID initiative, String url) {}

    /**
     * @param corrected the search that produced the results and pages, if nothing matched the typed one
     * @param indexed present only while stored texts are being indexed: the percentage that is done
     */
    record FoundJson(
            List<InitiativeJson> initiatives,
            List<ParticipantJson> actors,
            List<DecisionJson> decisions,
            List<ResultJson> results,
            List<PageJson> pages,
            @Nullable String corrected,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            Integer indexed) {}

    private static final int PER_TYPE = 20;
    private static final int SHOWN_PER_TYPE = 5;
    private static final int SHOWN_OF_ONE_TYPE = 100;

    private final GlobalSearch search;

    private final InitiativeList initiatives;

    SearchPage(GlobalSearch search, InitiativeList initiatives) {
        this.initiatives = initiatives;
        this.search = search;
    }

    @GetMapping("/search")
    String search(
            @RequestParam(defaultValue = "") String q,
            @RequestParam(defaultValue = "") String type,
            @RequestParam(required = false) @Nullable UUID initiative,
            Model model) {
        int limit = (type.isEmpty() ? SHOWN_PER_TYPE : SHOWN_OF_ONE_TYPE) + 1;
        model.addAttribute("q", q.strip());
        model.addAttribute("type", type);
        model.addAttribute("most", type.isEmpty() ? SHOWN_PER_TYPE : SHOWN_OF_ONE_TYPE);
        GlobalSearch.Results results = search.find(q, new SearchFilter(type, initiative), limit);
        model.addAttribute("groups", results.groups());
        model.addAttribute("initiative", initiative);
        model.addAttribute(
                "initiatives",
                initiatives.names(Stream.concat(
                                Stream.ofNullable(initiative),
                                results.groups().stream()
                                        .flatMap(it -> it.hits().stream())
                                        .flatMap(it -> Stream.ofNullable(it.initiative())))
                        .toList()));

        model.addAttribute("snippets", new Snippets(Objects.requireNonNullElse(results.corrected(), q)));
        model.addAttribute("indexed", results.indexed());
        model.addAttribute("corrected", results.corrected());
        return "dashboard/search";
    }

    @GetMapping("/api/search")
    @ResponseBody
    @Operation(summary = "Search all records that you may read")
    FoundJson find(
            @RequestParam(defaultValue = "") String q,
            @RequestParam(defaultValue = "") String type,
            @RequestParam(required = false) @Nullable UUID initiative) {
        GlobalSearch.Results results = search.find(q, new SearchFilter(type, initiative), PER_TYPE);
        NameSearch.Found found = results.found();
        return new FoundJson(
                found.initiatives().stream()
                        .map(it -> new InitiativeJson(it.id(), it.reference(), it.name()))
                        .toList(),
                found.actors().stream()
                        .map(it -> new ParticipantJson(
                                it.name(),
                                new InitiativeJson(
                                        it.initiative().id(),
                                        it.initiative().reference(),
                                        it.initiative().name())))
                        .toList(),
                found.decisions().stream()
                        .map(it -> new DecisionJson(
                                it.id(),
                                it.item().title(),
                                it.end().status(),
                                it.end().outcome(),
                                it.chosen()))
                        .toList(),
                links(results, group -> !group.isPages()).toList(),
                links(results, GlobalSearch.Group::isPages)
                        .map(it -> new PageJson(it.title(), it.initiative(), it.url()))
                        .toList(),
                results.corrected(),
                results.indexed());
    }

    private static Stream<ResultJson> links(GlobalSearch.Results results, Predicate<GlobalSearch.Group> wanted) {
        return results.groups().stream()
                .filter(wanted)
                .flatMap(group -> group.hits().stream())
                .flatMap(it -> Stream.ofNullable(it.url())
                        .map(url ->
                                new ResultJson(it.type(), it.id(), it.title(), it.initiative(), url, it.snippet())));
    }
}
