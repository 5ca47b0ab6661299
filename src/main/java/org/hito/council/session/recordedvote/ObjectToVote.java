package org.hito.council.session.recordedvote;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.hito.command.ApiView;
import org.hito.command.CommandRoute;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.command.None;
import org.hito.command.Redirect;
import org.hito.council.CouncilAuditEvents;
import org.hito.council.round.CouncilAuditWriter;
import org.hito.council.round.Round;
import org.hito.council.round.RoundContext;
import org.hito.council.round.lifecycle.CloseRound;
import org.hito.council.round.recordedvote.Objections;
import org.hito.council.round.recordedvote.PhonedVotes;
import org.hito.council.round.recordedvote.PhonedVotes.PhonedVote;
import org.hito.platform.Permission;
import org.hito.platform.problem.StateConflict;

/**
 * A member objects to a vote that was recorded for her. While the round is open, her vote by phone then does not count. For
 * some time after its end she can object to a vote by phone or by show of hands, which changes no result.
 */
@CommandRoute(
        name = "object-to-vote",
        summary = "Object to a vote that was recorded for you, until 30 days after the round ends",
        page = "/rounds/{id}/phoned-votes/objection",
        operation = "phone_object",
        optionalBody = true,
        notice = "council.phone.objected")
class ObjectToVote
        implements InputCommand<RoundContext, PhonedVoteRequest, None>,
                ApiView<RoundContext, List<PhonedVotesOfRound.PhonedVoteView>> {

    private final PhonedVotes votes;
    private final CouncilAuditWriter auditLog;
    private final PhonedVotesOfRound phoned;
    private final Objections objections;
    private final RecordedVoteNotices notices;
    private final CloseRound closeRound;

    ObjectToVote(
            PhonedVotes votes,
            CouncilAuditWriter auditLog,
            PhonedVotesOfRound phoned,
            Objections objections,
            RecordedVoteNotices notices,
            CloseRound closeRound) {
        this.votes = votes;
        this.auditLog = auditLog;
        this.phoned = phoned;
        this.objections = objections;
        this.notices = notices;
        this.closeRound = closeRound;
    }

    @Override
    public Permission permission(RoundContext context) {
        boolean late = !context.round().open()
                && Objections.recordedFor(context.round(), context.reader().person())
                        .isPresent();
        return late ? Permission.granted() : context.asVoter();
    }

    @Override
    public Permission precondition(RoundContext context) {
        Round round = context.round();
        UUID person = context.reader().person();
        return round.open()
                ? context.whileVoting()
                        .unless(mine(round, person).isEmpty(), () -> new StateConflict("problem.no-phoned-vote"))
                : objections.latePermission(round, person, context.reader().now());
    }

    @Override
    public None execute(RoundContext context, PhonedVoteRequest input, InputCheck check) {
        String grounds = check.grounds(input.grounds());
        check.validate();
        Round round = context.round();
        UUID person = context.reader().person();
        Instant now = context.reader().now();
        if (round.open()) {
            UUID seat = mine(round, person).orElseThrow().seat();
            votes.recordObjection(round.id(), seat, grounds, now);
            objections.addInTime(round.id(), seat, person, grounds, now);
            auditLog.phone(
                    round, round.seatFor(person).orElseThrow(), CouncilAuditEvents.VOTE_PHONED_OBJECTED, grounds);
        } else {
            objections.addLate(round, person, grounds, now);
        }
        notices.objected(round, person);
        closeRound.ifSettled(round.id());
        return None.NONE;
    }

    @Override
    public Redirect redirect(RoundContext context, None result, Redirect standard) {
        return context.round().open() ? standard : standard.notice("council.objection.recorded-late");
    }

    @Override
    public List<PhonedVotesOfRound.PhonedVoteView> view(RoundContext context) {
        return phoned.of(context.round().id());
    }

    private Optional<PhonedVote> mine(Round round, UUID person) {
        return votes.of(round.id()).stream()
                .filter(it -> it.person().equals(person) && it.objection() == null)
                .findFirst();
    }
}
