package org.hito.council.round;

import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.platform.Permission;
import org.hito.platform.problem.NotAllowed;
import org.hito.platform.problem.StateConflict;

/** Who may vote in a round or preside over it, according to its roll. {@link RoundPermissions} adds what depends on other records. */
public final class VotingRights {

    private final Round round;

    VotingRights(Round round) {
        this.round = round;
    }

    /** Permission to vote. Of holder and substitute, only the one who voted first may change the ballot. */
    public Permission votingPermission(UUID person, Instant now) {
        return actingPermission(person, now)
                .unless(
                        round.seatFor(person)
                                .map(RollSeat::voter)
                                .filter(before -> !before.equals(person))
                                .isPresent(),
                        () -> new StateConflict("problem.seat-has-voted"));
    }

    /** Permission to prepare a seat's vote. It is also granted while the matter is adjourned, for example to a session. */
    Permission preparePermission(UUID person, Instant now) {
        return round.held() ? seatPermission(person) : actingPermission(person, now);
    }

    /** Whether the person is the holder or substitute of a seat that may vote. */
    public Permission seatPermission(UUID person) {
        Optional<RollSeat> seat = round.seatFor(person);
        return Permission.granted()
                .unless(
                        seat.filter(it -> it.admits(person)).isEmpty(),
                        () -> new NotAllowed(whyNotSeated(person).orElse("problem.not-your-seat")))
                .unless(seat.filter(RollSeat::recused).isPresent(), () -> new NotAllowed("problem.recused"));
    }

    /** The message key that explains why a current or former member has no vote in this round. It is empty for everyone else. */
    public Optional<String> whyNotSeated(UUID person) {
        if (round.roll().stream().anyMatch(it -> it.admits(person))) {
            return Optional.empty();
        }
        return round.roll().stream()
                .filter(it -> it.isHeldTodayBy(person))
                .findFirst()
                .map(it -> it.voted()
                        ? "problem.predecessor-voted"
                        : it.mayVote() ? "problem.successor-excluded" : "problem.seat-not-on-roll")
                .or(() -> round.seatFor(person).map(it -> "problem.no-longer-seated"));
    }

    /** Permission to act for a seat that may vote, as its holder or substitute, while the round accepts ballots. */
    Permission actingPermission(UUID person, Instant now) {
        return seatPermission(person).and(runningPermission(now));
    }

    /** The round is open and its deadline has not passed. */
    Permission runningPermission(Instant now) {
        return Permission.granted()
                .unless(!round.open(), () -> new StateConflict("problem.round-closed"))
                .unless(round.isOver(now), () -> new StateConflict("problem.round-over"));
    }

    /** The holders and substitutes who can still vote for a seat. A seat with a vote by phone is not missing. */
    public Set<UUID> missingVoters() {
        return round.roll().stream()
                .filter(seat -> round.phoneVotersOf(seat.seat()).stream().noneMatch(seat::awaits))
                .flatMap(seat -> seat.representatives().stream().filter(seat::awaits))
                .collect(Collectors.toSet());
    }

    /** Whether the person chairs the body today and is impartial. */
    boolean isChairedBy(UUID person) {
        return round.roll().stream().anyMatch(seat -> seat.chairsToday() && seat.isHeldTodayBy(person))
                && isImpartial(person);
    }

    /**
     * Whether the person may preside over this vote, even without a ballot of their own. A successor who was kept off the roll is an author
     * of the item or has a conflict of interest.
     */
    public boolean isImpartial(UUID person) {
        return round.seatFor(person)
                .map(seat -> !seat.recused())
                .orElseGet(() -> !person.equals(round.item().submitter())
                        && round.roll().stream().noneMatch(seat -> seat.vacated() && seat.isHeldTodayBy(person)));
    }
}
