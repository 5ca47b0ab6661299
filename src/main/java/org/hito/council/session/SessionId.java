package org.hito.council.session;

import java.util.UUID;
import org.hito.command.Target;

/** Identifies a session. As the result of a command, it makes the API return that session. */
public record SessionId(UUID id) {

    static SessionId of(Target target) {
        return new SessionId(target.id("problem.not-found"));
    }
}
