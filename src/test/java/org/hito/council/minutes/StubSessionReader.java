package org.hito.council.minutes;

import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.hito.council.session.Session;
import org.hito.council.session.SessionReader;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.test.context.TestComponent;
import org.springframework.context.annotation.Primary;

/**
 * Session records that a test supplies by hand to control exactly what the minutes are written from. They take precedence
 * over real sessions.
 */
@TestComponent
@Primary
public class StubSessionReader implements SessionReader {

    private final Map<UUID, Session> made = new ConcurrentHashMap<>();
    private final SessionReader sessionReader;

    StubSessionReader(@Qualifier("startedSessionReader") SessionReader sessionReader) {
        this.sessionReader = sessionReader;
    }

    void put(Session session) {
        made.put(session.id(), session);
    }

    @Override
    public Session of(UUID session) {
        Session found = made.get(session);
        return found == null ? sessionReader.of(session) : found;
    }
}
