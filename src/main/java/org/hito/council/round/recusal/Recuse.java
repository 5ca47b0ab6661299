package org.hito.council.round.recusal;

import java.time.Instant;
import java.util.Optional;
import org.hito.command.CommandRoute;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.command.Irreversible;
import org.hito.command.None;
import org.hito.command.Redirect;
import org.hito.council.round.CouncilAuditWriter;
import org.hito.council.round.RecusalKind;
import org.hito.council.round.RollSeat;
import org.hito.council.round.Round;
import org.hito.council.round.RoundContext;
import org.hito.council.round.RoundWriter;
import org.hito.platform.Ids;
import org.hito.platform.Permission;
import org.hito.platform.problem.NotAllowed;

/**
 * The command with which a council member declares a conflict of interest in an open or adjourned vote. The member's seat then no longer
 * counts, and the member can no longer read the vote's documents. If the request names another seat, it instead claims
 * that this seat has a conflict, and the chair rules on the claim.
 */
@CommandRoute(
        name = "recuse",
        summary = "Declare your own conflict of interest or, with a seat, claim another member's",
        page = "/rounds/{id}/recusals",
        operation = "recusal_recuse",
        optionalBody = true,
        may = "recusal",
        notice = "council.round.recused")
@Irreversible("confirm.recuse")
public class Recuse implements InputCommand<RoundContext, RecusalRequest, None> {

    private final RoundWriter writer;
    private final RecusalFollowUp recusalFollowUp;
    private final CouncilAuditWriter auditLog;
    private final ClaimRecusal claims;
    private final EarlyRecusals early;

    Recuse(
            RoundWriter writer,
            RecusalFollowUp recusalFollowUp,
            CouncilAuditWriter auditLog,
            ClaimRecusal claims,
            EarlyRecusals early) {
        this.early = early;
        this.writer = writer;
        this.recusalFollowUp = recusalFollowUp;
        this.auditLog = auditLog;
        this.claims = claims;
    }

    @Override
    public Permission permission(RoundContext context) {
        return context.asVoter();
    }

    @Override
    public Permission precondition(RoundContext context) {
        return context.whileVotingOrAdjourned()
                .unless(ownSeat(context).isEmpty(), () -> new NotAllowed("problem.only-the-holder-recuses"))
                .unless(
                        context.round().held() && context.reader().documentsHidden(context.round()),
                        () -> new NotAllowed("problem.recused"));
    }

    @Override
    public None execute(RoundContext context, RecusalRequest input, InputCheck check) {
        if (input.seat() == null) {
            String grounds = check.grounds(input.grounds());
            check.validate();
            declare(context, grounds);
        } else {
            context.whileVoting().require();
            if (ownSeat(context).isEmpty()) {
                throw new NotAllowed("problem.not-your-seat");
            }
            String grounds = check.grounds(input.grounds());
            check.validate();
            claims.add(context, Ids.of(input.seat()), grounds);
        }
        return None.NONE;
    }

    @Override
    public Redirect redirect(RoundContext context, None result, Redirect standard) {
        return context.round().held() || ownSeat(context).orElseThrow().recused()
                ? standard
                : standard.notice("council.claim.made");
    }

    private void declare(RoundContext context, String grounds) {
        Round round = context.round();
        if (round.held()) {
            RollSeat own = ownSeat(context).orElseThrow();
            early.declare(round.item().id(), context.reader().person(), own.substitute(), own.institution(), grounds);
            return;
        }
        Instant now = context.reader().now();
        RollSeat.Recusal recusal = new RollSeat.Recusal(RecusalKind.DECLARED, grounds, now);
        RollSeat seat = round.replaceSeat(ownSeat(context).orElseThrow().recused(recusal));
        writer.recuse(round, seat, recusal);
        auditLog.recused(round, seat, recusal);
        recusalFollowUp.afterRecusal(round, seat, now);
    }

    private static Optional<RollSeat> ownSeat(RoundContext context) {
        return context.round().seatOf(context.reader().person());
    }
}
