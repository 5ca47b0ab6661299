package org.hito.council.session;

import java.util.UUID;
import org.hito.command.Target;

/** The id of a council session. When a command returns it, the REST API responds with that session. */
public record SessionId(UUID id) {

    public static SessionId of(Target target) {
        return new SessionId(target.id("problem.not-found"));
    }
}
