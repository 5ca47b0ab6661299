package org.hito.council.round.matter;

import org.hito.council.item.Item;

/**
 * Lets another module mark a council decision as final. The chair cannot reopen such a decision, because a second vote
 * would have no effect.
 */
public interface FinalDecisions {

    boolean isFinal(Item item);
}
