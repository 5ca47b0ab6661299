package org.hito.council.round;

import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.hito.council.item.Item;
import org.hito.council.round.Ballot.Way;
import org.hito.council.rule.Choice;
import org.hito.council.rule.ChoiceCount;
import org.hito.council.rule.ChoicePolicy;
import org.hito.council.rule.CouncilRule;
import org.hito.council.rule.Dependence;
import org.hito.council.rule.Outcome;
import org.hito.council.rule.SeatVoteState;
import org.hito.council.rule.SecretCount;
import org.hito.council.rule.Tally;
import org.hito.council.rule.TallyPolicy;
import org.hito.council.rule.Vote;
import org.hito.council.rule.VoteCall;
import org.hito.platform.problem.StateConflict;
import org.jspecify.annotations.Nullable;

/**
 * One vote of a body on a matter, with the seats, rule and text frozen when it opened. Lock its row before any change and
 * before checking that it is open.
 */
public final class Round {

    private static final TallyPolicy POLICY = new TallyPolicy();

    private final Start start;
    private final List<RollSeat> roll;
    private End end;
    private Ballot.@Nullable SecretVotes secretVotes;
    private final boolean stillOpen;
    private boolean undecided = true;
    private final SortedSet<Integer> withdrawnOptions = new TreeSet<>();

    private final List<Objection> objections = new ArrayList<>();
    private final List<PhoneVoter> phoneVoters = new ArrayList<>();

    /**
     * @param secretVotes the anonymous votes; null before the end, and if the vote is not secret
     * @param stillOpen it is read as of a past date and is still undecided today
     */
    public Round(
            Start start, List<RollSeat> roll, End end, Ballot.@Nullable SecretVotes secretVotes, boolean stillOpen) {
        this.stillOpen = stillOpen;
        this.start = start;
        this.roll = new ArrayList<>(roll);
        this.end = end;
        this.secretVotes = secretVotes;
    }

    /**
     * The data frozen when a round opened.
     *
     * @param ruleVersion version of the body's rule
     * @param consentUntil the deadline for objecting to approval by consent, or null
     * @param secret the ballots are secret, and nothing is counted until the end
     */
    public record Start(
            UUID id,
            Item item,
            int number,
            CouncilRule rule,
            int ruleVersion,
            VoteCall call,
            String text,
            Instant openedAt,
            Instant deadline,
            @Nullable Instant consentUntil,
            boolean secret) {}

    /**
     * The status of a round and how it ended.
     *
     * @param grounds the reason for an adjournment or a manual closing
     * @param until the day on which an adjourned round is called again, or null if it is resumed manually
     * @param putOffTo the session to whose agenda a written vote was moved
     */
    public record End(
            RoundStatus status,
            @Nullable Instant at,
            @Nullable EndedBy by,
            @Nullable Outcome outcome,
            @Nullable String grounds,
            @Nullable LocalDate until,
            @Nullable Instant resumedAt,
            @Nullable UUID putOffTo) {

        public static final End OPEN = new End(RoundStatus.OPEN, null, null, null, null, null, null, null);

        /** The message key of the status. A written vote that was moved to a session is not called adjourned. */
        public String label() {
            return movedToSession() ? "council.round.on-agenda" : "RoundStatus." + status.displayed(by);
        }

        public boolean movedToSession() {
            return status == RoundStatus.HELD && putOffTo != null;
        }
    }

    /**
     * The result of casting a ballot.
     *
     * @param first the seat had not voted
     * @param before the previous, different ballot; null for a first ballot and in a secret vote
     * @param changed false if the same ballot was cast again in the same way
     */
    public record Cast(
            RollSeat seat, boolean first, @Nullable Ballot before, boolean changed) {}

    /** A member with a phone vote to which she has not objected. */
    record PhoneVoter(UUID seat, UUID person, boolean told) {}

    public VotingRights rights() {
        return new VotingRights(this);
    }

