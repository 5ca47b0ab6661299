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
import org.hito.audit.AuditStream;
import org.hito.audit.Trail;
import org.hito.audit.TrailEntry;
import org.hito.identity.People;
import org.hito.identity.PeopleByRule;
import org.hito.identity.PeopleRegister;
import org.hito.identity.PersonView;
import org.hito.identity.Role;
import org.hito.platform.NotFound;
import org.hito.platform.Rows;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Who signed in elsewhere and is nobody here: the administrator sees them, and lets them in or not. */
@Component
public class Newcomers {

    private static final Rows<Newcomer> NEWCOMER = Rows.of(Newcomer.class);

    /** Whoever is not let in by then is forgotten. */
    private static final Duration KEPT = Duration.ofDays(30);

    /** Anybody may have an account at a provider; this many are looked at. */
    private static final int MOST = 100;

    private final JdbcClient jdbc;
    private final Providers providers;
    private final People people;
    private final PeopleByRule byRule;
    private final PeopleRegister register;
    private final JoinedAccounts accounts;
    private final Trail trail;
    private final Clock clock;

    Newcomers(
            JdbcClient jdbc,
            Providers providers,
            People people,
            PeopleByRule byRule,
            PeopleRegister register,
            JoinedAccounts accounts,
            Trail trail,
            Clock clock) {
        this.jdbc = jdbc;
        this.providers = providers;
        this.people = people;
        this.byRule = byRule;
        this.register = register;
        this.accounts = accounts;
        this.trail = trail;
        this.clock = clock;
    }

    /** @param provider as people call it */
    public record Newcomer(
            UUID id, String provider, String name, @Nullable String email, Instant firstAt, Instant lastAt) {

        private Newcomer of(String name) {
            return new Newcomer(id, name, this.name, email, firstAt, lastAt);
        }
    }

    /** The last ones first. */
    public List<Newcomer> all() {
        if (!people.current().has(Role.AUDITOR)) {
            people.require(Role.ADMINISTRATOR);
        }
        if (providers.names().isEmpty()) {
            return List.of();
        }
        return jdbc
                .sql(
                        """
                        SELECT id, provider, name, email, first_at, last_at FROM newcomer
                        WHERE last_at > :old ORDER BY last_at DESC, id LIMIT :most
                        """)
                .param("old", at(clock.instant().minus(KEPT)))
                .param("most", MOST)
                .query(NEWCOMER)
                .list()
                .stream()
                .map(it -> it.of(providers.name(it.provider)))
                .toList();
    }

    /** Once in the trail, however often somebody tries; the name stays out of it. */
    void came(ProvenAccount account) {
        OffsetDateTime now = at(clock.instant());
        jdbc.sql("DELETE FROM newcomer WHERE last_at < :old")
                .param("old", at(clock.instant().minus(KEPT)))
                .update();
        boolean known = jdbc.sql(
                                """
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
            jdbc.sql(
                            """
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
            trail.record(TrailEntry.of(AuditStream.SYSTEM, "identity.newcomer-turned-away")
                    .with("provider", providers.name(account.provider())));
        }
    }

    /** Whoever has an account here is none any more. */
    void arrived(ProvenAccount account) {
        jdbc.sql("DELETE FROM newcomer WHERE issuer = :issuer AND subject = :subject")
                .param("issuer", account.issuer())
                .param("subject", account.subject())
                .update();
    }

    /** Opens an account for somebody who waits, who signs in as before and is in. */
    String letIn(UUID id, Set<Role> roles) {
        ProvenAccount account = jdbc.sql("SELECT * FROM newcomer WHERE id = :id FOR UPDATE")
                .param("id", id)
                .query((row, n) -> new ProvenAccount(
                        row.getString("provider"),
                        row.getString("issuer"),
                        row.getString("subject"),
                        claims(row.getString("name"), row.getString("email"))))
                .optional()
                .orElseThrow(() -> new NotFound("problem.newcomer-not-found"));
        PersonView person = byRule.open(account.username(), account.displayName(), account.email());
        accounts.add(person.id(), account);
        arrived(account);
        trail.record(TrailEntry.of(AuditStream.SYSTEM, "identity.newcomer-let-in")
                .with("person", person.id().toString())
                .with("name", person.displayName())
                .with("username", person.username())
                .with("provider", providers.name(account.provider())));
        register.change(person.id(), new PeopleRegister.Change(null, null, roles, null, null));
        return person.displayName();
    }

    private static Map<String, Object> claims(String name, @Nullable String email) {
        return email == null ? Map.of("name", name) : Map.of("name", name, "email", email);
    }

    /** The administrator has seen to it. */
    void dismiss(UUID id) {
        if (jdbc.sql("DELETE FROM newcomer WHERE id = :id").param("id", id).update() == 0) {
            throw new NotFound("problem.newcomer-not-found");
        }
    }

    private static OffsetDateTime at(Instant moment) {
        return moment.atOffset(ZoneOffset.UTC);
    }
}
