package org.hito.identity;

import java.time.Clock;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import org.hito.audit.Trail;
import org.hito.command.EntityTags;
import org.hito.command.Target;
import org.hito.platform.Actor;
import org.hito.platform.CurrentActor;
import org.hito.platform.NotFound;
import org.hito.platform.idempotency.Idempotency;
import org.jspecify.annotations.Nullable;
import org.springframework.context.event.EventListener;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.security.crypto.password.PasswordEncoder;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Sets passwords: one's own, somebody's by an administrator, and by a link that is good once. Every change ends the
 * sessions and tokens that the old one had opened. Hashing is done before the transaction begins.
 */
@Component
public class PasswordChange {

    private final PersonRepository people;
    private final JdbcClient jdbc;
    private final PasswordEncoder passwords;
    private final PersonRules rules;
    private final SignInThrottle throttle;
    private final OpenSessions sessions;
    private final Tokens tokens;
    private final Trail trail;
    private final CurrentActor currentActor;
    private final IdentitySettings settings;
    private final Clock clock;
    private final TransactionTemplate transaction;
    private final AccountVersions versions;
    private final EntityTags tags;

    PasswordChange(
            PersonRepository people,
            JdbcClient jdbc,
            PasswordEncoder passwords,
            PersonRules rules,
            SignInThrottle throttle,
            OpenSessions sessions,
            Tokens tokens,
            Trail trail,
            CurrentActor currentActor,
            IdentitySettings settings,
            Clock clock,
            TransactionTemplate transaction,
            AccountVersions versions,
            EntityTags tags) {
        this.people = people;
        this.jdbc = jdbc;
        this.passwords = passwords;
        this.rules = rules;
        this.throttle = throttle;
        this.sessions = sessions;
        this.tokens = tokens;
        this.trail = trail;
        this.currentActor = currentActor;
        this.settings = settings;
        this.clock = clock;
        this.transaction = transaction;
        this.versions = versions;
        this.tags = tags;
    }

    /** A link for setting a password: whoever has its token may do so once. */
    public record Link(String token, Instant expiresAt) {

        /** Of the page that it opens. */
        public String path() {
            return "/new-password?token=" + token;
        }

        /** Replaces the person's earlier link. */
        void store(JdbcClient jdbc, UUID person) {
            jdbc.sql("DELETE FROM password_link WHERE person = ?").param(person).update();
            jdbc.sql("INSERT INTO password_link (hash, person, expires_at) VALUES (?, ?, ?)")
                    .params(SecretToken.hash(token), person, PeopleQueries.utc(expiresAt))
                    .update();
        }
    }

    /** @param session id of the session that stays open, or null */
    void own(String current, String fresh, @Nullable String session) {
        Person person = person(currentActor.person());
        Idempotency.prepare(() -> throttle.enter(person.username, "own password"));
        String hash = person.passwordHash;
        if (hash == null || SignIn.tooLong(current) || !passwords.matches(current, hash)) {
            rules.check().refuse("current", "option").enforce();
        }
        Idempotency.prepare(() -> throttle.succeeded(person.username, "own password"));
        rules.check().password("password", fresh, person.username).enforce();
        set(person, fresh, session, "identity.password-changed");
    }

    void byAdministrator(UUID id, String fresh) {
        Person person = person(id);
        rules.check().password("password", fresh, person.username).enforce();
        set(person, fresh, null, "identity.password-set");
    }

    /** For whoever has judged who may. */
    Link link(UUID id) {
        return link(id, "identity.password-link-made");
    }

    /** @param event how it stands in the trail */
    Link link(UUID id, String event) {
        Person person = person(id);
        Link link = new Link(SecretToken.random(), clock.instant().plus(settings.linkLifetime()));
        transaction.executeWithoutResult(status -> {
            link.store(jdbc, id);
            trail.record(PeopleRegister.entry(event, person));
        });
        return link;
    }

    /** Whom the link is for, while it is good. */
    public Optional<PersonView> ofLink(String token) {
        return jdbc.sql("SELECT person FROM password_link WHERE hash = :hash AND expires_at > :now")
                .param("hash", SecretToken.hash(token))
                .param("now", PeopleQueries.utc(clock.instant()))
                .query(UUID.class)
                .optional()
                .flatMap(people::findById)
                .map(Person::view)
                .filter(PersonView::enabled);
    }

    /** Returns the person whose password was set. */
    public UUID byLink(String token, String fresh) {
        PersonView known = ofLink(token).orElseThrow(() -> new NotFound("problem.password-link-gone"));
        chosen(known.id(), fresh, () -> {});
        return known.id();
    }

    /**
     * By somebody who has shown to be that person; the caller has judged it.
     *
     * @param also done in the same transaction
     */
    public void chosen(UUID id, String fresh, Runnable also) {
        Person person = person(id);
        rules.check().password("password", fresh, person.username).enforce();
        currentActor.as(Actor.person(id), () -> {
            set(person, fresh, null, "identity.password-changed", also);
            return person;
        });
    }

    private void set(Person person, String fresh, @Nullable String keptSession, String event) {
        set(person, fresh, keptSession, event, () -> {});
    }

    private void set(Person person, String fresh, @Nullable String keptSession, String event, Runnable also) {
        String hash = String.valueOf(passwords.encode(fresh));
        transaction.executeWithoutResult(status -> {
            also.run();
            person.passwordHash = hash;
            tags.replace(
                    Target.of(person.id),
                    () -> versions.state(person.id),
                    () -> AccountVersions.state(person.id, people.save(person).version));
            sessions.endOthers(person.username, keptSession);
            tokens.revokeAll(person.id);
            dropLinks(person.id);
            trail.record(PeopleRegister.entry(event, person));
        });
    }

    @EventListener
    void on(PeopleRegister.AddressChanged changed) {
        dropLinks(changed.person());
    }

    /** Otherwise an old link would work again when the account is reopened. */
    @EventListener
    void on(PeopleRegister.AccessClosed closed) {
        dropLinks(closed.person());
    }

    private void dropLinks(UUID person) {
        jdbc.sql("DELETE FROM password_link WHERE person = :person")
                .param("person", person)
                .update();
    }

    private Person person(UUID id) {
        return people.findById(id)
                .orElseThrow(() -> new NotFound("problem.person-not-found"))
                .orRefuse();
    }
}
