package org.hito.council.session;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.hito.command.ApiView;
import org.hito.command.CommandRoute;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.command.None;
import org.hito.council.CouncilAuditEvents;
import org.hito.council.round.CouncilAuditWriter;
import org.hito.council.round.PhonedVotes;
import org.hito.council.round.PhonedVotes.PhonedVote;
import org.hito.council.round.Round;
import org.hito.council.round.RoundContext;
import org.hito.council.round.RoundPermissions;
import org.hito.platform.Permission;
import org.hito.platform.StateConflict;

/** A member objects that their vote by phone was recorded wrongly, so that it does not count. */
@CommandRoute(
        name = "object-to-vote",
        summary = "Object to how your vote by phone was recorded",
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

    ObjectToVote(PhonedVotes votes, CouncilAuditWriter auditLog, PhonedVotesOfRound phoned) {
        this.votes = votes;
        this.auditLog = auditLog;
        this.phoned = phoned;
    }

    @Override
    public Permission permission(RoundContext context) {
        return context.asVoter();
    }

    @Override
    public Permission precondition(RoundContext context) {
        return context.whileVoting()
                .unless(
                        mine(context.round(), context.reader().person()).isEmpty(),
                        () -> new StateConflict("problem.no-phoned-vote"));
    }

    @Override
    public None execute(RoundContext context, PhonedVoteRequest input, InputCheck check) {
        String objection = check.grounds(input.grounds());
        check.validate();
        Round round = context.round();
        RoundPermissions reader = context.reader();
        PhonedVote vote = mine(round, reader.person()).orElseThrow();
        votes.object(round.id(), vote.seat(), objection, reader.now());
        auditLog.phone(
                round,
                round.seatFor(reader.person()).orElseThrow(),
                CouncilAuditEvents.VOTE_PHONED_OBJECTED,
                objection);
        return None.NONE;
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
