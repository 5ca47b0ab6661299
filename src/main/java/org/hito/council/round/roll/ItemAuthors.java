package org.hito.council.round.roll;

import java.util.HashSet;
import java.util.Set;
import java.util.UUID;
import org.hito.council.item.Item;
import org.hito.council.round.MatterHandlers;
import org.hito.initiative.Initiatives;
import org.springframework.stereotype.Component;

/**
 * Finds the people who may not vote on a matter before a council because it is their own: its submitter, the directors
 * of its initiative and the authors of its project or request.
 */
@Component
public class ItemAuthors {

    private final Initiatives initiatives;
    private final MatterHandlers matters;

    ItemAuthors(Initiatives initiatives, MatterHandlers matters) {
        this.initiatives = initiatives;
        this.matters = matters;
    }

    public Set<UUID> of(Item item) {
        Set<UUID> authors = new HashSet<>(Set.of(item.submitter()));
        UUID initiative = item.initiative();
        if (initiative != null) {
            authors.addAll(initiatives.get(initiative).directors());
        }
        authors.addAll(matters.of(item).authors(item));
        return authors;
    }
}
