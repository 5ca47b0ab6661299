package org.hito.council.round;

import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.council.body.Position;
import org.hito.council.body.Sector;
import org.hito.council.rule.ChoicePolicy;
import org.hito.council.rule.SeatVoteState;
import org.hito.council.rule.Vote;
import org.jspecify.annotations.Nullable;

/**
 * One council seat in the list of voters (the roll) of a vote, with its ballot. Its holder and substitute are kept up
 * to date until the seat votes or is recused.
 *
 * @param holder in whose name it votes, or null if it was vacant when the round opened
 * @param substitute who may vote for the holder, if the round's rule allows it
 * @param attending a person who may vote for it is present for this matter in a session
 * @param secretVoter who cast a secret ballot for it, or null; nothing else is known of that ballot
 * @param interested its institution is an interested party, so a recusal is proposed
 * @param claims other members' claims of a conflict of interest, oldest first
 * @param firstHolder the holder at the opening, or null if the seat has not changed since
 * @param vacated the holder has left without voting, and no successor may vote; the seat stays in the base of the
 *     quorum
 * @param today who occupies the seat now; null if that no longer matters, or the round is just being opened
 */
public record RollSeat(
        UUID seat,
        int ordinal,
        Position position,
        String institution,
        Sector sector,
        @Nullable UUID holder,
        @Nullable UUID substitute,
        boolean attending,
        boolean interested,
        @Nullable Recusal recusal,
        @Nullable Ballot ballot,
        @Nullable UUID secretVoter,
        List<RecusalClaim> claims,
        @Nullable UUID firstHolder,
        boolean vacated,
        @Nullable Occupants today) {

    /** Administrators and auditors never vote, so they are left out. */
    public record Occupants(
            Position position,
            @Nullable UUID holder,
            @Nullable UUID substitute) {}

    public record Recusal(RecusalKind kind, @Nullable String grounds, Instant at) {}

    public boolean recused() {
        return recusal != null;
    }

    /** A ballot that is counted: cast, and not withdrawn by a recusal. */
    public @Nullable Ballot counted() {
        return recusal == null ? ballot : null;
    }

    public boolean voted() {
        return recusal == null && hasCast();
    }

    /** Whether its counted ballot was given in this way. */
    public boolean votedBy(Ballot.Way way) {
        Ballot counted = counted();
        return counted != null && counted.way() == way;
    }

    /** Whether the seat has voted, even if a recusal removed the ballot from the count. */
    public boolean hasCast() {
        return voter() != null;
    }

    /** Who cast the ballot, also a secret one, or null. */
    public @Nullable UUID voter() {
        return ballot == null ? secretVoter : ballot.person();
    }

    public boolean mayVote() {
        return holder != null && recusal == null;
    }

    /**
     * Whether the seat is present and votes on this matter. Quorum, missing votes, show of hands and consent all use this.
     * It is false for a recused or empty seat, and if the person present may not vote on the matter.
     */
    public boolean votesInRoom() {
        return attending && (voted() || awaited());
    }

    /** Whether the person is this seat's holder or substitute. */
    public boolean isOf(UUID person) {
        return person.equals(holder) || person.equals(substitute);
    }

    /** Whether the person is on the roll for this seat and is still its holder or substitute. */
    public boolean admits(UUID person) {
        return isOf(person)
                && !vacated
                && (today == null
                        || today.holder() != null
                                && (person.equals(today.holder()) || person.equals(today.substitute())));
    }

    /** Whether the holder on the roll still sits in the body. */
    public boolean holderSits() {
        return holder != null && admits(holder);
    }

    /** Whether the vote is missing and can still be cast. */
    public boolean awaited() {
        return mayVote() && !voted() && holderSits();
    }

    /** Whether the vote is missing and this person can still cast it. */
    public boolean awaits(UUID person) {
        return awaited() && admits(person);
    }

    /** The holder when the round opened, if another person has taken over the vote. */
    public @Nullable UUID predecessor() {
        return Objects.equals(firstHolder, holder) ? null : firstHolder;
    }

    /** The holder and the substitute, unless the seat is vacated. */
    public List<UUID> representatives() {
        return vacated
                ? List.of()
                : Stream.of(holder, substitute).filter(Objects::nonNull).toList();
    }

    /** Everyone whom this seat's record names. */
    public Stream<UUID> people() {
        Stream<UUID> inClaims = claims.stream()
                .flatMap(it -> Stream.concat(
                        Stream.of(it.claimedBy()),
                        Stream.ofNullable(it.ruling()).map(RecusalClaim.Ruling::by)));
        return Stream.concat(Stream.of(holder, substitute, firstHolder).filter(Objects::nonNull), inClaims);
    }

    boolean isHeldTodayBy(UUID person) {
        return person.equals(holderToday());
    }

    public @Nullable UUID holderToday() {
        return today == null ? holder : today.holder();
    }

    /** The chair's powers belong to today's chair. The ballot that breaks a tie stays with {@link #position}. */
    public boolean chairsToday() {
        return (today == null ? position : today.position()) == Position.CHAIR;
    }

    /**
     * This seat with today's occupants, or unchanged if it has no vote left to pass on.
     *
     * @param excluded people who may not take over a vote in this round
     */
    public RollSeat withCurrentOccupants(boolean substitutesAllowed, Set<UUID> excluded) {
        if (today == null || !mayVote() || hasCast()) {
            return this;
        }
        UUID successor = unless(excluded, today.holder());
        UUID standIn = successor != null && substitutesAllowed ? unless(excluded, today.substitute()) : null;
        if (Objects.equals(successor, vacated ? null : holder) && Objects.equals(standIn, substitute)) {
            return this;
        }
        return new RollSeat(
                seat,
                ordinal,
                position,
                institution,
                sector,
                successor == null ? holder : successor,
                standIn,
                attending,
                interested,
                recusal,
                ballot,
                secretVoter,
                claims,
                firstHolder == null ? holder : firstHolder,
                successor == null,
                today);
    }

    private static @Nullable UUID unless(Set<UUID> excluded, @Nullable UUID person) {
        return person == null || excluded.contains(person) ? null : person;
    }

    /** The ballot was cast by the substitute, for the holder. */
    public boolean votedBySubstitute() {
        return substitute != null && substitute.equals(voter());
    }

    /**
     * The seat's input to the tally. A secret ballot counts as an abstention until {@link org.hito.council.rule.SecretCount}
     * supplies the real votes.
     */
    SeatVoteState tallyInput() {
        Ballot counted = counted();
        Vote unknown = voted() ? Vote.ABSTAIN : null;
        return new SeatVoteState(
                position == Position.CHAIR,
                holder != null,
                recused(),
                attending,
                counted == null ? unknown : counted.vote());
    }

    /** The seat's input to the tally, counting it as approving if it is present and has not voted. */
    SeatVoteState tallyInputIfAgreeing() {
        return votesInRoom() && !voted()
                ? new SeatVoteState(position == Position.CHAIR, true, false, true, Vote.APPROVE)
                : tallyInput();
    }

    /** The options marked by the counted ballot, if the matter is a choice. */
    Stream<ChoicePolicy.Marks> marks() {
        return Stream.ofNullable(counted())
                .map(it -> new ChoicePolicy.Marks(Set.copyOf(it.chosen()), position == Position.CHAIR));
    }

    public RollSeat with(@Nullable Ballot cast) {
        return changed(attending, recusal, cast, claims);
    }

    /** Returns a copy with a secret ballot of that person, or with none for null. */
    RollSeat withSecretVoter(@Nullable UUID person) {
        return new RollSeat(
                seat,
                ordinal,
                position,
                institution,
                sector,
                holder,
                substitute,
                attending,
                interested,
                recusal,
                ballot,
                person,
                claims,
                firstHolder,
                vacated,
                today);
    }

    RollSeat withoutSubstitute() {
        return new RollSeat(
                seat,
                ordinal,
                position,
                institution,
                sector,
                holder,
                null,
                attending,
                interested,
                recusal,
                ballot,
                secretVoter,
                claims,
                firstHolder,
                vacated,
                today);
    }

    public RollSeat recused(Recusal found) {
        return changed(attending, found, ballot == null ? null : ballot.withdrawn(found.at()), claims);
    }

    public RollSeat claimed(RecusalClaim claim) {
        return changed(
                attending,
                recusal,
                ballot,
                Stream.concat(claims.stream(), Stream.of(claim)).toList());
    }

    public RollSeat ruled(RecusalClaim claim) {
        return changed(
                attending,
                recusal,
                ballot,
                claims.stream()
                        .map(it -> it.id().equals(claim.id()) ? claim : it)
                        .toList());
    }

    RollSeat attending(boolean present) {
        return changed(present, recusal, ballot, claims);
    }

    private RollSeat changed(
            boolean present, @Nullable Recusal found, @Nullable Ballot cast, List<RecusalClaim> claimed) {
        return new RollSeat(
                seat,
                ordinal,
                position,
                institution,
                sector,
                holder,
                substitute,
                present,
                interested,
                found,
                cast,
                secretVoter,
                claimed,
                firstHolder,
                vacated,
                today);
    }
}
