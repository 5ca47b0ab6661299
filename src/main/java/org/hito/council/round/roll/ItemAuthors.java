package org.hito.council.round.roll;

import java.util.HashSet;
import java.util.Set;
import java.util.UUID;
import org.hito.council.item.Item;
import org.hito.council.round.RequestOfItem;
import org.hito.initiative.Initiatives;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.stereotype.Component;

/**
 * Finds the people who may not vote on a matter before a council because it is their own: its submitter, the directors
 * of its initiative and the authors of its project or request.
 */
@Component
public class ItemAuthors {

    private final Initiatives initiatives;
    private final ObjectProvider<AuthorsOfProject> projects;
    private final ObjectProvider<RequestOfItem> requests;

    ItemAuthors(
            Initiatives initiatives,
            ObjectProvider<AuthorsOfProject> projects,
            ObjectProvider<RequestOfItem> requests) {
        this.initiatives = initiatives;
        this.projects = projects;
        this.requests = requests;
    }

    public Set<UUID> of(Item item) {
        Set<UUID> authors = new HashSet<>(Set.of(item.submitter()));
        UUID initiative = item.initiative();
        if (initiative != null) {
            authors.addAll(initiatives.get(initiative).directors());
        }
        UUID project = item.project();
        if (project != null) {
            projects.forEach(it -> authors.addAll(it.authorsOf(project)));
        }
        authors.addAll(requests.getObject().authors(item));
        return authors;
    }
}
