package org.hito.council.body;

import java.util.List;
import java.util.Map;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.identity.Role;
import org.hito.workflow.task.pending.PendingAction;
import org.hito.workflow.task.pending.PendingActions;
import org.springframework.stereotype.Component;

/**
 * Alerts a council's chair and the administrators when the council has too few members to ever meet its voting rule.
 */
@Component
class UnreachableRulePendingActions implements PendingActions {

    private final Bodies bodies;
    private final People people;

    UnreachableRulePendingActions(Bodies bodies, People people) {
        this.bodies = bodies;
        this.people = people;
    }

    @Override
    public List<PendingAction> mine() {
        PersonView reader = people.current();
        return bodies.all().stream()
                .filter(RuleReachability::dependsOnSeatCount)
                .filter(body -> waits(body, bodies.seats(body.id()), reader))
                .map(UnreachableRulePendingActions::line)
                .toList();
    }

    private static boolean waits(Body body, List<Seat> seats, PersonView reader) {
        boolean mends = reader.has(Role.ADMINISTRATOR)
                || seats.stream().anyMatch(seat -> seat.position() == Position.CHAIR && seat.heldBy(reader.id()));
        return mends && !RuleReachability.unreachable(body, seats).isEmpty();
    }

    private static PendingAction line(Body body) {
        return new PendingAction(
                "council.rule.beyond.awaited", Map.of("body", body.name()), "/bodies/" + body.id() + "#rule-title");
    }
}
