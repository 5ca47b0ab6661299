package org.hito.platform;

import java.util.UUID;
import java.util.function.Supplier;
import org.hito.platform.problem.NotAllowed;
import org.jspecify.annotations.Nullable;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.stereotype.Component;

/** Provides the acting user of this thread: the signed-in user, or the process if no user is signed in. */
@Component
public class CurrentUser {

    private final ThreadLocal<@Nullable ActingUser> substituted = new ThreadLocal<>();

    public ActingUser get() {
        ActingUser actingUser = substituted.get();
        if (actingUser != null) {
            return actingUser;
        }
        var authentication = SecurityContextHolder.getContext().getAuthentication();
        return authentication != null && authentication.getPrincipal() instanceof PersonPrincipal principal
                ? ActingUser.person(principal.personId())
                : ActingUser.PROCESS;
    }

    /** Returns the acting user, or the user who triggered the process. Throws {@link NotAllowed} if no user is signed in. */
    public UUID person() {
        UUID person = get().person();
        if (person == null) {
            throw new NotAllowed("problem.not-signed-in");
        }
        return person;
    }

    /** Runs an automatic consequence of a user's action as the process, triggered by that user. */
    public <T> T asProcess(Supplier<T> work) {
        return as(ActingUser.processCausedBy(get().person()), work);
    }

    /** Runs the work as another user. For demo data, timers and tests. */
    public <T> T as(ActingUser actingUser, Supplier<T> work) {
        ActingUser before = substituted.get();
        substituted.set(actingUser);
        try {
            return work.get();
        } finally {
            if (before == null) {
                substituted.remove();
            } else {
                substituted.set(before);
            }
        }
    }
}
