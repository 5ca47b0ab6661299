package org.hito.identity.provider;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.identity.IdentityAuditEvents;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.identity.Role;
import org.hito.identity.account.AccountProvisioning;
import org.hito.identity.account.PeopleRegister;
import org.hito.platform.problem.NotFound;
import org.hito.platform.sql.Rows;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** People who signed in at an identity provider but have no Hito account. An administrator admits or dismisses them. */
@Component
public class Newcomers {

    private static final Rows<Newcomer> NEWCOMER = Rows.of(Newcomer.class);

    /** A newcomer who is not admitted within this time is deleted. */
    private static final Duration KEPT = Duration.ofDays(30);

    /** The maximum number listed, because anyone may have an account at a provider. */
    private static final int MOST = 100;

    private final JdbcClient jdbc;
    private final IdentityProviders identityProviders;
    private final People people;
    private final AccountProvisioning provisioning;
    private final PeopleRegister register;
    private final LinkedAccountTable accounts;
    private final AuditLog auditLog;
    private final Clock clock;

    Newcomers(
            JdbcClient jdbc,
            IdentityProviders identityProviders,
            People people,
            AccountProvisioning provisioning,
            PeopleRegister register,
            LinkedAccountTable accounts,
            AuditLog auditLog,
            Clock clock) {
        this.jdbc = jdbc;
        this.identityProviders = identityProviders;
        this.people = people;
        this.provisioning = provisioning;
        this.register = register;
        this.accounts = accounts;
        this.auditLog = auditLog;
        this.clock = clock;
    }

    /** @param provider the provider's display name */
    public record Newcomer(
            UUID id, String provider, String name, @Nullable String email, Instant firstAt, Instant lastAt) {

        private Newcomer of(String name) {
            return new Newcomer(id, name, this.name, email, firstAt, lastAt);
        }
    }

    /** The most recent first. */
    public List<Newcomer> all() {
        if (!people.current().has(Role.AUDITOR)) {
            people.require(Role.ADMINISTRATOR);
        }
        if (identityProviders.names().isEmpty()) {
            return List.of();
        }
        return jdbc
                .sql("""
                        SELECT id, provider, name, email, first_at, last_at FROM newcomer
                        WHERE last_at > :old ORDER BY last_at DESC, id LIMIT :most
                        """)
                .param("old", at(clock.instant().minus(KEPT)))
                .param("most", MOST)
                .query(NEWCOMER)
                .list()
                .stream()
                .map(it -> it.of(identityProviders.name(it.provider)))
                .toList();
    }

    /** Records a sign-in attempt. Only the first is written to the audit log, without the name. */
    void recordAttempt(VerifiedAccount account) {
        OffsetDateTime now = at(clock.instant());
        jdbc.sql("DELETE FROM newcomer WHERE last_at < :old")
                .param("old", at(clock.instant().minus(KEPT)))
                .update();
        boolean known = jdbc.sql("""
                        UPDATE newcomer SET name = :name, email = :email, last_at = :now
                        WHERE issuer = :issuer AND subject = :subject
                        """)
                        .param("name", account.displayName())
                        .param("email", account.email())
                        .param("now", now)
                        .param("issuer", account.issuer())
                        .param("subject", account.subject())
                        .update()
                > 0;
        if (!known) {
            jdbc.sql("""
                            INSERT INTO newcomer (id, provider, issuer, subject, name, email, first_at, last_at)
                            VALUES (:id, :provider, :issuer, :subject, :name, :email, :now, :now) ON CONFLICT DO NOTHING
                            """)
                    .param("id", UUID.randomUUID())
                    .param("provider", account.provider())
                    .param("issuer", account.issuer())
                    .param("subject", account.subject())
                    .param("name", account.displayName())
                    .param("email", account.email())
                    .param("now", now)
                    .update();
            auditLog.record(AuditEntry.of(AuditStream.SYSTEM, IdentityAuditEvents.NEWCOMER_TURNED_AWAY)
                    .with("provider", identityProviders.name(account.provider())));
        }
    }

    /** Removes a newcomer who now has an account. */
    void remove(VerifiedAccount account) {
        jdbc.sql("DELETE FROM newcomer WHERE issuer = :issuer AND subject = :subject")
                .param("issuer", account.issuer())
                .param("subject", account.subject())
                .update();
    }

    /** Creates an account for a newcomer, whose next sign-in at the provider then succeeds. */
    String admit(UUID id, Set<Role> roles) {
        VerifiedAccount account = jdbc.sql("SELECT * FROM newcomer WHERE id = :id FOR UPDATE")
                .param("id", id)
                .query((row, n) -> new VerifiedAccount(
                        row.getString("provider"),
                        row.getString("issuer"),
                        row.getString("subject"),
                        claims(row.getString("name"), row.getString("email"))))
                .optional()
                .orElseThrow(() -> new NotFound("problem.newcomer-not-found"));
        PersonView person = provisioning.open(account.username(), account.displayName(), account.email());
        accounts.add(person.id(), account);
        remove(account);
        auditLog.record(AuditEntry.of(AuditStream.SYSTEM, IdentityAuditEvents.NEWCOMER_LET_IN)
                .with("person", person.id().toString())
                .with("name", person.displayName())
                .with("username", person.username())
                .with("provider", identityProviders.name(account.provider())));
        register.change(person.id(), new PeopleRegister.Change(null, null, roles, null, null));
        return person.displayName();
    }

    private static Map<String, Object> claims(String name, @Nullable String email) {
        return email == null ? Map.of("name", name) : Map.of("name", name, "email", email);
    }

    /** Removes a newcomer without admitting them. */
    void dismiss(UUID id) {
        if (jdbc.sql("DELETE FROM newcomer WHERE id = :id").param("id", id).update() == 0) {
            throw new NotFound("problem.newcomer-not-found");
        }
    }

    private static OffsetDateTime at(Instant moment) {
        return moment.atOffset(ZoneOffset.UTC);
    }
}
