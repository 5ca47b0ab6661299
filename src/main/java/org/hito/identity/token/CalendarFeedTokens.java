package org.hito.identity.token;

import java.time.Clock;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.identity.IdentityAuditEvents;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.identity.SecretToken;
import org.hito.identity.person.AccessReopened;
import org.hito.identity.person.PeopleQueries;
import org.hito.platform.CurrentUser;
import org.hito.platform.problem.NotFound;
import org.springframework.context.event.EventListener;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/**
 * Manages the secret URLs at which calendar apps read a person's calendar feed without signing in. Each person has at most
 * one. It gives access to nothing else, is shown once, and can be revoked.
 */
@Component
public class CalendarFeedTokens {

    /** The feed's owner, and the language in which they created it. */
    public record Holder(PersonView person, Locale language) {}

    private record Row(UUID person, String language) {}

    private final JdbcClient jdbc;
    private final People people;
    private final CurrentUser currentUser;
    private final AuditLog auditLog;
    private final Clock clock;

    CalendarFeedTokens(JdbcClient jdbc, People people, CurrentUser currentUser, AuditLog auditLog, Clock clock) {
        this.jdbc = jdbc;
        this.people = people;
        this.currentUser = currentUser;
        this.auditLog = auditLog;
        this.clock = clock;
    }

    /** Creates a URL that replaces the previous one, and returns its secret part. */
    @Transactional
    public String create(Locale language) {
        String secret = SecretToken.random();
        jdbc.sql("""
                        INSERT INTO calendar_address (person, hash, language, created_at) VALUES (:person, :hash, :language, :now)
                        ON CONFLICT (person) DO UPDATE
                          SET hash = excluded.hash, language = excluded.language, created_at = excluded.created_at
                        """)
                .param("person", currentUser.person())
                .param("hash", SecretToken.hash(secret))
                .param("language", language.getLanguage())
                .param("now", PeopleQueries.utc(clock.instant()))
                .update();
        auditLog.record(AuditEntry.of(AuditStream.SYSTEM, IdentityAuditEvents.CALENDAR_ADDRESS_MADE));
        return secret;
    }

    @Transactional
    public void withdraw() {
        if (delete(currentUser.person()) == 0) {
            throw new NotFound("problem.calendar-address-not-found");
        }
        auditLog.record(AuditEntry.of(AuditStream.SYSTEM, IdentityAuditEvents.CALENDAR_ADDRESS_WITHDRAWN));
    }

    /** Deletes the URL now rather than at closing, so that this also covers accounts that an earlier release closed. */
    @EventListener
    void on(AccessReopened reopened) {
        delete(reopened.person());
    }

    private int delete(UUID person) {
        return jdbc.sql("DELETE FROM calendar_address WHERE person = ?")
                .param(person)
                .update();
    }

    /** Returns when the current user created their URL, if they have one. */
    public Optional<Instant> createdAt() {
        return jdbc.sql("SELECT created_at FROM calendar_address WHERE person = ?")
                .param(currentUser.person())
                .query((row, n) -> row.getObject(1, OffsetDateTime.class).toInstant())
                .optional();
    }

    /** Returns empty if the secret is invalid or its owner may no longer sign in. */
    public Optional<Holder> holder(String secret) {
        return jdbc.sql("SELECT person, language FROM calendar_address WHERE hash = ?")
                .param(SecretToken.hash(secret))
                .query(Row.class)
                .optional()
                .flatMap(row -> people.find(row.person())
                        .filter(PersonView::enabled)
                        .map(it -> new Holder(it, Locale.forLanguageTag(row.language()))));
    }
}
