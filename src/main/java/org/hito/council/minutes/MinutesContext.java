package org.hito.council.minutes;

import org.hito.command.SubjectLoader;
import org.hito.command.Target;
import org.hito.platform.Permission;
import org.hito.platform.problem.NotAllowed;
import org.hito.platform.problem.StateConflict;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/**
 * The data that a command on minutes works with: the minutes, and whether the current user signs them as chair or
 * secretary.
 *
 * @param target the request, from which some commands read an agenda item's number or the version that the user has
 *     seen
 */
public record MinutesContext(Minutes minutes, MinutesSignerRoles standing, Target target) {

    public int pointNumber() {
        return target.number("number", "problem.point-not-found");
    }

    /** Only the people who will sign the minutes edit their draft. */
    public Permission editor() {
        return Permission.granted()
                .unless(standing.signs().isEmpty(), () -> new NotAllowed("problem.minutes-not-worded-by"));
    }

    public Permission statusIs(MinutesStatus required) {
        return Permission.granted()
                .unless(
                        minutes.status() != required,
                        () -> new StateConflict("problem.minutes-are." + minutes.status()));
    }

    @Component
    public static class Loader implements SubjectLoader<MinutesContext> {

        private final MinutesAccess access;

        Loader(MinutesAccess access) {
            this.access = access;
        }

        /** For minutes that are already loaded. */
        public MinutesContext of(Minutes minutes) {
            return of(minutes, Target.of(minutes.id()));
        }

        @Override
        public MinutesContext find(Target target) {
            return of(access.visible(target.id("problem.not-found")), target);
        }

        @Override
        public MinutesContext lock(Target target) {
            return of(access.lock(target.id("problem.not-found")), target);
        }

        @Override
        public String title(MinutesContext context) {
            return context.minutes()
                    .in(LocaleContextHolder.getLocale().getLanguage())
                    .title();
        }

        @Override
        public String page(MinutesContext context) {
            return "/minutes/" + context.minutes().id();
        }

        private MinutesContext of(Minutes minutes, Target target) {
            return new MinutesContext(minutes, access.signerRoles(minutes), target);
        }
    }
}
