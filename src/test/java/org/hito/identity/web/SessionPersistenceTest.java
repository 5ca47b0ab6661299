package org.hito.identity.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.session.Session;
import org.springframework.session.SessionRepository;

/** Checks that a session's last access time is stored only periodically, and any other change at once. */
@HitoTest
class SessionPersistenceTest {

    private static final Instant BEGUN = Instant.parse("2031-03-04T10:00:00Z");

    @Autowired
    ThrottledSessionRepository<?> sessions;

    @Test
    void lastAccessTimeIsWrittenAtMostOnceAMinute() {
        String id = open(sessions, Duration.ofHours(8));

        assertThat(usedAt(sessions, id, BEGUN.plusSeconds(59))).isEqualTo(BEGUN);
        assertThat(usedAt(sessions, id, BEGUN.plusSeconds(61))).isEqualTo(BEGUN.plusSeconds(61));
    }

    @Test
    void lastAccessTimeOfAShortSessionIsWrittenMoreOften() {
        String id = open(sessions, Duration.ofSeconds(100));

        assertThat(usedAt(sessions, id, BEGUN.plusSeconds(11))).isEqualTo(BEGUN.plusSeconds(11));
    }

    @Test
    void changedSessionIdIsStoredImmediately() {
        String id = open(sessions, Duration.ofHours(8));

        String next = renamed(sessions, id);

        assertThat(sessions.findById(id)).isNull();
        assertThat(sessions.findById(next)).isNotNull();
    }

    private static <S extends Session> String open(SessionRepository<S> sessions, Duration idle) {
        S session = sessions.createSession();
        session.setMaxInactiveInterval(idle);
        session.setLastAccessedTime(BEGUN);
        sessions.save(session);
        return session.getId();
    }

    private static <S extends Session> Instant usedAt(SessionRepository<S> sessions, String id, Instant at) {
        S session = sessions.findById(id);
        session.setLastAccessedTime(at);
        sessions.save(session);
        return sessions.findById(id).getLastAccessedTime();
    }

    private static <S extends Session> String renamed(SessionRepository<S> sessions, String id) {
        S session = sessions.findById(id);
        session.changeSessionId();
        sessions.save(session);
        return session.getId();
    }
}
