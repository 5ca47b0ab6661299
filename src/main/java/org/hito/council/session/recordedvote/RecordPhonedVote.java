package org.hito.council.session.recordedvote;

import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import org.hito.command.ApiView;
import org.hito.command.CommandRoute;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.command.Redirect;
import org.hito.council.CouncilAuditEvents;
import org.hito.council.round.CouncilAuditWriter;
import org.hito.council.round.MatterHandlers;
import org.hito.council.round.RollSeat;
import org.hito.council.round.Round;
import org.hito.council.round.RoundAccess;
import org.hito.council.round.RoundContext;
import org.hito.council.round.RoundList;
import org.hito.council.round.RoundPermissions;
import org.hito.council.round.ballot.BallotSteps;
import org.hito.council.round.lifecycle.CloseRound;
import org.hito.council.round.recordedvote.PhonedVotes;
import org.hito.council.round.recordedvote.PhonedVotes.PhonedVote;
import org.hito.council.rule.Vote;
import org.hito.council.session.SessionAccess;
import org.hito.form.FieldError;
import org.hito.form.FormOption;
import org.hito.platform.Ids;
import org.hito.platform.Permission;
import org.hito.platform.problem.NotAllowed;
import org.hito.platform.problem.NotFound;
import org.hito.platform.problem.StateConflict;
import org.jspecify.annotations.Nullable;

/**
 * A secretary records a vote that a member gave by phone. The member is notified. The vote counts when the round closes, unless
 * the member objects or casts a ballot. After an objection, nobody can record that seat's vote again. The secretary can
 * also confirm that she has told the member, so that the round need not wait for a mail.
 */
@CommandRoute(
        name = "write-down-vote",
        summary = "Record a vote that a member gave by phone, or confirm that you told the member of it",
        page = "/rounds/{id}/phoned-votes",
        operation = "phone_write",
        optionalBody = true,
        may = "phone",
        notice = "council.phone.written")
