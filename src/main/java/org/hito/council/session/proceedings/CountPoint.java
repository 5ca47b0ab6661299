package org.hito.council.session.proceedings;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.UUID;
import org.hito.command.ButtonCommand;
import org.hito.command.CommandRoute;
import org.hito.command.Irreversible;
import org.hito.command.None;
import org.hito.command.Redirect;
import org.hito.command.SubjectLoader;
import org.hito.command.Target;
import org.hito.council.item.ItemTitles;
import org.hito.council.round.RollSeat;
import org.hito.council.round.Round;
import org.hito.council.round.insession.AgendaVoteTransfers;
import org.hito.council.round.insession.SessionRounds;
import org.hito.council.session.AgendaPoint;
import org.hito.council.session.AgendaStatus;
import org.hito.council.session.PointContext;
import org.hito.council.session.Session;
import org.hito.council.session.SessionAccess;
import org.hito.council.session.SessionAuditWriter;
import org.hito.council.session.SessionId;
import org.hito.council.session.SessionProcess;
import org.hito.council.session.SessionRoles;
import org.hito.council.session.SessionWriter;
import org.hito.council.session.ShownHand;
import org.hito.platform.Permission;
import org.hito.platform.problem.NotAllowed;
import org.hito.platform.problem.StateConflict;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.core.annotation.Order;

/**
 * The command that ends the open agenda item of a council session and counts its votes, if it has a vote. The chair may
 * do so at any time, unless the vote is secret. The secretary, and the chair in a secret vote, must wait until everyone
 * present has voted. The secretary must also wait while a member disputes how their raised hand was recorded.
 * The page asks first only if a vote is missing or disputed, or the quorum is lost.
 */
@Order(4)
@CommandRoute(
        name = "count-point",
        summary = "Count the votes on the open point",
        page = "/sessions/{id}/items/{number:int}/count",
        api = "POST /api/sessions/{id}/items/{number}/count",
        operation = "session_count",
        may = "count",
        notice = "council.session.counted")
@Irreversible("confirm.close-vote")
public class CountPoint implements ButtonCommand<PointContext, None>, SubjectLoader<PointContext> {

    private final SessionAccess access;
    private final SessionRounds rounds;
    private final SessionWriter writer;
    private final SessionProcess process;
    private final SessionAuditWriter auditLog;
    private final AgendaVoteTransfers voteTransfers;
    private final PointContext.Loader points;
    private final ItemTitles titles;
    private final ResultNotice resultNotice;
    private final MessageSource texts;

    CountPoint(
            SessionAccess access,
            SessionRounds rounds,
            SessionWriter writer,
            SessionProcess process,
            SessionAuditWriter auditLog,
            AgendaVoteTransfers voteTransfers,
            PointContext.Loader points,
            ItemTitles titles,
            ResultNotice resultNotice,
            MessageSource texts) {
        this.access = access;
        this.rounds = rounds;
        this.writer = writer;
        this.process = process;
        this.auditLog = auditLog;
        this.voteTransfers = voteTransfers;
        this.points = points;
        this.titles = titles;
        this.resultNotice = resultNotice;
        this.texts = texts;
    }

    @Override
    public Permission permission(PointContext context) {
        SessionRoles sessionRoles = context.roles();
        Round round = sessionRoles.voting();
        Permission voting = context.parent()
                .organiser()
                .and(context.open())
                .and(context.initiativeActive())
                .unless(
                        round != null && round.secret() && !round.allPresentVoted(),
                        () -> new StateConflict("problem.secret-votes-missing"));
        return round == null || sessionRoles.chairs()
                ? voting
                : voting.unless(!round.allPresentVoted(), () -> new NotAllowed("problem.votes-missing"))
                        .unless(contested(round, context.point()), () -> new StateConflict("problem.objection-open"));
    }

    @Override
    public None execute(PointContext context) {
        count(context.session(), context.point());
        return None.NONE;
    }

    @Override
    public boolean needsConfirmation(PointContext context) {
        Round round = context.roles().voting();
        return round != null
                && (!round.tally().quorum() || !losses(round, context.point()).isEmpty());
    }

    @Override
    public List<String> consequences(PointContext context, Target target) {
        Round round = context.roles().voting();
        return round == null ? List.of() : losses(round, context.point());
    }

    private List<String> losses(Round round, AgendaPoint point) {
        Locale locale = LocaleContextHolder.getLocale();
        List<String> losses = new ArrayList<>();
        if (!round.allPresentVoted()) {
            Object[] missing = {round.silentSeats().size()};
            losses.add(texts.getMessage("council.session.count.missing", missing, locale));
        }
        if (contested(round, point)) {
            losses.add(texts.getMessage("council.session.count.objected", null, locale));
        }
        return losses;
    }

    @Override
    public Redirect redirect(PointContext context, None result, Redirect standard) {
        UUID round = context.point().round();
        return round == null ? standard : resultNotice.of(round, standard);
    }

    @Override
    public PointContext find(Target target) {
        return points.find(target);
    }

    /** Also locks the round, so that no ballot arrives between the permission check and the count. */
    @Override
    public PointContext lock(Target target) {
        Session session = access.lock(SessionId.of(target).id());
        AgendaPoint point = session.point(PointContext.number(target));
        if (point.round() != null) {
            rounds.lock(point.round());
        }
        return new PointContext(access.context(session), point);
    }

    @Override
    public String title(PointContext context) {
        return titles.say(context.point().title());
    }

    @Override
    public String page(PointContext context) {
        return points.page(context);
    }

    /** The caller has locked the session and checked the permission. */
    void count(Session session, AgendaPoint point) {
        if (point.heard()) {
            writer.ended(point.item(), AgendaStatus.DECIDED);
            voteTransfers.markNoted(point.item());
            auditLog.noted(session, point);
            process.itemSettled(session.id());
        } else {
            rounds.count(Objects.requireNonNull(point.round()));
        }
    }

    private static boolean contested(Round round, AgendaPoint point) {
        return point.hands().stream().anyMatch(hand -> contested(round, hand));
    }

    /** Whether the member objected to this hand and has not voted otherwise since. */
    private static boolean contested(Round round, ShownHand hand) {
        return hand.objection() != null
                && round.roll().stream()
                        .filter(it -> it.seat().equals(hand.seat()))
                        .map(RollSeat::counted)
                        .anyMatch(hand::stillCounts);
    }
}
