package org.hito.initiative.closure;

import java.util.UUID;

/** Reports whether an initiative is being closed. Implemented by the module that runs its operating years. */
public interface PendingClosures {

    /** Whether the council has decided to close the initiative and the closure is still in progress. */
    boolean closureInProgress(UUID initiative);
}