class RecordPhonedVote
        implements InputCommand<RoundContext, PhonedVoteRequest, RecordPhonedVote.Recorded>,
                ApiView<RecordPhonedVote.Recorded, List<PhonedVotesOfRound.PhonedVoteView>> {

    record Recorded(UUID round, boolean told, boolean reachableByMail) {}

    /** Conditions cannot be given by phone, because the member must word them. */
    private static final Vote[] BY_PHONE = {Vote.APPROVE, Vote.RETURN, Vote.REJECT, Vote.ABSTAIN};

    private final RoundAccess access;
    private final SessionAccess sessions;
    private final PhonedVotes votes;
    private final CouncilAuditWriter auditLog;
    private final RecordedVoteNotices notices;
    private final PhonedVotesOfRound phoned;
    private final MatterHandlers matters;
    private final RoundList rounds;
    private final CloseRound closeRound;

    RecordPhonedVote(
            RoundAccess access,
            SessionAccess sessions,
            PhonedVotes votes,
            CouncilAuditWriter auditLog,
            RecordedVoteNotices notices,
            PhonedVotesOfRound phoned,
            MatterHandlers matters,
            RoundList rounds,
            CloseRound closeRound) {
        this.access = access;
        this.sessions = sessions;
        this.votes = votes;
        this.auditLog = auditLog;
        this.notices = notices;
        this.phoned = phoned;
        this.matters = matters;
        this.rounds = rounds;
        this.closeRound = closeRound;
    }

    /** A person who votes in the round may not record the votes of others, and nobody records those on their own request. */
    @Override
    public Permission permission(RoundContext context) {
        return Permission.granted()
                .unless(
                        isOpenInWriting(context)
                                && !mayRecord(context.round(), context.reader().person()),
                        () -> new NotAllowed("problem.secretary-writes-votes"))
                .and(
                        isOpenInWriting(context)
                                ? matters.conductOfVote(
                                        context.round().item(), context.reader().person())
                                : Permission.granted());
    }

    @Override
    public Permission precondition(RoundContext context) {
        Round round = context.round();
        return Permission.granted()
                .unless(!isOpenInWriting(context), () -> new StateConflict("problem.round-closed"))
                .unless(round.item().choice() != null, () -> new StateConflict("problem.choice-by-hand"))
                .unless(round.secret(), () -> new StateConflict("problem.secret-vote"))
                .unless(
                        round.roll().stream().noneMatch(RollSeat::awaited),
                        () -> new StateConflict("problem.seat-does-not-vote"));
    }

    @Override
    public Recorded execute(RoundContext context, PhonedVoteRequest input, InputCheck check) {
        String seat = check.text("seat", input.seat(), 36);
        boolean told = Boolean.TRUE.equals(input.told());
        if (told && input.vote() == null) {
            check.validate();
            return confirmTold(context, Ids.of(seat, "problem.seat-not-found"));
        }
        Vote vote = check.choice("vote", input.vote(), BY_PHONE);
        String grounds = check.optionalGrounds(input.grounds());
        check.between(
                Set.of("seat", "vote", "grounds"),
                () -> vote.needsGrounds() && grounds == null
                        ? List.of(FieldError.of("grounds", "required"))
                        : List.of());
        List<String> steps = vote == Vote.RETURN ? steps(context.round(), input.steps(), check) : List.of();
        check.validate();
        UUID seatId = Ids.of(seat, "problem.seat-not-found");
        UUID member = write(context.round(), context.reader(), seatId, vote, grounds, steps);
        return told
                ? confirmTold(context, seatId)
                : new Recorded(
                        context.round().id(),
                        false,
                        notices.unreachable(Set.of(member)).isEmpty());
    }

    private Recorded confirmTold(RoundContext context, UUID seat) {
        Round round = context.round();
        PhonedVote vote = votes.of(round.id()).stream()
                .filter(it -> it.seat().equals(seat)
                        && it.objection() == null
                        && round.seat(seat).awaits(it.person()))
                .findFirst()
                .orElseThrow(() -> new StateConflict("problem.seat-has-no-phone-vote"));
        if (!vote.writtenBy().equals(context.reader().person())) {
            throw new NotAllowed("problem.recorder-confirms");
        }
        if (vote.told() == null) {
            votes.recordTold(round.id(), vote.person(), vote.vote(), vote.at(), PhonedVotes.Told.BY_RECORDER);
            auditLog.phone(round, round.seat(seat), CouncilAuditEvents.VOTE_PHONED_TOLD, null);
        }
        closeRound.ifSettled(round.id());
        return new Recorded(round.id(), true, false);
    }

    @Override
    public Redirect redirect(RoundContext context, Recorded result, Redirect standard) {
        if (result.told()) {
            return standard.notice("council.phone.confirmed");
        }
        return result.reachableByMail() ? standard : standard.notice("council.phone.written.not-mailed", "warm");
    }

    @Override
    public List<PhonedVotesOfRound.PhonedVoteView> view(Recorded result) {
        return phoned.of(result.round());
    }

    private List<String> steps(Round round, @Nullable List<String> sent, InputCheck check) {
        if (sent == null) {
            return List.of();
        }
        List<String> offered = matters.of(round.item()).repeatableSteps(round.item()).stream()
                .map(FormOption::value)
                .toList();
        if (!offered.containsAll(sent)) {
            check.add(FieldError.of(BallotSteps.KEY, "option"));
        }
        return offered.stream().filter(sent::contains).toList();
    }

    private UUID write(
            Round round,
            RoundPermissions reader,
            UUID seatId,
            Vote vote,
            @Nullable String grounds,
            List<String> steps) {
        RollSeat seat = round.roll().stream()
                .filter(it -> it.seat().equals(seatId))
                .findFirst()
                .orElseThrow(() -> new NotFound("problem.seat-not-found"));
        if (!seat.awaited()) {
            throw new StateConflict(seat.voted() ? "problem.seat-has-voted" : "problem.seat-does-not-vote");
        }
        if (hasObjected(round, seat)) {
            throw new StateConflict("problem.phone-vote-objected");
        }
        UUID holder = Objects.requireNonNull(seat.holder());
        boolean again = round.phoneVotersOf(seatId).contains(holder);
        PhonedVote recorded =
                new PhonedVote(seatId, holder, vote, grounds, steps, reader.person(), reader.now(), null, null, again);
        votes.put(round.id(), recorded);
        auditLog.phone(
                round, seat, again ? CouncilAuditEvents.VOTE_PHONED_AGAIN : CouncilAuditEvents.VOTE_PHONED, null);
        notices.phoned(round, recorded);
        return holder;
    }

    private static boolean isOpenInWriting(RoundContext context) {
        Round round = context.round();
        return round.open()
                && !round.call().inSession()
                && !context.reader().now().isAfter(round.deadline());
    }

    private boolean mayRecord(Round round, UUID person) {
        return round.seatFor(person).isEmpty()
                && (access.organisesSessionOn(round.item(), person)
                        || sessions.canActAsSecretary(person, round.item().body()));
    }

    /** A member's objection also holds when the council is called again on the matter. */
    private boolean hasObjected(Round round, RollSeat seat) {
        return round.objections().stream().anyMatch(it -> it.seat().equals(seat.seat()))
                || rounds.ofItem(round.item().id()).stream()
                        .filter(it -> !it.call().inSession())
                        .flatMap(it -> it.objections().stream())
                        .anyMatch(it -> it.person().equals(seat.holder()));
    }
}
