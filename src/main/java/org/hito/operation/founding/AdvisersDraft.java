package org.hito.operation.founding;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.council.body.Bodies;
import org.hito.council.body.FirmPost;
import org.hito.council.body.Seat;
import org.hito.form.OpenSeats;
import org.hito.form.SeatPlaceholders;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.initiative.Initiative;
import org.hito.initiative.Initiatives;
import org.hito.initiative.Team;
import org.hito.initiative.lookup.FirmsOfCluster;
import org.hito.initiative.lookup.KnownFirms;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.stereotype.Component;

/**
 * Proposes members for the unfilled seats of an initiative's advisory council, from the names planned during its
 * creation. It matches firm names to the directory and people's names to accounts. Unmatched values stay empty, so the
 * proposal can be submitted as it is.
 */
@Component
public class AdvisersDraft {

    static final int ADVISERS = 9;

    /**
     * @param designed the seat as phase III described it, or empty
     * @param holder the name of the intended holder; empty if nobody was named
     * @param firm the id of a firm of the cluster, or null
     * @param person null if nobody with that name has an account
     */
    public record Place(
            String designed,
            String holder,
            @Nullable UUID firm,
            @Nullable UUID person,
            FirmPost post) {}

    /** @param firms the firms that can still be chosen, by id; {@code people} likewise */
    public record Draft(List<Place> places, Map<UUID, String> firms, Map<UUID, String> people) {}

    private final Initiatives initiatives;
    private final Bodies bodies;
    private final FirmsOfCluster firms;
    private final Design design;
    private final Team team;
    private final People people;
    private final SeatPlaceholders seatPlaceholders;

    AdvisersDraft(
            Initiatives initiatives,
            Bodies bodies,
            FirmsOfCluster firms,
            Design design,
            Team team,
            People people,
            MessageSource messages) {
        this.initiatives = initiatives;
        this.bodies = bodies;
        this.firms = firms;
        this.design = design;
        this.team = team;
        this.people = people;
        this.seatPlaceholders = new SeatPlaceholders(messages);
    }

    public Draft of(UUID id) {
        Initiative initiative = initiatives.get(id);
        List<Seat> seats = initiative.advisoryBody() == null ? List.of() : bodies.seats(initiative.advisoryBody());
        KnownFirms known = firms.known(id);
        Map<UUID, String> free = free(id, known, seats);
        Map<UUID, String> accounts = accounts(id, seats);
        return new Draft(places(id, known, seats, free.keySet(), accounts), free, accounts);
    }

    /** The names of intended advisers whose firm has a seat but who have no account yet. */
    List<String> withoutAccount(UUID id) {
        Set<String> known = people.enabled().stream()
                .map(it -> FirmsOfCluster.normalise(it.displayName()))
                .collect(Collectors.toSet());
        return of(id).places().stream()
                .filter(it -> it.firm() != null
                        && !it.holder().isEmpty()
                        && !known.contains(FirmsOfCluster.normalise(it.holder())))
                .map(Place::holder)
                .distinct()
                .toList();
    }

    /** Filled seats are omitted. Vacant seats keep their firm. */
    private List<Place> places(
            UUID id, KnownFirms known, List<Seat> seats, Collection<UUID> free, Map<UUID, String> accounts) {
        Set<UUID> firmsLeft = new HashSet<>(free);
        Map<String, UUID> byName = new HashMap<>();
        accounts.forEach((person, name) -> byName.putIfAbsent(FirmsOfCluster.normalise(name), person));
        List<Place> places = new ArrayList<>();
        for (Design.Seat seat : design.advisers(id)) {
            UUID firm = known.named(seat.firm()).orElse(null);
            if (firm == null || free.contains(firm)) {
                // Firms that were merged since phase III get one seat, and nobody is proposed without a firm.
                boolean seated = firm != null && firmsLeft.remove(firm);
                places.add(new Place(
                        seat.firm() + OpenSeats.SEPARATOR + seat.holder(),
                        seatPlaceholders.isOpenHolder(seat.holder()) ? "" : seat.holder(),
                        seated ? firm : null,
                        seated ? byName.remove(FirmsOfCluster.normalise(seat.holder())) : null,
                        post(seat.post())));
            }
        }
        seats.stream()
                .filter(it -> it.holder() == null)
                .flatMap(it -> it.firmAmong(known).stream())
                .filter(firmsLeft::remove)
                .forEach(firm -> places.add(0, new Place("", "", firm, null, FirmPost.PRESIDENT)));
        int left = ADVISERS
                - (int) seats.stream()
                        .filter(it -> it.holder() != null || it.firmAmong(known).isEmpty())
                        .count();
        while (places.size() < left) {
            places.add(new Place("", "", null, null, FirmPost.PRESIDENT));
        }
        return places.subList(0, Math.max(0, left));
    }

    private static FirmPost post(String designed) {
        return designed.isEmpty() ? FirmPost.PRESIDENT : FirmPost.valueOf(designed);
    }

    private Map<UUID, String> free(UUID id, KnownFirms known, List<Seat> seats) {
        Set<UUID> held = seats.stream()
                .filter(it -> it.holder() != null)
                .flatMap(it -> it.firmAmong(known).stream())
                .collect(Collectors.toSet());
        Map<UUID, String> free = new LinkedHashMap<>();
        firms.names(id)
                .forEach(name -> known.named(name)
                        .filter(firm -> !held.contains(firm))
                        .ifPresent(firm -> free.putIfAbsent(firm, name)));
        return free;
    }

    /** The eligible accounts. The initiative's team, administrators and auditors cannot be advisers. */
    private Map<UUID, String> accounts(UUID id, List<Seat> seats) {
        Set<UUID> others = team.of(id).stream().map(Team.Member::person).collect(Collectors.toCollection(HashSet::new));
        seats.stream().map(Seat::holder).filter(Objects::nonNull).forEach(others::add);
        Map<UUID, String> accounts = new LinkedHashMap<>();
        people.enabled().stream()
                .filter(it -> !it.oversees() && !others.contains(it.id()))
                .forEach((PersonView it) -> accounts.put(it.id(), it.displayName()));
        return accounts;
    }
}
