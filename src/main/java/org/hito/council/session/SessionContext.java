package org.hito.council.session;

import java.util.List;
import org.hito.command.SubjectLoader;
import org.hito.command.Target;
import org.hito.platform.Permission;
import org.hito.platform.i18n.DateFormatter;
import org.hito.platform.problem.NotAllowed;
import org.hito.platform.problem.StateConflict;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/**
 * The data that a command on a council session works with: the session, and the current user's roles in it, such as
 * chair or secretary.
 */
public record SessionContext(Session session, SessionRoles standing) {

    public PointContext point(int number) {
        return new PointContext(this, session.point(number));
    }

    /** Only the chair and the secretary run a session. */
    public Permission organiser() {
        return Permission.granted().unless(!standing.runs(), () -> new NotAllowed("problem.not-running-the-session"));
    }

    /** The regular officers keep this permission while others act for them, so that they can record their return. */
    public Permission attendanceTaker() {
        return standing.responsible() ? Permission.granted() : organiser();
    }

    public Permission statusIn(SessionStatus... allowed) {
        return Permission.granted()
                .unless(
                        !List.of(allowed).contains(session.status()),
                        () -> new StateConflict("problem.session-is." + session.status()));
    }

    public Permission notEnded() {
        return statusIn(SessionStatus.CONVENED, SessionStatus.OPEN);
    }

    public Permission noPointOpen() {
        return Permission.granted()
                .unless(session.openPoint(), it -> new StateConflict("problem.point-open", it.place()));
    }

    @Component
    public static class Loader implements SubjectLoader<SessionContext> {

        private final SessionAccess access;
        private final DateFormatter dateFormatter;
        private final MessageSource texts;

        Loader(SessionAccess access, DateFormatter dateFormatter, MessageSource texts) {
            this.access = access;
            this.dateFormatter = dateFormatter;
            this.texts = texts;
        }

        @Override
        public SessionContext find(Target target) {
            return access.context(access.visible(SessionId.of(target).id()));
        }

        @Override
        public SessionContext lock(Target target) {
            return access.lockContext(SessionId.of(target).id());
        }

        @Override
        public String title(SessionContext context) {
            return texts.getMessage(
                    "council.session.of",
                    new Object[] {dateFormatter.day(context.session().planned())},
                    LocaleContextHolder.getLocale());
        }

        @Override
        public String page(SessionContext context) {
            return "/sessions/" + context.session().id();
        }
    }
}
