package org.hito.council.round;

import java.util.Collection;
import java.util.UUID;
import org.hito.council.item.Item;

/** Finds those who started or corrected a request, who may not vote on it. Implemented by the module that owns requests. */
public interface AuthorsOfRequest {

    Collection<UUID> authorsOf(Item item);
}
