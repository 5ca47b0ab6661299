package org.hito.history.web;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.audit.PeopleNames;

/** An option in a filter's drop-down list. */
record FilterOption(UUID id, String name) {

    /** Returns people as options, sorted by name. */
    static List<FilterOption> of(Map<UUID, PeopleNames.Name> people) {
        return people.entrySet().stream()
                .map(it -> new FilterOption(it.getKey(), it.getValue().displayName()))
                .sorted(Comparator.comparing(FilterOption::name))
                .toList();
    }
}
