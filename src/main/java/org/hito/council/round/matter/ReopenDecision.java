package org.hito.council.round.matter;

import java.util.UUID;
import org.hito.command.CommandRoute;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.command.ReasonRequest;
import org.hito.council.body.Bodies;
import org.hito.council.item.Item;
import org.hito.council.item.ItemKind;
import org.hito.council.item.Question;
import org.hito.council.round.CouncilAuditWriter;
import org.hito.council.round.Round;
import org.hito.council.round.RoundContext;
import org.hito.council.round.RoundList;
import org.hito.council.round.RoundStatus;
import org.hito.council.round.roll.EligibleOptions;
import org.hito.platform.Permission;
import org.hito.platform.problem.StateConflict;
import org.springframework.http.HttpStatus;

/**
 * The command with which the chair puts a council decision to the vote again, as a new matter that supersedes it.
 * Returns the new voting round. Only strategic matters can be reopened here; a milestone's own process decides when it
 * returns to the council.
 */
@CommandRoute(
        name = "reopen-decision",
        summary = "Put a closed decision to the vote again; returns the round of the new item",
        page = "/rounds/{id}/reopen",
        operation = "round_reopen",
        status = HttpStatus.CREATED,
        optionalBody = true,
        may = "reopen",
        notice = "council.round.reopened")
public class ReopenDecision implements InputCommand<RoundContext, ReasonRequest, Round> {

    private final PutToVote putToVote;
    private final CouncilAuditWriter auditLog;
    private final Bodies bodies;
    private final RoundList rounds;
    private final EligibleOptions options;

    ReopenDecision(
            PutToVote putToVote,
            CouncilAuditWriter auditLog,
            Bodies bodies,
            RoundList rounds,
            EligibleOptions options) {
        this.putToVote = putToVote;
        this.auditLog = auditLog;
        this.bodies = bodies;
        this.rounds = rounds;
        this.options = options;
    }

    @Override
    public Permission permission(RoundContext context) {
        return context.asChairToday();
    }

    @Override
    public Permission precondition(RoundContext context) {
        Round round = context.round();
        Item item = round.item();
        Permission permission = context.whileActive()
                .unless(item.kind() == ItemKind.YEAR, () -> new StateConflict("problem.year-not-reopened-here"))
                .unless(
                        item.kind() != ItemKind.STRATEGIC,
                        () -> new StateConflict("problem.milestone-not-reopened-here"))
                .unless(item.type().isFinal(), () -> new StateConflict("problem.decision-is-final"))
                .unless(round.end().status() != RoundStatus.CLOSED, () -> new StateConflict("problem.not-decided"));
        return permission.unless(
                permission.isGranted() && context.reader().successions().later().containsKey(item.id()),
                () -> StateConflict.harmless("problem.already-superseded"));
    }

    @Override
    public Round execute(RoundContext context, ReasonRequest input, InputCheck check) {
        String grounds = check.grounds(input.grounds());
        check.validate();
        Round round = context.round();
        Item item = round.item();
        UUID again = putToVote.execute(Question.again(
                item,
                item.id(),
                options.updated(item.body(), item.choice()),
                item.secret() && bodies.get(item.body()).rule().secretBallot()));
        auditLog.reopened(round, again, grounds);
        return rounds.last(again).orElseThrow();
    }
}
