package org.hito.council.round;

import org.hito.council.item.Item;

/** Lets another module say which strategic decisions the chair cannot reopen, because a second vote would have no effect. */
public interface FinalDecisions {

    boolean isFinal(Item item);
}
