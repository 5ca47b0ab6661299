package org.hito.briefing.slides;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.hito.briefing.brief.IfPermitted;
import org.hito.council.body.Bodies;
import org.hito.council.body.Position;
import org.hito.council.body.Seat;
import org.hito.council.item.Item;
import org.hito.council.round.RoundAccess;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.identity.Role;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.Team;
import org.hito.platform.ActingUser;
import org.hito.platform.CurrentUser;
import org.hito.platform.RequestCache;
import org.springframework.stereotype.Component;

/** Reads a matter with the rights of a member of its council who has no other tie to it, whoever is signed in. */
@Component
class PlainMember {

    private final Bodies bodies;
    private final People people;
    private final Team team;
    private final RoundAccess rounds;
    private final InitiativeAccess initiatives;
    private final CurrentUser currentUser;

    PlainMember(
            Bodies bodies,
            People people,
            Team team,
            RoundAccess rounds,
            InitiativeAccess initiatives,
            CurrentUser currentUser) {
        this.bodies = bodies;
        this.people = people;
        this.team = team;
        this.rounds = rounds;
        this.initiatives = initiatives;
        this.currentUser = currentUser;
    }

    /** Empty if the council has no such member, or she may not read the matter. */
    <T> Optional<T> read(Item item, Supplier<T> reading) {
        return find(item).flatMap(member -> {
            // The cache of a request assumes one reader.
            RequestCache.clear();
            try {
                return currentUser.as(
                        ActingUser.person(member),
                        () -> IfPermitted.read(() -> {
                            rounds.item(item.id());
                            return reading.get();
                        }));
            } finally {
                RequestCache.clear();
            }
        });
    }

    /** Other seats may show a member more, and other conflicts of interest less. */
    private Optional<UUID> find(Item item) {
        UUID initiative = item.initiative();
        List<UUID> holders = bodies.seats(item.body()).stream()
                .sorted(Comparator.comparing((Seat it) -> it.position() == Position.CHAIR))
                .flatMap(it -> Stream.ofNullable(it.holder()))
                .toList();
        Map<UUID, PersonView> known = people.all(Set.copyOf(holders));
        List<UUID> plain = holders.stream()
                .filter(it -> known.containsKey(it)
                        && known.get(it).enabled()
                        && !known.get(it).has(Role.AUDITOR))
                .filter(it -> initiative == null || !team.has(initiative, it))
                .filter(it -> !rounds.isRecused(it, item.id()))
                .toList();
        return plain.stream()
                .min(Comparator.comparing((UUID it) -> initiatives.bodiesOf(it).size())
                        .thenComparing(it -> rounds.conflictsOf(it).size()));
    }
}
