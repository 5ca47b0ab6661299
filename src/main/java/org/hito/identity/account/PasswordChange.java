package org.hito.identity.account;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import org.hito.audit.AuditLog;
import org.hito.command.EntityTags;
import org.hito.command.Target;
import org.hito.identity.IdentityAuditEvents;
import org.hito.identity.IdentitySettings;
import org.hito.identity.PersonView;
import org.hito.identity.SecretToken;
import org.hito.identity.person.AccountAddresses;
import org.hito.identity.person.AccountVersions;
import org.hito.identity.person.PasswordRules;
import org.hito.identity.person.PeopleQueries;
import org.hito.identity.person.PersonRules;
import org.hito.identity.signin.SignInThrottle;
import org.hito.identity.token.Tokens;
import org.hito.platform.ActingUser;
import org.hito.platform.CurrentUser;
import org.hito.platform.idempotency.Idempotency;
import org.hito.platform.problem.NotFound;
import org.jspecify.annotations.Nullable;
import org.springframework.context.event.EventListener;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.security.crypto.password.PasswordEncoder;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Sets passwords: by the user, by an administrator, or through a one-time link. Every change ends the sessions and tokens
 * opened with the old password. Hashing happens before the transaction begins.
 */
@Component
public class PasswordChange {

    /** How long a password that was set through a mailed link does not count for signing or adding a credential. */
    public static final Duration RESET_DELAY = Duration.ofHours(24);

    /**
     * SQL for an account {@code p} that has only used an identity provider. It gets no password by mail, which would keep it
     * open after the provider has removed the person.
     */
    public static final String PROVIDER_ONLY =
            "(p.password_hash IS NULL AND EXISTS (SELECT 1 FROM person_account a WHERE a.person = p.id))";

    private final PersonRepository people;
    private final JdbcClient jdbc;
    private final PasswordEncoder passwords;
    private final PersonRules rules;
    private final AccountAddresses addresses;
    private final SignInThrottle throttle;
    private final OpenSessions sessions;
    private final Tokens tokens;
    private final AuditLog auditLog;
    private final CurrentUser currentUser;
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
            AccountAddresses addresses,
            SignInThrottle throttle,
            OpenSessions sessions,
            Tokens tokens,
            AuditLog auditLog,
            CurrentUser currentUser,
            IdentitySettings settings,
            Clock clock,
            TransactionTemplate transaction,
            AccountVersions versions,
            EntityTags tags) {
        this.people = people;
        this.jdbc = jdbc;
        this.passwords = passwords;
        this.rules = rules;
        this.addresses = addresses;
        this.throttle = throttle;
        this.sessions = sessions;
        this.tokens = tokens;
        this.auditLog = auditLog;
        this.currentUser = currentUser;
        this.settings = settings;
        this.clock = clock;
        this.transaction = transaction;
        this.versions = versions;
        this.tags = tags;
    }

    /** A one-time link for setting a password, usable by anyone who has its token. */
    public record Link(String token, Instant expiresAt) {

        /** Returns the path of the page that the link opens. */
        public String path() {
            return "/new-password?token=" + token;
        }

        /** Replaces the person's earlier link. */
        public void store(JdbcClient jdbc, UUID person, boolean delayed) {
            jdbc.sql("DELETE FROM password_link WHERE person = ?").param(person).update();
            jdbc.sql("INSERT INTO password_link (hash, person, expires_at, delayed) VALUES (?, ?, ?, ?)")
                    .params(SecretToken.hash(token), person, PeopleQueries.utc(expiresAt), delayed)
                    .update();
        }
    }

    /** @param session id of the session that stays open, or null */
    public void changeOwn(String current, String fresh, @Nullable String session) {
        Person person = person(currentUser.person());
        Idempotency.prepare(() -> throttle.requireAttemptAllowed(person.username, "own password"));
        String hash = person.passwordHash;
        if (hash == null || PasswordRules.isTooLong(current) || !passwords.matches(current, hash)) {
            rules.check().refuse("current", "option").enforce();
        }
        Idempotency.prepare(() -> throttle.succeeded(person.username, "own password"));
        rules.check().password("password", fresh, person.username).enforce();
        set(person, fresh, session, IdentityAuditEvents.PASSWORD_CHANGED);
    }

    public void byAdministrator(UUID id, String fresh) {
        Person person = person(id);
        rules.check().password("password", fresh, person.username).enforce();
        if (!isActing(id)) {
            person.passwordTrustedFrom = null;
        }
        set(person, fresh, null, IdentityAuditEvents.PASSWORD_SET, () -> {
            // With a password, a withdrawn invitation's account holds its address again.
            if (addresses.freedBy(id)) {
                addresses.requireFree(person.email);
            }
        });
    }

    /** Creates a link to be handed over or sent as an invitation. The caller has checked the permission. */
    public Link link(UUID id) {
        Person person = person(id);
        // Administrators cannot end their own delay.
        boolean delayed = isActing(id) && person.passwordDelay(clock.instant()).isPresent();
        return link(person, IdentityAuditEvents.PASSWORD_LINK_MADE, delayed);
    }

    /** A link that anybody can have sent to the person's mailbox. */
    public Link mailedLink(UUID id) {
        return link(person(id), IdentityAuditEvents.PASSWORD_LINK_ASKED, true);
    }

    private Link link(Person person, String event, boolean delayed) {
        Link link = new Link(SecretToken.random(), clock.instant().plus(settings.linkLifetime()));
        transaction.executeWithoutResult(status -> {
            link.store(jdbc, person.id, delayed);
            auditLog.record(PeopleRegister.entry(event, person));
        });
        return link;
    }

    /** Returns the person that a link is for, while it is valid. */
    public Optional<PersonView> ofLink(String token) {
        return jdbc.sql("""
                        SELECT p.id FROM password_link l JOIN person p ON p.id = l.person
                        WHERE l.hash = :hash AND l.expires_at > :now AND NOT (l.delayed AND %s)
                        """.formatted(PROVIDER_ONLY))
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
        boolean delayed = jdbc.sql("SELECT delayed FROM password_link WHERE hash = ?")
                .param(SecretToken.hash(token))
                .query(Boolean.class)
                .optional()
                .orElse(true);
        choose(known.id(), fresh, delayed ? clock.instant().plus(RESET_DELAY) : null, () -> {});
        return known.id();
    }

    /**
     * Sets the password of a person whose identity the caller has verified.
     *
     * @param also runs in the same transaction
     */
    public void changeForVerifiedPerson(UUID id, String fresh, Runnable also) {
        choose(id, fresh, null, also);
    }

    private void choose(UUID id, String fresh, @Nullable Instant trustedFrom, Runnable also) {
        Person person = person(id);
        person.passwordTrustedFrom = trustedFrom;
        rules.check().password("password", fresh, person.username).enforce();
        currentUser.as(ActingUser.person(id), () -> {
            set(person, fresh, null, IdentityAuditEvents.PASSWORD_CHANGED, also);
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
            auditLog.record(PeopleRegister.entry(event, person));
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

    void dropLinks(UUID person) {
        jdbc.sql("DELETE FROM password_link WHERE person = :person")
                .param("person", person)
                .update();
    }

    private boolean isActing(UUID id) {
        return id.equals(currentUser.get().person());
    }

    private Person person(UUID id) {
        return people.findById(id)
                .orElseThrow(() -> new NotFound("problem.person-not-found"))
                .requireEditable();
    }
}