    public RoundSecrecy secrecy() {
        return new RoundSecrecy(this, undecided, stillOpen);
    }

    /** @param undecided the value of {@link RoundSecrecy#UNDECIDED} */
    void setUndecided(boolean undecided) {
        this.undecided = undecided;
    }

    public RoundExplanation explanation() {
        return new RoundExplanation(this);
    }

    /** Casts the ballot of the seat of which this person is the holder or substitute. */
    public Cast cast(UUID person, BallotContent ballotContent, Way way, Instant now) {
        rights().votingPermission(person, now).require();
        ballotContent.mustAnswer(item().choice());
        if (ballotContent.chosen().stream().anyMatch(withdrawnOptions::contains)) {
            throw new StateConflict("problem.candidate-withdrawn");
        }
        RollSeat seat = seatFor(person).orElseThrow();
        if (secret()) {
            return new Cast(replaceSeat(seat.withSecretVoter(person)), !seat.hasCast(), null, true);
        }
        Ballot before = seat.ballot();
        if (before != null && before.repeats(ballotContent, way)) {
            return new Cast(seat, false, before, false);
        }
        Instant castAt = before == null ? now : before.castAt();
        RollSeat after = replaceSeat(seat.with(new Ballot(
                person,
                ballotContent.vote(),
                ballotContent.grounds(),
                ballotContent.conditions(),
                ballotContent.chosen(),
                ballotContent.steps(),
                way,
                castAt,
                before == null ? null : now,
                null)));
        return new Cast(
                after, before == null, before == null || before.hasContent(ballotContent) ? null : before, true);
    }

    /** Replaces the roll's entry for the same seat. */
    public RollSeat replaceSeat(RollSeat changed) {
        roll.replaceAll(seat -> seat.seat().equals(changed.seat()) ? changed : seat);
        return changed;
    }

    /**
     * Records which seats attend; in a session only. A director who attends for a member cannot vote on their own matter, so
     * that seat counts as absent.
     *
     * @param sitting the person now present for each seat
     */
    public void recordAttendance(Map<UUID, UUID> sitting) {
        requireOpen();
        if (!call().inSession()) {
            throw new StateConflict("problem.not-in-session");
        }
        roll.replaceAll(seat -> seat.attending(Optional.ofNullable(sitting.get(seat.seat()))
                .filter(it -> seat.admits(it) || seat.voted() && !seat.isOf(it) && seat.isHeldTodayBy(it))
                .isPresent()));
    }

    /** Stores the unsealed votes, in random order, when a secret vote ends with a quorum. */
    public void revealSecretVotes(List<BallotContent> votes) {
        requireOpen();
        Ballot.SecretVotes revealed = Ballot.SecretVotes.of(votes, List.of(), List.of());
        secretVotes = revealed;
        if (tally().outcome() != Outcome.RETURNED) {
            // Steps show that their reasons came with a vote to return, so they are kept only if the team needs them.
            secretVotes = revealed.withoutSteps();
        }
    }

    /** Treats secret ballots that can no longer be decrypted as not cast. */
    public void discardSecretBallots() {
        requireOpen();
        roll.replaceAll(seat -> seat.withSecretVoter(null));
    }

    /**
     * Closes the round with the current count: decided with a quorum, lapsed without one. A matter without a quorum in a
     * session stays pending until the body is called again.
     */
    public Tally close(EndedBy by, @Nullable String grounds, Instant now) {
        requireOpen();
        Tally tally = tally();
        if (tally.seats() == 0) {
            end = new End(RoundStatus.LAPSED, now, EndedBy.NOBODY_LEFT, null, grounds, null, null, null);
        } else if (call().inSession() && (tally.outcome() == null || consentFailed(by))) {
            end = new End(RoundStatus.HELD, now, EndedBy.SESSION, null, grounds, null, null, null);
        } else {
            RoundStatus status = tally.outcome() == null ? RoundStatus.LAPSED : RoundStatus.CLOSED;
            end = new End(status, now, by, tally.outcome(), grounds, null, null, null);
        }
        return tally;
    }

