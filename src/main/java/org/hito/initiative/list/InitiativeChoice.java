package org.hito.initiative.list;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.hito.platform.list.PageFilter;
import org.hito.platform.list.RecordList;
import org.jspecify.annotations.Nullable;
import org.springframework.web.servlet.support.ServletUriComponentsBuilder;
import org.springframework.web.util.UriComponentsBuilder;

/**
 * The options of a drop-down list that filters a page by initiative.
 *
 * @param options all initiatives, by name; if there are too many, only the search results and the selected one
 * @param many whether there are too many for a list, so that the user must search first
 * @param called the search terms for the name or reference, or empty
 * @param chosen the selected initiative
 */
public record InitiativeChoice(
        List<Option> options,
        boolean many,
        String called,
        @Nullable UUID chosen) {

    public record Option(UUID id, String name) {}

    public boolean isEmpty() {
        return options.isEmpty() && !many;
    }

    /** The search results, without the selected initiative. */
    public List<Option> found() {
        return called.isEmpty()
                ? List.of()
                : options.stream().filter(it -> !it.id().equals(chosen)).toList();
    }

    /**
     * If the search found exactly one initiative, returns the requested URL with that initiative in place of the search
     * terms.
     *
     * @param path the page's path
     */
    public Optional<String> urlOfSingleMatch(String path) {
        List<Option> found = found();
        if (found.size() != 1) {
            return Optional.empty();
        }
        String queryString = Objects.requireNonNullElse(
                ServletUriComponentsBuilder.fromCurrentRequest().build().getQuery(), "");
        return Optional.of(UriComponentsBuilder.fromPath(path)
                .query(queryString)
                .replaceQueryParam("called")
                .replaceQueryParam("after")
                .replaceQueryParam("initiative", found.get(0).id())
                .build()
                .toUriString());
    }

    /** Adds the fields that choose an initiative to a list's filters. */
    public void addTo(RecordList<?> list) {
        if (many) {
            list.filter(PageFilter.search("called", "list.initiative.search"));
        }
        list.filter(
                isEmpty()
                        ? PageFilter.hidden("initiative")
                        : PageFilter.select(
                                "initiative",
                                "export.column.initiative",
                                options.stream()
                                        .map(it -> new PageFilter.Option(it.id().toString(), it.name()))
                                        .toList()));
    }
}
