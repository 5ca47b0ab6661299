package org.hito.council.body;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.identity.Role;
import org.hito.platform.community.CommunityCalendar;
import org.hito.workflow.task.pending.PendingAction;
import org.hito.workflow.task.pending.PendingActions;
import org.springframework.stereotype.Component;

/**
 * Alerts a council's chair and the administrators when the council has too few members to ever meet its voting rule, or
 * when a holder's account is closed.
 */
@Component
class SeatPendingActions implements PendingActions {

    private final Bodies bodies;
    private final People people;
    private final BodyTable table;
    private final CommunityCalendar calendar;

    SeatPendingActions(Bodies bodies, People people, BodyTable table, CommunityCalendar calendar) {
        this.bodies = bodies;
        this.people = people;
        this.table = table;
        this.calendar = calendar;
    }

    @Override
    public List<PendingAction> mine() {
        PersonView reader = people.current();
        Stream<PendingAction> unreachable = bodies.all().stream()
                .filter(RuleReachability::dependsOnSeatCount)
                .filter(body -> waits(body, bodies.seats(body.id()), reader))
                .map(SeatPendingActions::line);
        return Stream.concat(unreachable, closedAccounts(reader)).toList();
    }

    private Stream<PendingAction> closedAccounts(PersonView reader) {
        boolean administers = reader.has(Role.ADMINISTRATOR);
        Set<UUID> chaired = bodies.chairedBy(reader.id());
        if (!administers && chaired.isEmpty()) {
            return Stream.empty();
        }
        return table.closedAccounts(calendar.today()).stream()
                .filter(it -> (administers || chaired.contains(it.body()))
                        && !bodies.get(it.body()).retired())
                .map(it -> new PendingAction(
                        "council.seat.account-closed.awaited",
                        Map.of("name", it.name(), "body", bodies.get(it.body()).name()),
                        "/bodies/" + it.body() + "#seat-" + it.seat()));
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
