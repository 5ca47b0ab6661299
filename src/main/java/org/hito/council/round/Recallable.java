package org.hito.council.round;

import org.hito.council.item.Item;

/** A kind of submission that its submitter can recall. Its process must lead back to the team when the council returns it. */
public interface Recallable {

    boolean covers(Item item);

    /** Reopens the team's work. It is called after the round was withdrawn, and before the process moves. */
    void recalled(Item item, String grounds);
}
