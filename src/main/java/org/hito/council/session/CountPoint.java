package org.hito.council.session;

import java.util.Objects;
import java.util.UUID;
import org.hito.council.round.AgendaItems;
import org.hito.council.round.RollSeat;
import org.hito.council.round.Round;
import org.hito.council.round.SessionRounds;
import org.hito.platform.NotAllowed;
import org.hito.platform.Permission;
import org.hito.platform.StateMoved;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/**
 * Counts the point that is open, or ends it where it was only heard. Once everybody who is there and may vote has voted the secretary may do it; ending a vote
 * before that is the chair's, and so is counting over an objection.
 */
@Component
public class CountPoint {

    private final SessionAccess access;
    private final SessionRounds rounds;
    private final SessionWriter writer;
    private final SessionToken token;
    private final SessionTrail trail;
    private final AgendaItems items;

    CountPoint(
            SessionAccess access,
            SessionRounds rounds,
            SessionWriter writer,
            SessionToken token,
            SessionTrail trail,
            AgendaItems items) {
        this.access = access;
        this.rounds = rounds;
        this.writer = writer;
        this.token = token;
        this.trail = trail;
        this.items = items;
    }

    /** The chair may at any time, unless the vote is secret; the secretary once everybody voted and no hand is objected to. */
    public Permission permission(Session session, AgendaPoint point, SessionStanding standing) {
        Round round = standing.voting();
        Permission voting = standing.during(session, point)
                .unless(
                        round != null && round.secret() && !complete(round),
                        () -> new StateMoved("problem.secret-votes-missing"));
        return round == null || standing.chairs()
                ? voting
                : voting.unless(!complete(round), () -> new NotAllowed("problem.votes-missing"))
                        .unless(
                                point.hands().stream().anyMatch(hand -> contested(round, hand)),
                                () -> new StateMoved("problem.objection-open"));
    }

    @Transactional
    public void execute(UUID id, int number) {
        Session session = access.lock(id);
        AgendaPoint point = session.point(number);
        if (point.round() != null) {
            rounds.lock(point.round());
        }
        permission(session, point, access.standing(session)).require();
        count(session, point);
    }

    /** The session is locked, and whoever counts has leave. */
    void count(Session session, AgendaPoint point) {
        if (point.heard()) {
            writer.ended(point.item(), AgendaStatus.DECIDED);
            items.wasHeard(point.item());
            trail.heard(session, point);
            token.itemSettled(session.id());
        } else {
            rounds.count(Objects.requireNonNull(point.round()));
        }
    }

    /** Everybody who is there and may vote has voted. */
    private static boolean complete(Round round) {
        return round.roll().stream().filter(RollSeat::votesInRoom).allMatch(RollSeat::voted);
    }

    /** Objected to, and the member has not voted otherwise since. */
    private static boolean contested(Round round, ShownHand hand) {
        return hand.objection() != null
                && round.roll().stream()
                        .filter(it -> it.seat().equals(hand.seat()))
                        .map(RollSeat::counted)
                        .anyMatch(hand::stands);
    }
}
