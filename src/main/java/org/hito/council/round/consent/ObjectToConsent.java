package org.hito.council.round.consent;

import org.hito.command.ButtonCommand;
import org.hito.command.CommandRoute;
import org.hito.command.None;
import org.hito.command.Redirect;
import org.hito.council.round.RollSeat;
import org.hito.council.round.Round;
import org.hito.council.round.RoundContext;
import org.hito.council.round.SessionLookup;
import org.hito.platform.Permission;
import org.hito.platform.problem.StateConflict;

/** A member who is present objects to an approval by consent, without giving reasons. The ordinary vote then goes on. */
@CommandRoute(
        name = "object-to-consent",
        summary = "Object to an approval by consent, so that the ordinary vote goes on",
        page = "/rounds/{id}/consent/objection",
        operation = "consent_object",
        may = "object-to-consent",
        notice = "council.consent.refused")
public class ObjectToConsent implements ButtonCommand<RoundContext, None> {

    private final Consent consent;
    private final SessionLookup session;

    ObjectToConsent(Consent consent, SessionLookup session) {
        this.consent = consent;
        this.session = session;
    }

    @Override
    public Permission permission(RoundContext context) {
        return context.asVoter();
    }

    @Override
    public Permission precondition(RoundContext context) {
        Round round = context.round();
        Permission proposed = context.whileVoting()
                .unless(round.consentUntil() == null, () -> new StateConflict("problem.consent-not-asked"));
        return proposed.unless(
                proposed.isGranted()
                        && !session.isPresent(
                                round.id(),
                                seat(context).seat(),
                                context.reader().person()),
                () -> new StateConflict("problem.not-at-the-session"));
    }

    @Override
    public None execute(RoundContext context) {
        consent.recordObjection(context.round(), seat(context));
        return None.NONE;
    }

    @Override
    public Redirect redirect(RoundContext context, None result, Redirect standard) {
        return session.page(context.round()).map(standard::to).orElse(standard);
    }

    private static RollSeat seat(RoundContext context) {
        return context.round().seatFor(context.reader().person()).orElseThrow();
    }
}