    /** Whether approval by consent was proposed but failed, and no ordinary vote followed. Nothing is decided then. */
    private boolean consentFailed(EndedBy by) {
        return consentUntil() != null && (by == EndedBy.SESSION || by == EndedBy.DEADLINE);
    }

    public void adjourn(String grounds, @Nullable LocalDate until, Instant now) {
        requireOpen();
        if (isOver(now)) {
            throw new StateConflict("problem.round-over");
        }
        end = new End(RoundStatus.HELD, now, EndedBy.ADJOURNED, null, grounds, until, null, null);
    }

    /** Makes an adjourned round wait for a session instead of a date. */
    public void holdForSession() {
        requireAdjourned();
        end = new End(end.status(), end.at(), end.by(), null, end.grounds(), null, null, end.putOffTo());
    }

    /** Whether the round is adjourned and has not been resumed. */
    public boolean held() {
        return end.status() == RoundStatus.HELD && end.resumedAt() == null;
    }

    /** Whether the previous call had no quorum. Pages, the REST API, the history and minutes all use this frozen value. */
    public boolean isSecondCall() {
        return call().second();
    }

    /**
     * Whether the next round is a second call: after a call without a quorum, and after a second call that is or may still
     * be adjourned.
     */
    public boolean isFollowedBySecondCall() {
        return switch (end.status()) {
            case LAPSED -> !nobodyLeft();
            case HELD -> end.by() == EndedBy.SESSION || isSecondCall();
            case OPEN -> isSecondCall();
            default -> false;
        };
    }

    void requireAdjourned() {
        if (!held()) {
            throw new StateConflict("problem.round-not-adjourned");
        }
    }

    /** Records that an adjourned round was followed by a new one. */
    public void markResumed(Instant now) {
        requireAdjourned();
        end = new End(end.status(), end.at(), end.by(), null, end.grounds(), end.until(), now, end.putOffTo());
    }

    /** @param grounds why the matter was withdrawn, or null if the initiative ended */
    public void withdraw(@Nullable String grounds, Instant now) {
        requireOpen();
        end = new End(RoundStatus.WITHDRAWN, now, EndedBy.WITHDRAWN, null, grounds, null, null, null);
    }

    /** Like {@link #withdraw}, but the round may also be adjourned. The date of the adjournment stays on record. */
    public void recall(@Nullable String grounds, Instant now) {
        if (!held()) {
            requireOpen();
        }
        end = new End(RoundStatus.WITHDRAWN, now, EndedBy.WITHDRAWN, null, grounds, end.until(), null, null);
    }

    public boolean quorumIsOutOfReach() {
        return RemainingVotes.missing(this) != null;
    }

    public boolean waitsForAllPresent() {
        return call().inSession() && rule().waitForAllPresent();
    }

    /** The numbers of the candidates who have left the ballot. */
    public List<Integer> withdrawnOptions() {
        return List.copyOf(withdrawnOptions);
    }

    public void withdrawOptions(List<Integer> options) {
        withdrawnOptions.addAll(options);
    }

    /** The objections to recorded votes, oldest first. */
    public List<Objection> objections() {
        return objections.stream().sorted(Comparator.comparing(Objection::at)).toList();
    }

    public void add(Objection objection) {
        objections.add(objection);
    }

    void addPhoneVoter(PhoneVoter voter) {
        phoneVoters.add(voter);
    }

    /** The members for whom a phone vote was recorded in this seat. */
    public List<UUID> phoneVotersOf(UUID seat) {
        return phoneVoters.stream()
                .filter(it -> it.seat().equals(seat))
                .map(PhoneVoter::person)
                .toList();
    }

    /** Whether closing would count the phone vote of a member who has not been told of it. Only the deadline may do that. */
    public boolean hasUntoldPhoneVote() {
        return phoneVoters.stream().anyMatch(it -> !it.told() && seat(it.seat()).awaits(it.person()));
    }

