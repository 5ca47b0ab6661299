package org.hito.council.session;

import java.util.List;
import java.util.UUID;

/** Supplies the page of a session with links to its minutes. Implemented by the minutes package. */
public interface MinutesOfSession {

    /** Returns an empty list if there are none yet, or the current user may not read them. */
    List<MinutesReference> of(UUID session);

    /** @param number consecutive in the body */
    record MinutesReference(UUID id, int number) {}
}
