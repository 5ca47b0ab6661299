package org.hito.dashboard.search;

import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.identity.People;
import org.hito.identity.Role;
import org.hito.initiative.Team;
import org.hito.initiative.document.ReadDocument;
import org.springframework.stereotype.Component;

/**
 * Removes from search results the files that the current user may not open. For users outside the initiative's team, access
 * is decided file by file, which SQL cannot do.
 */
@Component
class FileSearchFilter {

    private static final String TYPE = "file";

    /** Each check takes several statements. */
    private static final int CHECKED = 20;

    private final ReadDocument documents;
    private final Team team;
    private final People people;

    FileSearchFilter(ReadDocument documents, Team team, People people) {
        this.documents = documents;
        this.team = team;
        this.people = people;
    }

    /** Removes the files that the current user may not open, and those that are too many to check. */
    List<SearchHit> filter(List<SearchHit> hits, SearchTerms terms) {
        List<SearchHit> files =
                hits.stream().filter(it -> it.type().equals(TYPE)).toList();
        if (files.isEmpty() || people.current().has(Role.AUDITOR)) {
            return hits;
        }
        Set<UUID> own = team.initiativesOf(
                people.current().id(),
                files.stream().map(SearchHit::initiative).distinct().toList());
        Set<SearchHit> granted = files.stream()
                .filter(it -> terms.isSpecific() && !own.contains(it.initiative()))
                .limit(CHECKED)
                .filter(it -> documents.find(it.id().toString()).isPresent())
                .collect(Collectors.toSet());
        return hits.stream()
                .filter(it -> !it.type().equals(TYPE) || own.contains(it.initiative()) || granted.contains(it))
                .toList();
    }
}
