package org.hito.admin.retention;

import java.util.List;
import java.util.Map;
import org.hito.identity.People;
import org.hito.identity.Role;
import org.hito.workflow.task.pending.PendingAction;
import org.hito.workflow.task.pending.PendingActions;
import org.springframework.stereotype.Component;

/** Alerts administrators on their start page to data whose retention period has ended. */
@Component
class RetentionPendingActions implements PendingActions {

    private final RetentionOverview overview;
    private final People people;

    RetentionPendingActions(RetentionOverview overview, People people) {
        this.overview = overview;
        this.people = people;
    }

    @Override
    public List<PendingAction> mine() {
        int due = people.current().has(Role.ADMINISTRATOR) ? overview.due().size() : 0;
        return due == 0
                ? List.of()
                : List.of(new PendingAction("keeping.due.awaited", Map.of("count", String.valueOf(due)), "/retention"));
    }
}
