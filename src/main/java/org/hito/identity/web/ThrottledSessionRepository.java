package org.hito.identity.web;

import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.session.Session;
import org.springframework.session.SessionRepository;

/**
 * Advances a session's last access time only once a minute, or after a tenth of a shorter idle time. Most requests then leave
 * their session unchanged, and saving it needs no SQL.
 */
final class ThrottledSessionRepository<S extends Session>
        implements SessionRepository<ThrottledSessionRepository.ThrottledSession<S>> {

    private static final Duration LONGEST_LAG = Duration.ofMinutes(1);

    private final SessionRepository<S> sessions;

    ThrottledSessionRepository(SessionRepository<S> sessions) {
        this.sessions = sessions;
    }

    @Override
    public ThrottledSession<S> createSession() {
        return new ThrottledSession<>(sessions.createSession());
    }

    @Override
    public void save(ThrottledSession<S> session) {
        sessions.save(session.stored());
    }

    @Override
    public @Nullable ThrottledSession<S> findById(String id) {
        S stored = sessions.findById(id);
        return stored == null ? null : new ThrottledSession<>(stored);
    }

    @Override
    public void deleteById(String id) {
        sessions.deleteById(id);
    }

    record ThrottledSession<S extends Session>(S stored) implements Session {

        @Override
        public void setLastAccessedTime(Instant now) {
            Duration lag = Duration.between(stored.getLastAccessedTime(), now);
            if (lag.compareTo(LONGEST_LAG) > 0
                    || lag.compareTo(stored.getMaxInactiveInterval().dividedBy(10)) > 0) {
                stored.setLastAccessedTime(now);
            }
        }

        @Override
        public Instant getLastAccessedTime() {
            return stored.getLastAccessedTime();
        }

        @Override
        public String getId() {
            return stored.getId();
        }

        @Override
        public String changeSessionId() {
            return stored.changeSessionId();
        }

        @Override
        public <T> @Nullable T getAttribute(String name) {
            return stored.getAttribute(name);
        }

        @Override
        public Set<String> getAttributeNames() {
            return stored.getAttributeNames();
        }

        @Override
        public void setAttribute(String name, Object value) {
            stored.setAttribute(name, value);
        }

        @Override
        public void removeAttribute(String name) {
            stored.removeAttribute(name);
        }

        @Override
        public Instant getCreationTime() {
            return stored.getCreationTime();
        }

        @Override
        public void setMaxInactiveInterval(Duration interval) {
            stored.setMaxInactiveInterval(interval);
        }

        @Override
        public Duration getMaxInactiveInterval() {
            return stored.getMaxInactiveInterval();
        }

        @Override
        public boolean isExpired() {
            return stored.isExpired();
        }
    }
}
