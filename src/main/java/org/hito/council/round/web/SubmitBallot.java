package org.hito.council.round.web;

import org.hito.command.CommandRoute;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.command.None;
import org.hito.command.SentForm;
import org.hito.council.round.CastBallot;
import org.hito.council.round.RoundContext;
import org.hito.platform.Permission;

/** Casts or changes a ballot directly on its round. The form depends on the round's item and is part of the round's page. */
@CommandRoute(
        name = "submit-ballot",
        summary = "Cast or change your ballot, with the data of the form vote-on-milestone or choose-among",
        page = "/rounds/{id}/ballot",
        api = "PUT /api/rounds/{id}/ballot",
        operation = "round_ballot",
        may = "ballot",
        customPage = true)
class SubmitBallot implements InputCommand<RoundContext, SentForm, None> {

    private final BallotBox ballots;
    private final CastBallot castBallot;

    SubmitBallot(BallotBox ballots, CastBallot castBallot) {
        this.ballots = ballots;
        this.castBallot = castBallot;
    }

    @Override
    public Permission permission(RoundContext context) {
        return context.asVoter();
    }

    @Override
    public Permission precondition(RoundContext context) {
        return castBallot.permission(context);
    }

    @Override
    public None execute(RoundContext context, SentForm input, InputCheck check) {
        CastBallot.Said said = ballots.read(context.round(), input);
        check.validate();
        castBallot.onRound(context, said);
        return None.NONE;
    }
}
