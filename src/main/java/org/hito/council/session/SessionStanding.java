package org.hito.council.session;

import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.hito.council.round.Round;
import org.hito.initiative.InitiativeStatus;
import org.hito.platform.NotAllowed;
import org.hito.platform.Permission;
import org.hito.platform.StateMoved;
import org.jspecify.annotations.Nullable;

/**
 * What the acting person is to a session, read once for all that may be done there.
 *
 * @param chairs holds the chair of its body today
 * @param keeps is its secretary
 * @param initiatives where the initiatives of its points stand; read only for whoever runs it
 * @param voting the round of the point that is open, or null; read only for whoever runs it
 */
public record SessionStanding(
        UUID person, boolean chairs, boolean keeps, Map<UUID, InitiativeStatus> initiatives, @Nullable Round voting) {

    /** Chair and secretary run it together. */
    public boolean runs() {
        return chairs || keeps;
    }

    /** Nobody may learn who votes what on the point that is open. */
    boolean secret() {
        return voting != null && voting.secret();
    }

    /** Leave to run the session, as long as it stands in one of these ways. */
    Permission running(Session session, Set<SessionStatus> wanted) {
        return Permission.granted()
                .unless(!runs(), () -> new NotAllowed("problem.not-running-the-session"))
                .unless(
                        !wanted.contains(session.status()),
                        () -> new StateMoved("problem.session-is." + session.status()));
    }

    /** Leave to do something about a point that waits, while no other is voted on. */
    Permission before(Session session, AgendaPoint point, Set<SessionStatus> wanted) {
        return running(session, wanted)
                .unless(
                        session.openPoint().isPresent(),
                        () -> new StateMoved(
                                "problem.point-open",
                                session.openPoint().orElseThrow().place()))
                .unless(
                        point.status() != AgendaStatus.WAITING,
                        () -> new StateMoved("problem.point-is." + point.status()));
    }

    /** Leave to do something about the point that is voted on. */
    Permission during(Session session, AgendaPoint point) {
        return atWork(
                running(session, Set.of(SessionStatus.OPEN))
                        .unless(!point.open(), () -> new StateMoved("problem.point-is." + point.status())),
                point);
    }

    /** Votes rest while the initiative is on hold, and end with it. */
    Permission atWork(Permission permission, AgendaPoint point) {
        InitiativeStatus status = point.initiative() == null ? null : initiatives.get(point.initiative());
        return status == null || !permission.isGranted() ? permission : status.work();
    }
}
