package org.hito.council.round;

import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.council.item.Item;
import org.hito.council.round.Ballot.Way;
import org.hito.council.round.CastBallot.Said;
import org.hito.council.rule.BallotsShown;
import org.hito.council.rule.Call;
import org.hito.council.rule.Choice;
import org.hito.council.rule.ChoiceCount;
import org.hito.council.rule.ChoicePolicy;
import org.hito.council.rule.CouncilRule;
import org.hito.council.rule.Outcome;
import org.hito.council.rule.Reason;
import org.hito.council.rule.SeatStanding;
import org.hito.council.rule.SecretCount;
import org.hito.council.rule.Tally;
import org.hito.council.rule.TallyPolicy;
import org.hito.council.rule.Vote;
import org.hito.platform.NotAllowed;
import org.hito.platform.Permission;
import org.hito.platform.StateMoved;
import org.jspecify.annotations.Nullable;

/**
 * One call of a body on an item, with the seats, the rule and the text frozen when it opened. Its row is locked before any
 * change, and whether it is open is asked with the lock in hand.
 */
public final class Round {

    private static final TallyPolicy POLICY = new TallyPolicy();

    private final Start start;
    private final List<RollSeat> roll;
    private End end;
    private Ballot.@Nullable InSecret secretVotes;
    private final boolean stillOpen;
    private final SortedSet<Integer> withdrawnOptions = new TreeSet<>();

    /**
     * @param secretVotes what was voted in secret, by nobody; null before the end, and where the vote is not secret
     * @param stillOpen read as of an earlier day, and open today as well
     */
    Round(Start start, List<RollSeat> roll, End end, Ballot.@Nullable InSecret secretVotes, boolean stillOpen) {
        this.stillOpen = stillOpen;
        this.start = start;
        this.roll = new ArrayList<>(roll);
        this.end = end;
        this.secretVotes = secretVotes;
    }

    /**
     * What a round froze when it opened.
     *
     * @param ruleVersion version of the rule of the body
     * @param consentUntil until when an objection keeps the point from being taken as approved, or null
     * @param secret nobody learns who votes what, and until the end nothing is counted
     */
    public record Start(
            UUID id,
            Item item,
            int number,
            CouncilRule rule,
            int ruleVersion,
            Call call,
            String text,
            Instant openedAt,
            Instant deadline,
            @Nullable Instant consentUntil,
            boolean secret) {}

    /**
     * How a round stands or ended.
     *
     * @param grounds of an adjournment or of a closing by hand
     * @param until day on which an adjourned round is called again, or null until resumed by hand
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

        static final End OPEN = new End(RoundStatus.OPEN, null, null, null, null, null, null, null);

        /** The message key of the status. A written vote that was moved to a session is not called adjourned. */
        public String label() {
            return movedToSession() ? "council.round.on-agenda" : "RoundStatus." + status.called(by);
        }

