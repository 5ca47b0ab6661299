package org.hito.council.session;

import java.util.UUID;

/** Gives the minutes package read access to sessions that have begun. */
public interface SessionReader {

    /** Returns the session; throws {@code NotFound} if there is none or it was never opened. */
    Session of(UUID session);
}
