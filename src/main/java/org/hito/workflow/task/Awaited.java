package org.hito.workflow.task;

import java.util.List;
import org.springframework.stereotype.Component;

/** Collects the current user's pending actions from all modules. */
@Component
public class Awaited {

    private final List<AwaitedActs> all;

    Awaited(List<AwaitedActs> all) {
        this.all = all;
    }

    public List<AwaitedAct> mine() {
        return all.stream().flatMap(it -> it.mine().stream()).toList();
    }
}