        public boolean movedToSession() {
            return status == RoundStatus.HELD && putOffTo != null;
        }
    }

    /**
     * What casting did.
     *
     * @param first the seat had not voted
     * @param before the ballot that said something else, or null for a first one and in a secret vote
     * @param changed false if the same was said again in the same way
     */
    public record Cast(RollSeat seat, boolean first, @Nullable Ballot before, boolean changed) {}

    /** Puts the ballot of the seat that this person holds or stands in for. */
    Cast cast(UUID person, Said said, Way way, Instant now) {
        takesBallotOf(person, now).require();
        said.mustAnswer(item().choice());
        if (said.chosen().stream().anyMatch(withdrawnOptions::contains)) {
            throw new StateMoved("problem.candidate-withdrawn");
        }
        RollSeat seat = seatFor(person).orElseThrow();
        if (secret()) {
            return new Cast(put(seat.inSecret(person)), !seat.hasCast(), null, true);
        }
        Ballot before = seat.ballot();
        if (before != null && before.repeats(said, way)) {
            return new Cast(seat, false, before, false);
        }
        Instant castAt = before == null ? now : before.castAt();
        RollSeat after = put(seat.with(new Ballot(
                person,
                said.vote(),
                said.grounds(),
                said.conditions(),
                said.chosen(),
                way,
                castAt,
                before == null ? null : now,
                null)));
        return new Cast(after, before == null, before == null || before.says(said) ? null : before, true);
    }

    /** Leave to vote: of holder and substitute, the first who does is the one who may change the ballot. */
    Permission takesBallotOf(UUID person, Instant now) {
        return hears(person, now)
                .unless(
                        seatFor(person)
                                .map(RollSeat::voter)
                                .filter(before -> !before.equals(person))
                                .isPresent(),
                        () -> new StateMoved("problem.seat-has-voted"));
    }

    /** Leave to prepare the vote for such a seat: also while the item waits to be taken up again, at a session for instance. */
    Permission prepares(UUID person, Instant now) {
        return held() ? seated(person) : hears(person, now);
    }

    /** Whether the person holds a seat that may vote, or stands in for one. */
    Permission seated(UUID person) {
        Optional<RollSeat> seat = seatFor(person);
        return Permission.granted()
                .unless(
                        seat.filter(it -> it.admits(person)).isEmpty(),
                        () -> new NotAllowed(whyNotSeated(person).orElse("problem.not-your-seat")))
                .unless(seat.filter(RollSeat::recused).isPresent(), () -> new NotAllowed("problem.recused"));
    }

    /** The message key that explains why a current or former member has no vote in this round. It is empty for everyone else. */
    public Optional<String> whyNotSeated(UUID person) {
        if (roll.stream().anyMatch(it -> it.admits(person))) {
            return Optional.empty();
        }
        return roll.stream()
                .filter(it -> it.isHeldTodayBy(person))
                .findFirst()
                .map(it -> it.voted()
                        ? "problem.predecessor-voted"
                        : it.mayVote() ? "problem.successor-excluded" : "problem.seat-not-on-roll")
                .or(() -> seatFor(person).map(it -> "problem.no-longer-seated"));
    }

    /** Leave to speak for a seat that one holds or stands in for: one that may vote, while ballots are taken. */
    Permission hears(UUID person, Instant now) {
        return seated(person).and(running(now));
    }

    /** The round is open and its deadline has not passed. */
    Permission running(Instant now) {
        return Permission.granted()
                .unless(!open(), () -> new StateMoved("problem.round-closed"))
                .unless(isOver(now), () -> new StateMoved("problem.round-over"));
    }

    /** Takes the place of the same seat as it stood before. */
    public RollSeat put(RollSeat changed) {
        roll.replaceAll(seat -> seat.seat().equals(changed.seat()) ? changed : seat);
        return changed;
    }

    /**
     * Notes which seats attend; in a session only. A director who sits there for a member is in the room and votes for nobody on an own
     * item, so that the seat does not attend.
     *
     * @param sitting who sits there now, by seat
     */
    void attend(Map<UUID, UUID> sitting) {
        mustBeOpen();
        if (!call().inSession()) {
            throw new StateMoved("problem.not-in-session");
        }
        roll.replaceAll(seat -> seat.attending(Optional.ofNullable(sitting.get(seat.seat()))
                .filter(it -> seat.admits(it) || seat.voted() && !seat.isOf(it) && seat.isHeldTodayBy(it))
                .isPresent()));
    }

    /** The secret vote ends with a quorum: what was voted, in the order of a lot. */
    void opened(List<Said> votes) {
        mustBeOpen();
        secretVotes = Ballot.InSecret.of(votes, null);
    }

    /** Secret ballots that nobody can read any more were not cast. */
    void withoutSecretBallots() {
        mustBeOpen();
        roll.replaceAll(seat -> seat.inSecret(null));
    }

    /**
     * Closes with the count as it stands: resolved with a quorum, lapsed without. What a session leaves without a quorum
     * stays with the body until it is called again.
     */
    Tally close(EndedBy by, @Nullable String grounds, Instant now) {
        mustBeOpen();
        Tally tally = tally();
        if (tally.seats() == 0) {
            end = new End(RoundStatus.LAPSED, now, EndedBy.NOBODY_LEFT, null, grounds, null, null, null);
        } else if (call().inSession() && (tally.outcome() == null || onlySilent(by))) {
            end = new End(RoundStatus.HELD, now, EndedBy.SESSION, null, grounds, null, null, null);
        } else {
            RoundStatus status = tally.outcome() == null ? RoundStatus.LAPSED : RoundStatus.CLOSED;
            end = new End(status, now, by, tally.outcome(), grounds, null, null, null);
        }
        return tally;
    }

    /** It was to be carried without objection, silence did not carry it, and nobody was asked to vote: nothing is decided. */
    private boolean onlySilent(EndedBy by) {
        return consentUntil() != null && (by == EndedBy.SESSION || by == EndedBy.DEADLINE);
    }

    void adjourn(String grounds, @Nullable LocalDate until, Instant now) {
        mustBeOpen();
        if (isOver(now)) {
            throw new StateMoved("problem.round-over");
        }
        end = new End(RoundStatus.HELD, now, EndedBy.ADJOURNED, null, grounds, until, null, null);
    }

    /** An adjourned round waits for a session instead of a day. */
    void holdForSession() {
        mustBeHeld();
        end = new End(end.status(), end.at(), end.by(), null, end.grounds(), null, null, end.putOffTo());
    }

    /** Put off, and not taken up again since. */
    public boolean held() {
        return end.status() == RoundStatus.HELD && end.resumedAt() == null;
    }

    /** The call before had no quorum. Page, interface, history and minutes all say what the round itself froze. */
    public boolean isSecondCall() {
        return call().second();
    }

    /** A call without a quorum is followed by a second one; what is put off in between, or is about to be, stays a second one. */
    public boolean isFollowedBySecondCall() {
        return switch (end.status()) {
            case LAPSED -> !nobodyLeft();
            case HELD -> end.by() == EndedBy.SESSION || isSecondCall();
            case OPEN -> isSecondCall();
            default -> false;
        };
    }

    void mustBeHeld() {
        if (!held()) {
            throw new StateMoved("problem.round-not-adjourned");
        }
    }

    /** Notes that an adjourned round was followed by a new one. */
    void resumed(Instant now) {
        mustBeHeld();
        end = new End(end.status(), end.at(), end.by(), null, end.grounds(), end.until(), now, end.putOffTo());
    }

    /** @param grounds why the question was taken back, or null where the initiative ended */
    void withdraw(@Nullable String grounds, Instant now) {
        mustBeOpen();
        end = new End(RoundStatus.WITHDRAWN, now, EndedBy.WITHDRAWN, null, grounds, null, null, null);
    }

    /** Like {@link #withdraw}, but the round may also be adjourned. The date of the adjournment stays on record. */
    void recall(String grounds, Instant now) {
        if (!held()) {
            mustBeOpen();
        }
        end = new End(RoundStatus.WITHDRAWN, now, EndedBy.WITHDRAWN, null, grounds, end.until(), null, null);
    }

    /** Whether the person chairs the body today and is impartial. */
    boolean isChairedBy(UUID person) {
        return roll.stream().anyMatch(seat -> seat.chairsToday() && seat.isHeldTodayBy(person)) && isImpartial(person);
    }

    /**
     * Whether the person may preside over this vote, even without a ballot of their own. A successor who was kept off the roll is an author
     * of the item or has a conflict of interest.
     */
    boolean isImpartial(UUID person) {
        return seatFor(person)
                .map(seat -> !seat.recused())
                .orElseGet(() -> !person.equals(item().submitter())
                        && roll.stream().noneMatch(seat -> seat.vacated() && seat.isHeldTodayBy(person)));
    }

    public boolean quorumIsOutOfReach() {
        return VotesLeft.missing(this) != null;
    }

    boolean waitsForAllPresent() {
        return call().inSession() && rule().waitForAllPresent();
    }

    /** The numbers of the candidates who have left the ballot. */
    public List<Integer> withdrawnOptions() {
        return List.copyOf(withdrawnOptions);
    }

    void withdrawOptions(List<Integer> options) {
        withdrawnOptions.addAll(options);
    }

    /** The conflicts of interest that carry over to the next round on the matter, by person. None does if nobody was left to vote. */
    Map<UUID, RollSeat.Recusal> lastingConflicts() {
        Map<UUID, RollSeat.Recusal> conflicts = new HashMap<>();
        for (RollSeat seat : roll) {
            RollSeat.Recusal recusal = seat.recusal();
            if (!nobodyLeft() && recusal != null && recusal.kind().closesPapers()) {
                conflicts.put(seat.holder(), recusal);
            }
        }
        return conflicts;
    }

    /** The time to vote has passed, whether or not somebody has closed the round since. */
    boolean isOver(Instant now) {
        return now.isAfter(deadline());
    }

    private void mustBeOpen() {
        if (!open()) {
            throw new StateMoved("problem.round-closed");
        }
    }

    public Tally tally() {
        ChoiceCount choice = choice();
        return choice == null ? counted() : choice.tally();
    }

    /** The count if everybody who is there and has not voted agreed; they have to be enough in the room. */
    public Tally ifSilentAgree() {
        return InRoom.asked(
                POLICY.tally(
                        rule(), call(), roll.stream().map(RollSeat::agreeing).toList()),
                call(),
                roll);
    }

    /** Seats that are there, may vote and have not. */
    List<RollSeat> silent() {
        return roll.stream().filter(it -> it.votesInRoom() && !it.voted()).toList();
    }

    /** The count of an item that asks to choose, else null. */
    public @Nullable ChoiceCount choice() {
        Choice choice = item().choice();
        return choice == null
                ? null
                : ChoiceCount.of(
                        choice,
                        withdrawnOptions(),
                        rule(),
                        counted(),
                        secretVotes == null
                                ? roll.stream().flatMap(RollSeat::marks).toList()
                                : secretVotes.votes().stream()
                                        .map(it -> new ChoicePolicy.Marks(Set.copyOf(it.chosen()), false))
                                        .toList());
    }

    /** Names of what was chosen; null where the item is decided by yes or no, and until it is decided. */
    public @Nullable List<String> chosen() {
        ChoiceCount choice = choice();
        return choice == null || end.outcome() == null ? null : choice.chosen();
    }

    private Tally counted() {
        List<SeatStanding> seats = roll.stream().map(RollSeat::standing).toList();
        Tally tally = !secret()
                ? POLICY.tally(rule(), call(), seats)
                : secretVotes == null
                        ? SecretCount.sealed(rule(), call(), seats)
                        : SecretCount.opened(
                                rule(),
                                call(),
                                seats,
                                secretVotes.votes().stream().map(Said::vote).toList());
        return end.status() == RoundStatus.CLOSED ? tally : InRoom.asked(tally, call(), roll);
    }

    private List<Reason> verdict() {
        ChoiceCount choice = choice();
        return choice == null ? tally().verdict() : choice.verdict();
    }

    /** What is still possible, or what came of it: the sentences that page, interface, history and minutes print. */
    public List<Reason> sentences() {
        return sentences(countIsSealed());
    }

    /** @param sealed whether the count is kept from their reader */
    public List<Reason> sentences(boolean sealed) {
        return switch (end.status()) {
            case OPEN -> withMissingVoters(sealed ? tally().quorumOnly(whySealed()) : tally().reasons());
            case CLOSED, LAPSED -> verdict();
            case HELD ->
                end.by() != EndedBy.SESSION
                        ? List.of(Reason.of(
                                end.movedToSession() ? "council.round.moved-to-session" : "council.round.held"))
                        : start.consentUntil() != null && tally().quorum()
                                ? List.of(Reason.of("council.consent.too-few"))
                                : tally().withoutQuorum();
            case WITHDRAWN ->
                List.of(Reason.of(end.grounds() == null ? "council.round.withdrawn" : "council.round.taken-back"));
        };
    }

    private List<Reason> withMissingVoters(List<Reason> sentences) {
        int missing = waitsForAllPresent() ? silent().size() : 0;
        return missing == 0
                ? sentences
                : Stream.concat(sentences.stream(), Stream.of(Reason.of("council.tally.waits-for-present", missing)))
                        .toList();
    }

    /** The rule that it froze, as page, interface and proof tell it. */
    public List<Reason> ruleInWords() {
        return secret() ? rule().inWordsOfSecretVote() : rule().inWords();
    }

    private String whySealed() {
        return secret() || rule().ballotsShown() == BallotsShown.AT_CLOSING
                ? "council.tally.counted-at-closing"
                : "council.tally.compared-at-closing";
    }

    /**
     * Until the closing not even the count is told; of a secret vote that ends without a decision it never is. Where only the count is
     * told at once, that of an earlier day is not: held against who had voted by then, it would tell who voted what.
     */
    public boolean countIsSealed() {
        if (secret()) {
            return secretVotes == null;
        }
        return open() && (rule().ballotsShown() == BallotsShown.AT_CLOSING || stillOpen && !ballotsAreShown());
    }

    /** Who voted what is told to everybody who sees the round. */
    public boolean ballotsAreShown() {
        return !open() || rule().ballotsShown() == BallotsShown.AT_ONCE;
    }

    /** The seat that this person holds. */
    public Optional<RollSeat> seatOf(UUID person) {
        return roll.stream()
                .filter(seat -> !seat.vacated() && person.equals(seat.holder()))
                .findFirst();
    }

    /** The seat that this person holds or stands in for, or else the one that the person vacated. */
    public Optional<RollSeat> seatFor(UUID person) {
        return roll.stream().filter(seat -> seat.isOf(person)).min(Comparator.comparing(RollSeat::vacated));
    }

    /** The papers are closed to whoever has a conflict of interest, and to the substitute of such a seat. */
    public boolean papersClosedTo(UUID person) {
        return seatFor(person)
                .map(RollSeat::recusal)
                .filter(recusal -> recusal.kind().closesPapers())
                .isPresent();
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
        Stream<Said> counted = secretVotes == null
                ? roll.stream().map(RollSeat::counted).filter(Objects::nonNull).map(Ballot::said)
                : secretVotes.votes().stream();
        return Condition.merged(counted.filter(it -> it.vote() == Vote.APPROVE_WITH_CONDITIONS)
                .flatMap(it -> it.conditions().stream())
                .toList());
    }

    /**
     * Grounds of the counted ballots, in the order of the seats; of secret ones in the order of the alphabet, and without the vote.
     *
     * @param nobody what stands for the institution in a secret vote
     */
    public List<Remark> remarks(String nobody) {
        Stream<Remark> secret = secretGrounds().stream().map(it -> new Remark(nobody, null, it));
        Stream<Remark> known = roll.stream()
                .flatMap(seat -> Stream.ofNullable(seat.counted()).flatMap(ballot -> Stream.ofNullable(ballot.grounds())
                        .map(it -> new Remark(seat.institution(), ballot.vote(), it))));
        return Stream.concat(secret, known).toList();
    }

    /** Grounds of secret ballots, apart from their votes. */
    public List<String> secretGrounds() {
        return secretVotes == null ? List.of() : secretVotes.grounds();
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

    public Call call() {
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

    /** Nobody learns who votes what. */
    public boolean secret() {
        return start.secret();
    }

    /** What was voted in secret, by nobody and in the order of a lot; null before a decision, and where the vote is not secret. */
    public @Nullable List<Said> secretVotes() {
        return secretVotes == null ? null : secretVotes.votes();
    }

    public @Nullable Instant consentUntil() {
        return open() ? start.consentUntil() : null;
    }

    public List<RollSeat> roll() {
        return List.copyOf(roll);
    }

    public End end() {
        return end;
    }
}
