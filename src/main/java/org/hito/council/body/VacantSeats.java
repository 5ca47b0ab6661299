package org.hito.council.body;

import java.util.List;
import java.util.UUID;
import org.hito.command.Commands;
import org.hito.command.Target;
import org.hito.identity.SeatsToFill;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/**
 * The vacant seats that can be assigned with an invitation. Advisory councils are excluded, because they need each member's
 * position in their firm.
 */
@Component
class VacantSeats implements SeatsToFill {

    private final Bodies bodies;
    private final GiveSeat give;
    private final SeatLoader seatLoader;
    private final Commands commands;

    VacantSeats(Bodies bodies, GiveSeat give, SeatLoader seatLoader, Commands commands) {
        this.bodies = bodies;
        this.give = give;
        this.seatLoader = seatLoader;
        this.commands = commands;
    }

    @Override
    public List<VacantSeat> vacant() {
        return bodies.all().stream()
                .filter(it -> !it.advisory() && !it.retired())
                .flatMap(body -> bodies.seats(body.id()).stream()
                        .filter(it -> it.holder() == null)
                        .map(it -> new VacantSeat(
                                it.id(), body.name(), "Position." + it.position(), it.institution(), null)))
                .toList();
    }

    @Override
    @Transactional
    public void assign(UUID seat, UUID person) {
        if (vacant().stream().anyMatch(it -> it.id().equals(seat))) {
            SeatContext context = seatLoader.locked(seat);
            give.permission(context).require();
            give.give(context, person, context.today(), null, null);
        }
    }

    @Override
    public void vacate(UUID person) {
        bodies.seatsOf(person)
                .forEach(it ->
                        commands.run(VacateSeat.class, Target.of(it.body()).with("seat", it.seat())));
    }
}
