package org.hito.council.session;

import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.hito.council.round.Round;
import org.hito.council.round.SessionRounds;
import org.hito.council.rule.Tally;
import org.hito.platform.Permission;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/**
 * Takes up a point of the agenda: a round over whoever is there, or, without a quorum, its end on record. What is heard has no round
 * and asks for no quorum.
 */
@Component
public class OpenPoint {

    private final SessionAccess access;
    private final SessionWriter writer;
    private final SessionRounds rounds;
    private final SessionToken token;
    private final SessionTrail trail;
    private final LastMinutes lastMinutes;

    OpenPoint(
            SessionAccess access,
            SessionWriter writer,
            SessionRounds rounds,
            SessionToken token,
            SessionTrail trail,
            LastMinutes lastMinutes) {
        this.access = access;
        this.writer = writer;
        this.rounds = rounds;
        this.token = token;
        this.trail = trail;
        this.lastMinutes = lastMinutes;
    }

    public Permission permission(Session session, AgendaPoint point, SessionStanding standing) {
        Permission own = standing.atWork(standing.before(session, point, Set.of(SessionStatus.OPEN)), point);
        return own.isGranted() && !point.heard() ? lastMinutes.vote(point.item()) : own;
    }

    @Transactional
    public void execute(UUID id, int number) {
        open(id, number);
        token.pointTaken(id);
    }

    /** By the task that asks for it, which its caller completes with the facts. */
    @Transactional(propagation = Propagation.MANDATORY)
    public Map<String, Object> byTask(UUID id, int number) {
        open(id, number);
        return token.facts(id);
    }

    private void open(UUID id, int number) {
        Session session = access.lock(id);
        AgendaPoint point = session.point(number);
        permission(session, point, access.standing(session)).require();
        rounds.mustWait(point.item());
        if (point.heard()) {
            int there = session.sitting().size();
            writer.hear(id, number, there);
            trail.takenUp(session, point, there);
            return;
        }
        writer.point(id, number, AgendaStatus.OPEN);
        Round round = rounds.open(point.item(), session.sitting());
        Tally tally = round.tally();
        writer.voted(id, number, round.id(), tally.present(), tally.quorumNeeded());
        trail.pointOpened(session, point, round.id(), tally.present(), tally.quorumNeeded(), round.open());
    }
}
