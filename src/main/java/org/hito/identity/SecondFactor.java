package org.hito.identity;

import java.util.UUID;

/** What some people show besides their password before they are in. */
public interface SecondFactor {

    /** @param reachable whether the browser can show it on this connection: only by https, or on the machine itself */
    boolean askedOf(PersonView person, boolean reachable);

    boolean has(UUID person);
}
