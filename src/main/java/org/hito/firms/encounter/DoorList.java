package org.hito.firms.encounter;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.initiative.TeamAccess;
import org.hito.organisation.register.ActorFacts;
import org.hito.organisation.register.ActorKind;
import org.hito.organisation.register.ActorRegister;
import org.hito.organisation.register.Organisations;
import org.hito.platform.NotFound;
import org.hito.platform.Permission;
import org.hito.platform.StateMoved;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/**
 * Who came, as seen at the door. A phone without network keeps its marks and sends them later, several stand at one door: of two
 * marks of a firm the one counts that was made last, whenever it arrives, and one that arrives twice changes nothing.
 */
@Component
public class DoorList {

    /**
     * Something seen at the door.
     *
     * @param firm of the list, or null for one that came unannounced
     * @param name of that one
     * @param ago how long ago: clocks of phones are wrong, and what passes on them is right
     */
    public record Mark(@Nullable UUID firm, @Nullable String name, boolean came, Duration ago) {}

    private final EncounterTable table;
    private final Encounters encounters;
    private final GuestTable guests;
    private final ActorRegister register;
    private final Organisations organisations;
    private final TeamAccess team;
    private final EncounterTrail trail;
    private final Clock clock;

    DoorList(
            EncounterTable table,
            Encounters encounters,
            GuestTable guests,
            ActorRegister register,
            Organisations organisations,
            TeamAccess team,
            EncounterTrail trail,
            Clock clock) {
        this.table = table;
        this.encounters = encounters;
        this.guests = guests;
        this.register = register;
        this.organisations = organisations;
        this.team = team;
        this.trail = trail;
        this.clock = clock;
    }

    /** Leave to say who came: also afterwards, since a phone may come back to the network late. */
    public Permission permission(Encounter it) {
        return team.permission(it.initiative())
                .unless(
                        it.status() == EncounterStatus.CALLED_OFF,
                        () -> new StateMoved("problem.encounter-called-off"));
    }

    /** The list as it stands after all of them. */
    @Transactional
    public List<Guest> mark(UUID encounter, List<Mark> marks) {
        Encounter seen = encounters.get(encounter);
        // whoever sends no mark asks how the list stands
        permission(seen)
                .and(marks.isEmpty() ? Permission.granted() : encounters.begun(seen))
                .require();
        Encounter it = table.lock(encounter);
        Set<UUID> known =
                guests.of(encounter).stream().map(guest -> guest.firm().id()).collect(Collectors.toSet());
        Instant now = clock.instant();
        long changed = marks.stream()
                .filter(mark -> guests.mark(encounter, firm(it, mark, known), mark.came(), now.minus(mark.ago())))
                .count();
        if (changed > 0) {
            trail.seen(it, (int) changed);
        }
        return guests.of(encounter);
    }

    private UUID firm(Encounter it, Mark mark, Set<UUID> known) {
        if (mark.firm() != null) {
            UUID firm = organisations.mergedInto(mark.firm()).orElse(mark.firm());
            if (!known.contains(firm)) {
                throw new NotFound("problem.no-guest");
            }
            return firm;
        }
        String name = String.valueOf(mark.name()).strip();
        UUID meant = register.meant(it.initiative(), name).orElse(null);
        boolean there = register.of(it.initiative()).stream()
                .anyMatch(actor -> actor.organisation().equals(meant));
        UUID firm = meant != null && there ? meant : registered(it, name);
        guests.unannounced(it.id(), firm);
        return firm;
    }

    /** Whoever the register of the initiative does not know is in it from now on; the rules say whether it takes part. */
    private UUID registered(Encounter it, String name) {
        register.tell(it.initiative(), List.of(ActorFacts.named(name, ActorKind.FIRM)));
        return register.meant(it.initiative(), name).orElseThrow();
    }
}
