package org.hito.admin;

import java.util.List;
import java.util.Map;
import org.hito.identity.People;
import org.hito.identity.Role;
import org.hito.identity.provider.Newcomers;
import org.hito.workflow.task.pending.PendingAction;
import org.hito.workflow.task.pending.PendingActions;
import org.springframework.stereotype.Component;

/** Alerts administrators on their start page to people who signed in through an external provider and are waiting for access. */
@Component
class NewcomersPendingActions implements PendingActions {

    private final Newcomers newcomers;
    private final People people;

    NewcomersPendingActions(Newcomers newcomers, People people) {
        this.newcomers = newcomers;
        this.people = people;
    }

    @Override
    public List<PendingAction> mine() {
        int waiting = people.current().has(Role.ADMINISTRATOR) ? newcomers.all().size() : 0;
        return waiting == 0
                ? List.of()
                : List.of(new PendingAction(
                        "upkeep.newcomers.awaited", Map.of("count", String.valueOf(waiting)), "/newcomers"));
    }
}
