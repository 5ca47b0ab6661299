package org.hito.project.register;

import java.util.List;
import java.util.Map;
import org.hito.identity.People;
import org.hito.identity.Role;
import org.hito.workflow.task.PendingAction;
import org.hito.workflow.task.PendingActions;
import org.springframework.stereotype.Component;

/**
 * Warns administrators on their start page if the person configured to decide project gates in place of the director cannot
 * do so.
 */
@Component
class GateDeciderPendingActions implements PendingActions {

    private final SeparationOfDuties byTwo;
    private final People people;

    GateDeciderPendingActions(SeparationOfDuties byTwo, People people) {
        this.byTwo = byTwo;
        this.people = people;
    }

    @Override
    public List<PendingAction> mine() {
        return people.current().has(Role.ADMINISTRATOR)
                ? byTwo.deciderProblem().stream()
                        .map(it -> new PendingAction(
                                "project.gate-decider." + it, Map.of("person", byTwo.name()), "/community"))
                        .toList()
                : List.of();
    }
}
