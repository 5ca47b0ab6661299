package org.hito.workflow.task;

import java.util.List;
import org.springframework.stereotype.Component;

/** Collects the current user's pending actions from all modules. */
@Component
public class PendingActionCollector {

    private final List<PendingActions> all;

    PendingActionCollector(List<PendingActions> all) {
        this.all = all;
    }

    public List<PendingAction> mine() {
        return all.stream().flatMap(it -> it.mine().stream()).toList();
    }
}
