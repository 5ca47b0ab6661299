package org.hito.platform;

import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The user or process that performs an action.
 *
 * @param person the user's id; for the process, the user who triggered it, or null if there is none (timers, application
 *     startup)
 */
public record ActingUser(Kind kind, @Nullable UUID person) {

    public enum Kind {
        PERSON,
        PROCESS
    }

    public static final ActingUser PROCESS = new ActingUser(Kind.PROCESS, null);

    /** The process, triggered by an action of this user. */
    public static ActingUser processCausedBy(@Nullable UUID person) {
        return new ActingUser(Kind.PROCESS, person);
    }

    public static ActingUser person(UUID id) {
        return new ActingUser(Kind.PERSON, id);
    }
}
