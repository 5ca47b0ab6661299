package org.hito.workflow.task.pending;

import java.util.List;

/** A source of the current user's pending actions. Modules implement it for work that has no engine task. */
public interface PendingActions {

    List<PendingAction> mine();
}
