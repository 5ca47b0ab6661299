package org.hito.council.history;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * A reference model of who may vote and who presides in a council, with which random tests compare the application. It
 * is written from the manual and uses no production classes. Seat 0 is the chair's.
 */
final class CouncilModel {

    static final class Place {
        UUID holder;
        UUID substitute;
        boolean substituteEndsToday;
        UUID inRoom;
        boolean onRoll;
        UUID voter;

        boolean belongsTo(UUID person) {
            return person.equals(holder) || person.equals(substitute);
        }
    }

    final List<Place> seats = new ArrayList<>();
    final Set<UUID> closedAccounts = new HashSet<>();
    final Set<UUID> attended = new HashSet<>();
    private final Set<UUID> represented = new HashSet<>();
    private final boolean inSession;
    private UUID presiding;

    CouncilModel(List<UUID> members, boolean inSession) {
        this.inSession = inSession;
        for (UUID member : members) {
            Place seat = new Place();
            seat.holder = member;
            seats.add(seat);
        }
    }

    Optional<Place> seatOf(UUID person) {
        return seats.stream().filter(it -> it.belongsTo(person)).findFirst();
    }

    void openVote() {
        seats.forEach(it -> it.onRoll = it.holder != null);
    }

    boolean mayVote(UUID person) {
        return seatOf(person)
                .filter(it -> it.onRoll && it.holder != null)
                .filter(it -> !inSession || person.equals(it.inRoom))
                .filter(it -> it.voter == null
                        ? !represented.contains(person) && !represented.contains(it.holder)
                        : it.voter.equals(person))
                .isPresent();
    }

    void voted(UUID person) {
        Place seat = seatOf(person).orElseThrow();
        if (seat.voter == null) {
            seat.voter = person;
            represented.add(seat.holder);
            represented.add(seat.substitute);
        }
    }

    boolean somebodyPresentHasNotVoted() {
        return seats.stream().anyMatch(it -> it.voter == null && it.inRoom != null && mayVote(it.inRoom));
    }

    /** Null while nobody can chair. */
    UUID chair() {
        return inSession ? presiding : seats.get(0).holder;
    }

    void nextDay() {
        seats.stream().filter(it -> it.substituteEndsToday).forEach(it -> it.substitute = null);
    }

    /**
     * Anyone who has lost their seat leaves the room. The chair presides if present, or else the acting chair, or else the
     * first member.
     */
    void updateRoom() {
        for (Place seat : seats) {
            if (seat.inRoom != null && (seat.holder == null || !seat.belongsTo(seat.inRoom))) {
                seat.inRoom = null;
            }
        }
        List<UUID> present =
                seats.stream().map(it -> it.inRoom).filter(Objects::nonNull).toList();
        attended.addAll(present);
        presiding = Stream.concat(Stream.of(seats.get(0).holder, presiding), present.stream())
                .filter(it -> it != null && present.contains(it) && !closedAccounts.contains(it))
                .findFirst()
                .orElse(null);
    }
}
