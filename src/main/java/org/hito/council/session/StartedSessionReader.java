package org.hito.council.session;

import java.util.UUID;
import org.hito.platform.problem.NotFound;
import org.springframework.stereotype.Component;

/** Loads a session that has begun, for its minutes. */
@Component
class StartedSessionReader implements SessionReader {

    private final SessionTable table;

    StartedSessionReader(SessionTable table) {
        this.table = table;
    }

    @Override
    public Session of(UUID id) {
        Session session = table.get(id);
        if (session.started() == null) {
            throw new NotFound("problem.session-not-found");
        }
        return session.renumbered();
    }
}
