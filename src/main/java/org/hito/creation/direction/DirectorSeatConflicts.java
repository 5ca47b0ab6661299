package org.hito.creation.direction;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.council.body.Bodies;
import org.hito.council.body.Position;
import org.hito.council.body.Seat;
import org.hito.council.round.RoundList;
import org.hito.initiative.Initiative;
import org.hito.platform.Permission;
import org.hito.platform.problem.StateConflict;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * Checks whether a person's seats conflict with directing an initiative. The chair of its council and its advisers may not
 * direct it; any other council member may, but then no longer votes on it.
 */
@Component
class DirectorSeatConflicts {

    private final Bodies bodies;
    private final RoundList rounds;

    DirectorSeatConflicts(Bodies bodies, RoundList rounds) {
        this.bodies = bodies;
        this.rounds = rounds;
    }

    Permission permission(Initiative initiative, UUID person) {
        boolean presides = seat(initiative.body(), person)
                .filter(it -> it.position() == Position.CHAIR)
                .isPresent();
        return Permission.granted()
                .unless(presides, () -> new StateConflict("problem.chair-directs"))
                .unless(
                        seat(initiative.advisoryBody(), person).isPresent(),
                        () -> new StateConflict("problem.adviser-directs"));
    }

    /** The people who cannot direct the initiative while they hold their seats. */
    Set<UUID> holders(Initiative initiative) {
        return Stream.concat(
                        seats(initiative.body()).filter(it -> it.position() == Position.CHAIR),
                        seats(initiative.advisoryBody()))
                .flatMap(it -> Stream.ofNullable(it.holder()))
                .collect(Collectors.toSet());
    }

    /** Whether the person has a vote on the initiative, which is suspended while they direct it. */
    public boolean votes(Initiative initiative, UUID person) {
        return seat(initiative.body(), person).isPresent();
    }

    /** Naming a member removes their ballot, so a director could otherwise overturn a vote on her own initiative. */
    Permission namedByDirector(Initiative initiative, UUID person) {
        return Permission.granted()
                .unless(
                        votes(initiative, person)
                                && !rounds.openIn(List.of(initiative.id())).isEmpty(),
                        () -> new StateConflict("problem.director-names-voter"));
    }

    private Optional<Seat> seat(@Nullable UUID body, UUID person) {
        return seats(body).filter(it -> it.heldBy(person)).findFirst();
    }

    private Stream<Seat> seats(@Nullable UUID body) {
        return Stream.ofNullable(body).flatMap(it -> bodies.seats(it).stream());
    }
}
