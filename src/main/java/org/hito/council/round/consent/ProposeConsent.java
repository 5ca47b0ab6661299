package org.hito.council.round.consent;

import java.util.Objects;
import org.hito.command.ButtonCommand;
import org.hito.command.CommandRoute;
import org.hito.command.None;
import org.hito.command.Redirect;
import org.hito.council.item.Item;
import org.hito.council.round.MatterHandlers;
import org.hito.council.round.RollSeat;
import org.hito.council.round.Round;
import org.hito.council.round.RoundAccess;
import org.hito.council.round.RoundContext;
import org.hito.council.round.SessionLookup;
import org.hito.council.rule.Outcome;
import org.hito.council.rule.Vote;
import org.hito.platform.Permission;
import org.hito.platform.problem.StateConflict;

/** The chair proposes to treat the session's open agenda item as approved, unless a member objects in time. */
@CommandRoute(
        name = "propose-consent",
        summary = "Treat the open point as approved unless somebody objects before consentUntil",
        page = "/rounds/{id}/consent",
        operation = "consent_propose",
        may = "propose-consent",
        notice = "council.consent.proposed")
public class ProposeConsent implements ButtonCommand<RoundContext, None> {

    private final Consent consent;
    private final SessionLookup session;
    private final MatterHandlers matters;
    private final RoundAccess access;

    ProposeConsent(Consent consent, SessionLookup session, MatterHandlers matters, RoundAccess access) {
        this.consent = consent;
        this.session = session;
        this.matters = matters;
        this.access = access;
    }

    @Override
    public Permission permission(RoundContext context) {
        Permission asChair = context.asChair();
        return asChair.isGranted()
                ? matters.conductOfVote(context.round().item(), context.reader().person())
                : asChair;
    }

    /** Nobody has voted against the point, and enough members are present to approve it. */
    @Override
    public Permission precondition(RoundContext context) {
        Round round = context.round();
        Permission unopposed = context.whileOpen()
                .unless(!round.call().inSession(), () -> new StateConflict("problem.consent-in-session"))
                .unless(round.item().choice() != null, () -> new StateConflict("problem.asks-to-choose"))
                .unless(round.secret(), () -> new StateConflict("problem.secret-vote"))
                .unless(round.consentUntil() != null, () -> StateConflict.harmless("problem.consent-asked"))
                .unless(
                        round.roll().stream()
                                .map(RollSeat::counted)
                                .filter(Objects::nonNull)
                                .anyMatch(it -> it.vote() != Vote.APPROVE),
                        () -> new StateConflict("problem.consent-opposed"));
        return unopposed
                .unless(
                        unopposed.isGranted() && round.tallyIfSilentApprove().outcome() != Outcome.APPROVED,
                        () -> new StateConflict("problem.consent-too-few"))
                .unless(
                        unopposed.isGranted() && isOrganisedByAuthor(round.item()),
                        () -> new StateConflict("problem.consent-own-attendance"));
    }

    /** Silence counts for everybody who is recorded as present, so the requester must not be the one who records that. */
    private boolean isOrganisedByAuthor(Item item) {
        return matters.requestAuthors(item).stream().anyMatch(it -> access.organisesSessionOn(item, it));
    }

    @Override
    public None execute(RoundContext context) {
        consent.propose(context.round(), context.reader().now());
        return None.NONE;
    }

    @Override
    public Redirect redirect(RoundContext context, None result, Redirect standard) {
        return session.page(context.round()).map(standard::to).orElse(standard);
    }
}
