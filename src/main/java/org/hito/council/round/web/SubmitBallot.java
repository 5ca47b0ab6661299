package org.hito.council.round.web;

import java.util.Arrays;
import java.util.Optional;
import java.util.UUID;
import org.hito.command.CommandRoute;
import org.hito.command.ETagSource;
import org.hito.command.FormDataRequest;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.command.None;
import org.hito.command.Versioned;
import org.hito.council.round.BallotContent;
import org.hito.council.round.RollSeat;
import org.hito.council.round.RoundContext;
import org.hito.council.round.ballot.CastBallot;
import org.hito.platform.Permission;

/**
 * The command that casts or changes a council member's ballot from the vote's page or REST endpoint, rather than from
 * the voting task. The form is a yes-or-no ballot or a choice among options, depending on the matter.
 */
@CommandRoute(
        name = "submit-ballot",
        summary = "Cast or change your ballot, with the data of the form vote-on-milestone or choose-among",
        page = "/rounds/{id}/ballot",
        api = "PUT /api/rounds/{id}/ballot",
        operation = "round_ballot",
        may = "ballot",
        customPage = true)
@ETagSource("/api/rounds/{id}")
class SubmitBallot implements InputCommand<RoundContext, FormDataRequest, None>, Versioned<RoundContext> {

    private final BallotForms ballots;
    private final CastBallot castBallot;

    SubmitBallot(BallotForms ballots, CastBallot castBallot) {
        this.ballots = ballots;
        this.castBallot = castBallot;
    }

    @Override
    public Permission permission(RoundContext context) {
        return context.asVoter();
    }

    /** The user's own ballot. For a secret ballot, or one that another person cast for the seat, only who cast it. */
    @Override
    public Object state(RoundContext context) {
        UUID person = context.reader().person();
        Optional<RollSeat> seat = context.round().seatFor(person);
        return Arrays.asList(
                context.round().id(),
                seat.map(RollSeat::voter).orElse(null),
                seat.map(RollSeat::ballot)
                        .filter(it -> !context.round().secret() && it.person().equals(person))
                        .map(it -> Arrays.asList(it.vote(), it.grounds(), it.conditions(), it.chosen(), it.steps()))
                        .orElse(null));
    }

    @Override
    public Permission precondition(RoundContext context) {
        return castBallot.permission(context);
    }

    @Override
    public None execute(RoundContext context, FormDataRequest input, InputCheck check) {
        BallotContent ballotContent = ballots.read(context.round(), input);
        check.validate();
        castBallot.onRound(context, ballotContent);
        return None.NONE;
    }
}
