package org.hito.council.round.recusal;

import java.util.Optional;
import java.util.UUID;
import org.hito.command.CommandRoute;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.command.Irreversible;
import org.hito.command.None;
import org.hito.command.Redirect;
import org.hito.command.SubjectLoader;
import org.hito.command.Target;
import org.hito.council.round.CouncilAuditWriter;
import org.hito.council.round.RecusalClaim;
import org.hito.council.round.RecusalKind;
import org.hito.council.round.RollSeat;
import org.hito.council.round.Round;
import org.hito.council.round.RoundContext;
import org.hito.council.round.RoundContextLoader;
import org.hito.council.round.RoundPermissions;
import org.hito.council.round.RoundWriter;
import org.hito.platform.Ids;
import org.hito.platform.Permission;
import org.hito.platform.problem.NotAllowed;
import org.hito.platform.problem.NotFound;
import org.hito.platform.problem.StateConflict;
import org.jspecify.annotations.Nullable;

/**
 * The command with which the chair upholds or dismisses, with reasons, a claim that a council member has a conflict of
 * interest. If the claim is upheld, that member is excluded from the vote.
 */
@CommandRoute(
        name = "rule-on-recusal",
        summary = "Uphold or dismiss a claimed conflict of interest",
        page = "/rounds/{id}/recusals/{claim}/ruling",
        operation = "recusal_rule",
        notice = "council.claim.dismissed")
@Irreversible("confirm.rule-on-recusal")
public class RuleOnRecusal
        implements InputCommand<RuleOnRecusal.ClaimOnRound, RecusalRulingRequest, None>,
                SubjectLoader<RuleOnRecusal.ClaimOnRound> {

    private final RoundWriter writer;
    private final RecusalFollowUp recusalFollowUp;
    private final CouncilAuditWriter auditLog;
    private final RoundContextLoader contextLoader;

    RuleOnRecusal(
            RoundWriter writer,
            RecusalFollowUp recusalFollowUp,
            CouncilAuditWriter auditLog,
            RoundContextLoader contextLoader) {
        this.writer = writer;
        this.recusalFollowUp = recusalFollowUp;
        this.auditLog = auditLog;
        this.contextLoader = contextLoader;
    }

    private record Claimed(RollSeat seat, RecusalClaim claim) {}

    /** @param claim the id from the path, which need not be a claim of this round */
    public record ClaimOnRound(RoundContext context, UUID claim) {

        private Optional<Claimed> find() {
            return context.round().roll().stream()
                    .flatMap(seat -> seat.claims().stream().map(it -> new Claimed(seat, it)))
                    .filter(it -> it.claim().id().equals(claim))
                    .findFirst();
        }
    }

    @Override
    public ClaimOnRound find(Target target) {
        return new ClaimOnRound(contextLoader.find(target), Ids.of(target.text("claim")));
    }

    @Override
    public ClaimOnRound lock(Target target) {
        return new ClaimOnRound(contextLoader.lock(target), Ids.of(target.text("claim")));
    }

    @Override
    public @Nullable String title(ClaimOnRound subject) {
        return contextLoader.title(subject.context());
    }

    @Override
    public String page(ClaimOnRound subject) {
        return contextLoader.page(subject.context());
    }

    @Override
    public Permission permission(ClaimOnRound subject) {
        RoundContext context = subject.context();
        Optional<Claimed> forAnother = subject.find()
                .filter(it -> !RecusalArbiters.on(context, it.seat(), it.claim().claimedBy())
                        .equals(Optional.of(context.reader().person())));
        return Permission.granted()
                .unless(forAnother.isPresent(), () -> new NotAllowed("problem.not-the-one-who-rules"));
    }

    @Override
    public Permission precondition(ClaimOnRound subject) {
        return subject.find()
                .map(it -> subject.context()
                        .whileRunning()
                        .unless(
                                !it.claim().open() || it.seat().recused(),
                                () -> StateConflict.harmless("problem.claim-ruled")))
                .orElseGet(() -> Permission.granted().unless(true, () -> new NotFound("problem.claim-not-found")));
    }

    @Override
    public None execute(ClaimOnRound subject, RecusalRulingRequest input, InputCheck check) {
        boolean upheld = check.choice("ruling", input.ruling(), RecusalRulingRequest.Choice.values())
                == RecusalRulingRequest.Choice.UPHELD;
        String reasons = check.grounds(input.grounds());
        check.validate();
        Round round = subject.context().round();
        RoundPermissions reader = subject.context().reader();
        Claimed claimed = subject.find().orElseThrow();
        RecusalClaim.Ruling ruling = new RecusalClaim.Ruling(upheld, reader.person(), reasons, reader.now());
        RecusalClaim claim = claimed.claim().ruled(ruling);
        RollSeat seat = round.replaceSeat(claimed.seat().ruled(claim));
        writer.rule(claim, ruling);
        if (upheld) {
            RollSeat.Recusal recusal = new RollSeat.Recusal(RecusalKind.CLAIMED, reasons, reader.now());
            seat = round.replaceSeat(seat.recused(recusal));
            writer.recuse(round, seat, recusal);
        }
        auditLog.ruled(round, seat, claim, ruling);
        if (upheld) {
            recusalFollowUp.afterRecusal(round, seat, reader.now());
        }
        return None.NONE;
    }

    @Override
    public Redirect redirect(ClaimOnRound subject, None result, Redirect standard) {
        return subject.find().orElseThrow().seat().recused() ? standard.notice("council.claim.upheld") : standard;
    }
}
