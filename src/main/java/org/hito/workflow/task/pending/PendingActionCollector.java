package org.hito.workflow.task.pending;

import java.util.List;
import org.springframework.stereotype.Component;

/** Collects the current user's pending actions from all modules. */
@Component
public class PendingActionCollector {

    private final List<PendingActions> pendingActions;

    PendingActionCollector(List<PendingActions> pendingActions) {
        this.pendingActions = pendingActions;
    }

    public List<PendingAction> mine() {
        return pendingActions.stream().flatMap(it -> it.mine().stream()).toList();
    }
}
