package org.hito.council.round;

import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.hito.council.item.Item;

/** What the council needs to know about a revision of a strategy that it votes on. Implemented by the module that owns them. */
public interface RevisionOfItem {

    boolean isRevision(Item item);

    /** The matters with which the same revision was submitted before, oldest first. Empty for any other matter. */
    List<UUID> earlierItems(Item item);

    /** The matters of all revisions of an initiative. */
    Set<UUID> itemsIn(UUID initiative);
}
