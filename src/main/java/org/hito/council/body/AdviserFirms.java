package org.hito.council.body;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.hito.identity.People;
import org.hito.identity.Role;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.InitiativeAccess.Sight;
import org.hito.initiative.Initiatives;
import org.hito.initiative.lookup.FirmsOfCluster;
import org.hito.initiative.lookup.KnownFirms;
import org.hito.platform.problem.StateConflict;
import org.springframework.stereotype.Component;

/**
 * Ensures that every member of an advisory council represents a firm of the initiative's cluster. Other institutions
 * get neither a seat nor a holder, and no firm gets two seats under any of its names. A firm that later leaves the
 * directory is flagged, but its adviser stays.
 */
@Component
public class AdviserFirms {

    private final FirmsOfCluster firms;
    private final Initiatives initiatives;
    private final InitiativeAccess access;
    private final People people;

    AdviserFirms(FirmsOfCluster firms, Initiatives initiatives, InitiativeAccess access, People people) {
        this.firms = firms;
        this.initiatives = initiatives;
        this.access = access;
        this.people = people;
    }

    /**
     * The warnings about an advisory council's seats.
     *
     * @param strangers the seats of institutions outside the cluster
     * @param twice the seats of a firm that has two, because two firms with seats merged
     */
    public record SeatWarnings(Set<UUID> strangers, Set<UUID> twice) {

        static final SeatWarnings NOTHING = new SeatWarnings(Set.of(), Set.of());
    }

    /** Returns no warnings unless the user can see the initiative or is an administrator. */
    public SeatWarnings warnings(Body body, List<Seat> seats) {
        UUID initiative = body.initiative();
        if (body.kind() != BodyKind.ADVISORY_COUNCIL || initiative == null || !concerned(initiative)) {
            return SeatWarnings.NOTHING;
        }
        KnownFirms known = firms.known(initiative);
        return new SeatWarnings(
                ids(seats, seat -> seat.firmAmong(known).isEmpty()),
                ids(
                        seats,
                        seat -> seat.firmAmong(known)
                                .filter(firm -> seated(known, firm, seats) > 1)
                                .isPresent()));
    }

    /** Returns the firm for a new seat. Throws if it is not in the cluster or already has a seat. */
    UUID requireFirmWithoutSeat(Body body, String institution, List<Seat> seats) {
        UUID initiative = initiative(body);
        KnownFirms known = firms.known(initiative);
        UUID firm = known.named(institution).orElseThrow(() -> notInCluster(institution, initiative));
        if (seated(known, firm, seats) > 0) {
            throw new StateConflict("problem.institution-has-seat", institution);
        }
        return firm;
    }

    /** Throws unless the seat's firm is in the cluster and has no other adviser. */
    void requireSoleAdviser(Body body, Seat seat, List<Seat> seats) {
        UUID initiative = initiative(body);
        KnownFirms known = firms.known(initiative);
        UUID firm = seat.firmAmong(known).orElseThrow(() -> notInCluster(seat.institution(), initiative));
        List<Seat> others = seats.stream()
                .filter(other -> other.holder() != null && !other.id().equals(seat.id()))
                .toList();
        if (seated(known, firm, others) > 0) {
            throw new StateConflict("problem.firm-has-adviser", seat.institution());
        }
    }

    /** Firms of the cluster that have no seat yet. */
    public List<String> firmsWithoutSeat(Body body, List<Seat> seats) {
        UUID initiative = body.initiative();
        if (body.kind() != BodyKind.ADVISORY_COUNCIL || initiative == null || !concerned(initiative)) {
            return List.of();
        }
        KnownFirms known = firms.known(initiative);
        Set<UUID> seated = seats.stream()
                .flatMap(seat -> seat.firmAmong(known).stream())
                .collect(Collectors.toCollection(HashSet::new));
        return firms.names(initiative).stream()
                .filter(name -> known.named(name).filter(seated::add).isPresent())
                .toList();
    }

    private static long seated(KnownFirms known, UUID firm, List<Seat> seats) {
        return seats.stream()
                .filter(seat -> seat.firmAmong(known).filter(firm::equals).isPresent())
                .count();
    }

    private static Set<UUID> ids(List<Seat> seats, Predicate<Seat> condition) {
        return seats.stream().filter(condition).map(Seat::id).collect(Collectors.toUnmodifiableSet());
    }

    /** Throws for a legacy advisory council without an initiative, whose seats cannot be filled. */
    private static UUID initiative(Body body) {
        UUID initiative = body.initiative();
        if (initiative == null) {
            throw new StateConflict("problem.advises-no-initiative", body.name());
        }
        return initiative;
    }

    private StateConflict notInCluster(String institution, UUID initiative) {
        return new StateConflict(
                "problem.adviser-of-no-firm",
                institution,
                initiatives.get(initiative).name());
    }

    private boolean concerned(UUID initiative) {
        return people.current().has(Role.ADMINISTRATOR) || access.sight(initiatives.get(initiative)) != Sight.NONE;
    }
}
