package org.hito.identity.web;

import org.hito.identity.IdentitySettings;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.session.config.SessionRepositoryCustomizer;
import org.springframework.session.jdbc.JdbcIndexedSessionRepository;
import org.springframework.session.jdbc.PostgreSqlJdbcIndexedSessionRepositoryCustomizer;
import org.springframework.session.jdbc.config.annotation.web.http.EnableJdbcHttpSession;

/** Stores HTTP sessions in the database, so that they survive a restart and are shared by all instances. */
@Configuration(proxyBeanMethods = false)
@EnableJdbcHttpSession
class SessionSettings {

    /**
     * Updates the last access time only once a minute, or more often for short sessions, so that reading a page need not
     * wait for a disk write.
     */
    private static final String NOW_AND_THEN =
            """
            UPDATE %TABLE_NAME% s SET session_id = now.id, last_access_time = now.at, max_inactive_interval = now.idle,
              expiry_time = now.expiry, principal_name = now.person
            FROM (SELECT ?::bpchar, ?::bigint, ?::int, ?::bigint, ?::varchar, ?::bpchar) now (id, at, idle, expiry, person, session)
            WHERE s.primary_id = now.session AND (now.at - s.last_access_time > least(60000, now.idle * 100)
              OR (s.session_id, s.max_inactive_interval, s.principal_name) IS DISTINCT FROM (now.id, now.idle, now.person))
            """;

    /** If two requests write the same attribute at once, as after a double click, the later one wins. */
    @Bean
    PostgreSqlJdbcIndexedSessionRepositoryCustomizer laterAttributeCounts() {
        return new PostgreSqlJdbcIndexedSessionRepositoryCustomizer();
    }

    @Bean
    SessionRepositoryCustomizer<JdbcIndexedSessionRepository> sessionLifetime(IdentitySettings settings) {
        return sessions -> {
            sessions.setDefaultMaxInactiveInterval(settings.sessionIdle());
            sessions.setUpdateSessionQuery(NOW_AND_THEN);
        };
    }
}