    /** Null unless the round has ended with a disputed vote. */
    public @Nullable Dispute dispute() {
        return Dispute.of(this).orElse(null);
    }

    /** Whether the decision would differ if these seats had not voted. They still count as present in a session. */
    Dependence dependenceOn(Predicate<RollSeat> seats) {
        if (end.outcome() == null || roll.stream().noneMatch(seats)) {
            return Dependence.NONE;
        }
        Round without = new Round(
                start,
                roll.stream().map(it -> seats.test(it) ? it.with(null) : it).toList(),
                end,
                null,
                false);
        without.withdrawOptions(withdrawnOptions());
        Dependence dependence = POLICY.dependence(tally(), without.tally());
        return dependence == Dependence.NONE && !Objects.equals(chosen(), without.chosen())
                ? Dependence.OUTCOME
                : dependence;
    }

    /** Whether the deadline has passed, even if the round has not been closed yet. */
    public boolean isOver(Instant now) {
        return now.isAfter(deadline());
    }

    private void requireOpen() {
        if (!open()) {
            throw new StateConflict("problem.round-closed");
        }
    }

    public Tally tally() {
        ChoiceCount choice = choice();
        return choice == null ? countVotes() : choice.tally();
    }

    /** The tally if every present member who has not voted approved. Enough members must be present. */
    public Tally tallyIfSilentApprove() {
        return PresenceQuorum.requirePresence(
                POLICY.tally(
                        rule(),
                        call(),
                        roll.stream().map(RollSeat::tallyInputIfAgreeing).toList()),
                call(),
                roll);
    }

    /** The seats that are present, may vote and have not voted. */
    public List<RollSeat> silentSeats() {
        return roll.stream().filter(it -> it.votesInRoom() && !it.voted()).toList();
    }

    /** Whether everyone who is present and may vote has voted. */
    public boolean allPresentVoted() {
        return silentSeats().isEmpty();
    }

    /** The count of a choice, or null for a yes-or-no matter. */
    public @Nullable ChoiceCount choice() {
        Choice choice = item().choice();
        return choice == null
                ? null
                : ChoiceCount.of(
                        choice,
                        withdrawnOptions(),
                        rule(),
                        countVotes(),
                        secretVotes == null
                                ? roll.stream().flatMap(RollSeat::marks).toList()
                                : secretVotes.votes().stream()
                                        .map(it -> new ChoicePolicy.Marks(Set.copyOf(it.chosen()), false))
                                        .toList());
    }

    /** The names of the winning options; null for a yes-or-no matter, and until it is decided. */
    public @Nullable List<String> chosen() {
        ChoiceCount choice = choice();
        return choice == null || end.outcome() == null ? null : choice.chosen();
    }

    private Tally countVotes() {
        List<SeatVoteState> seats = roll.stream().map(RollSeat::tallyInput).toList();
        Tally tally = !secret()
                ? POLICY.tally(rule(), call(), seats)
                : secretVotes == null
                        ? SecretCount.sealed(rule(), call(), seats)
                        : SecretCount.opened(
                                rule(),
                                call(),
                                seats,
                                secretVotes.votes().stream()
                                        .map(BallotContent::vote)
                                        .toList());
        return end.status() == RoundStatus.CLOSED ? tally : PresenceQuorum.requirePresence(tally, call(), roll);
    }

    /** The roll must have this seat. */
    public RollSeat seat(UUID id) {
        return roll.stream().filter(it -> it.seat().equals(id)).findFirst().orElseThrow();
    }

    /** The seat that this person holds. */
    public Optional<RollSeat> seatOf(UUID person) {
        return roll.stream()
                .filter(seat -> !seat.vacated() && person.equals(seat.holder()))
                .findFirst();
    }

    /** The seat of which this person is the holder or substitute, or else the one that the person vacated. */
    public Optional<RollSeat> seatFor(UUID person) {
        return roll.stream().filter(seat -> seat.isOf(person)).min(Comparator.comparing(RollSeat::vacated));
    }

