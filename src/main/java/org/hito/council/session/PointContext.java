package org.hito.council.session;

import org.hito.command.SubjectLoader;
import org.hito.command.Target;
import org.hito.initiative.InitiativeStatus;
import org.hito.platform.Permission;
import org.hito.platform.problem.StateConflict;
import org.springframework.stereotype.Component;

/**
 * The data that a command on an agenda item works with: the item, its council session and the current user's roles in
 * that session.
 */
public record PointContext(SessionContext parent, AgendaPoint point) {

    public Session session() {
        return parent.session();
    }

    public SessionRoles roles() {
        return parent.standing();
    }

    /** The point has not been taken up yet. */
    public Permission waiting() {
        return Permission.granted().unless(point.status() != AgendaStatus.WAITING, this::wrongStatus);
    }

    /** The session has begun and is dealing with this point. */
    public Permission open() {
        return parent.statusIn(SessionStatus.OPEN).unless(!point.open(), this::wrongStatus);
    }

    /** Voting pauses while the point's initiative is on hold, and stops when the initiative ends. */
    public Permission initiativeActive() {
        InitiativeStatus status =
                point.initiative() == null ? null : roles().initiatives().get(point.initiative());
        return status == null ? Permission.granted() : status.workPermission();
    }

    public StateConflict wrongStatus() {
        return new StateConflict("problem.point-is." + point.status());
    }

    public static int number(Target target) {
        return target.number("number", "problem.point-not-found");
    }

    @Component
    public static class Loader implements SubjectLoader<PointContext> {

        private final SessionContext.Loader sessions;

        Loader(SessionContext.Loader sessions) {
            this.sessions = sessions;
        }

        @Override
        public PointContext find(Target target) {
            return sessions.find(target).point(number(target));
        }

        @Override
        public PointContext lock(Target target) {
            return sessions.lock(target).point(number(target));
        }

        @Override
        public String title(PointContext context) {
            return context.point().title();
        }

        @Override
        public String page(PointContext context) {
            return sessions.page(context.parent());
        }
    }
}
