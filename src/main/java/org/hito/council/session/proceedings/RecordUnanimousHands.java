package org.hito.council.session.proceedings;

import java.util.List;
import java.util.Objects;
import org.hito.command.ButtonCommand;
import org.hito.command.CommandRoute;
import org.hito.command.None;
import org.hito.command.Redirect;
import org.hito.council.item.Item;
import org.hito.council.round.BallotContent;
import org.hito.council.round.MatterHandlers;
import org.hito.council.round.Round;
import org.hito.council.round.RoundList;
import org.hito.council.round.insession.SessionRounds;
import org.hito.council.rule.Vote;
import org.hito.council.session.AgendaPoint;
import org.hito.council.session.PointContext;
import org.hito.council.session.Session;
import org.hito.council.session.SessionTable;
import org.hito.platform.Permission;
import org.hito.platform.problem.StateConflict;
import org.springframework.core.annotation.Order;

/**
 * The command that records an approving hand for everybody present who may vote and has not voted. It opens a waiting
 * agenda item first. Existing ballots and hands stay as they are. It does not count, so that members can still object.
 */
@Order(3)
@CommandRoute(
        name = "unanimous-hands",
        summary = "Open a point if it is waiting, and record an approving hand for everybody present who has not voted",
        page = "/sessions/{id}/items/{number:int}/unanimous-hands",
        api = "POST /api/sessions/{id}/items/{number}/unanimous-hands",
        may = "unanimous-hands",
        notice = "council.session.unanimous.noted")
class RecordUnanimousHands implements ButtonCommand<PointContext, None> {

    private static final BallotContent APPROVAL = new BallotContent(Vote.APPROVE, null, List.of());

    private final OpenPoint openPoint;
    private final ShowOfHandsRecorder recorder;
    private final SessionTable sessions;
    private final SessionRounds sessionRounds;
    private final RoundList rounds;
    private final MatterHandlers matters;

    RecordUnanimousHands(
            OpenPoint openPoint,
            ShowOfHandsRecorder recorder,
            SessionTable sessions,
            SessionRounds sessionRounds,
            RoundList rounds,
            MatterHandlers matters) {
        this.openPoint = openPoint;
        this.recorder = recorder;
        this.sessions = sessions;
        this.sessionRounds = sessionRounds;
        this.rounds = rounds;
        this.matters = matters;
    }

    @Override
    public Permission permission(PointContext context) {
        AgendaPoint point = context.point();
        Permission ready = point.open() ? recorder.permission(context) : openPoint.permission(context);
        if (!ready.isGranted()) {
            return ready;
        }
        Round voting = context.roles().voting();
        Item item = voting == null ? rounds.item(point.item()) : voting.item();
        return ready.unless(point.heard(), () -> new StateConflict("problem.point-heard"))
                .unless(voting == null && item.secret(), () -> new StateConflict("problem.secret-vote"))
                .unless(item.choice() != null, () -> new StateConflict("problem.asks-to-choose"))
                .and(matters.conductOfVote(item, context.roles().person()))
                .unless(
                        voting != null && voting.consentUntil() != null,
                        () -> new StateConflict("problem.consent-open"))
                .unless(
                        voting != null && voting.allPresentVoted(),
                        () -> StateConflict.harmless("problem.all-present-voted"));
    }

    @Override
    public None execute(PointContext context) {
        if (!context.point().open()) {
            openPoint.takeUp(context);
        }
        Session session = sessions.get(context.session().id());
        AgendaPoint point = session.point(context.point().number());
        // Without a quorum, the item ended when it was opened.
        if (point.open()) {
            Round locked = sessionRounds.lock(Objects.requireNonNull(point.round()));
            List<ShowOfHandsRecorder.Hand> hands = locked.silentSeats().stream()
                    .map(it -> new ShowOfHandsRecorder.Hand(it.seat(), APPROVAL))
                    .toList();
            recorder.record(session, point, hands);
        }
        return None.NONE;
    }

    @Override
    public Redirect redirect(PointContext context, None result, Redirect standard) {
        return openPoint.redirect(context, result, standard);
    }
}
