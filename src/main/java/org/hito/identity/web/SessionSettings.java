package org.hito.identity.web;

import org.hito.identity.IdentitySettings;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Primary;
import org.springframework.session.FindByIndexNameSessionRepository;
import org.springframework.session.config.SessionRepositoryCustomizer;
import org.springframework.session.jdbc.JdbcIndexedSessionRepository;
import org.springframework.session.jdbc.PostgreSqlJdbcIndexedSessionRepositoryCustomizer;
import org.springframework.session.jdbc.config.annotation.web.http.EnableJdbcHttpSession;

/** Stores HTTP sessions in the database, so that they survive a restart and are shared by all instances. */
@Configuration(proxyBeanMethods = false)
@EnableJdbcHttpSession
class SessionSettings {

    /** The repository of Spring Session's filter. */
    @Bean
    @Primary
    ThrottledSessionRepository<?> throttledSessionRepository(FindByIndexNameSessionRepository<?> sessions) {
        return new ThrottledSessionRepository<>(sessions);
    }

    /** If two requests write the same attribute at once, as after a double click, the later one wins. */
    @Bean
    PostgreSqlJdbcIndexedSessionRepositoryCustomizer laterAttributeCounts() {
        return new PostgreSqlJdbcIndexedSessionRepositoryCustomizer();
    }

    @Bean
    SessionRepositoryCustomizer<JdbcIndexedSessionRepository> sessionLifetime(IdentitySettings settings) {
        return sessions -> sessions.setDefaultMaxInactiveInterval(settings.sessionIdle());
    }
}