    public boolean open() {
        return end.status() == RoundStatus.OPEN;
    }

    public boolean nobodyLeft() {
        return end.by() == EndedBy.NOBODY_LEFT;
    }

    /** Conditions of the counted ballots, equal ones merged; none unless the outcome carries conditions. */
    public List<Condition> conditions() {
        if (end.outcome() != Outcome.APPROVED_WITH_CONDITIONS) {
            return List.of();
        }
        return proposedConditions();
    }

    /** The conditions of the counted ballots, open or secret, whether or not they were adopted. */
    public List<Condition> proposedConditions() {
        Stream<BallotContent> counted = secretVotes == null
                ? roll.stream().map(RollSeat::counted).filter(Objects::nonNull).map(Ballot::content)
                : secretVotes.votes().stream();
        return Condition.merged(counted.filter(it -> it.vote() == Vote.APPROVE_WITH_CONDITIONS)
                .flatMap(it -> it.conditions().stream())
                .toList());
    }

    /**
     * The reasons of the counted ballots, in seat order. Those of secret ballots are in alphabetical order and without the
     * vote.
     *
     * @param nobody the label that replaces the institution in a secret vote
     * @param noGrounds the text for a secret ballot that only names steps
     */
    public List<Remark> remarks(String nobody, String noGrounds) {
        Stream<Remark> secret = secretRemarks().stream()
                .map(it -> new Remark(nobody, null, Objects.requireNonNullElse(it.grounds(), noGrounds), it.steps()));
        Stream<Remark> known = roll.stream()
                .flatMap(seat -> Stream.ofNullable(seat.counted())
                        .flatMap(ballot -> Stream.ofNullable(ballot.grounds())
                                .map(it -> new Remark(seat.institution(), ballot.vote(), it, ballot.steps()))));
        return Stream.concat(secret, known).toList();
    }

    /** The remarks of a decided round, ordered and labelled by {@link Remark#bySide}. */
    public List<Remark> remarksBySide(UnaryOperator<String> texts) {
        Outcome outcome = end.outcome();
        return outcome == null
                ? List.of()
                : Remark.bySide(
                        remarks(texts.apply("council.secret"), texts.apply("council.secret.only-steps")),
                        outcome,
                        texts);
    }

    /** The reasons of secret ballots, separated from their votes. */
    public List<String> secretGrounds() {
        return secretVotes == null ? List.of() : secretVotes.grounds();
    }

    /** The same reasons, with the steps that they name. */
    public List<SecretRemark> secretRemarks() {
        return secretVotes == null ? List.of() : secretVotes.remarks();
    }

    List<List<String>> secretSteps() {
        return secretVotes == null ? List.of() : secretVotes.steps();
    }

    public UUID id() {
        return start.id();
    }

    public Item item() {
        return start.item();
    }

    public int number() {
        return start.number();
    }

    public CouncilRule rule() {
        return start.rule();
    }

    /** Version of the rule of the body that the round froze. */
    public int ruleVersion() {
        return start.ruleVersion();
    }

    public VoteCall call() {
        return start.call();
    }

    public String text() {
        return start.text();
    }

    public Instant openedAt() {
        return start.openedAt();
    }

    public Instant deadline() {
        return start.deadline();
    }

    public boolean secret() {
        return start.secret();
    }

    /** The anonymous votes in random order; null before a decision, and if the vote is not secret. */
    public @Nullable List<BallotContent> secretVotes() {
        return secretVotes == null ? null : secretVotes.votes();
    }

    public @Nullable Instant consentUntil() {
        return open() ? start.consentUntil() : null;
    }

    /** Unlike {@link #consentUntil}, it still answers after the round has ended. */
    boolean consentWasProposed() {
        return start.consentUntil() != null;
    }

    public List<RollSeat> roll() {
        return List.copyOf(roll);
    }

    public End end() {
        return end;
    }
}
