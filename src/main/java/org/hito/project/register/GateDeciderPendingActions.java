package org.hito.project.register;

import java.util.List;
import java.util.Map;
import org.hito.identity.People;
import org.hito.identity.Role;
import org.hito.workflow.task.pending.PendingAction;
import org.hito.workflow.task.pending.PendingActions;
import org.springframework.stereotype.Component;

/**
 * Warns administrators on their start page if the person configured to decide project gates in place of the director cannot
 * do so.
 */
@Component
class GateDeciderPendingActions implements PendingActions {

    private final SeparationOfDuties separationOfDuties;
    private final People people;

    GateDeciderPendingActions(SeparationOfDuties separationOfDuties, People people) {
        this.separationOfDuties = separationOfDuties;
        this.people = people;
    }

    @Override
    public List<PendingAction> mine() {
        return people.current().has(Role.ADMINISTRATOR)
                ? separationOfDuties.deciderProblem().stream()
                        .map(it -> new PendingAction(
                                "project.gate-decider." + it,
                                Map.of("person", separationOfDuties.name()),
                                "/community"))
                        .toList()
                : List.of();
    }
}
