package org.hito.identity.account;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Clock;
import java.util.Locale;
import java.util.UUID;
import org.hito.audit.AuditLog;
import org.hito.identity.DemoProfile;
import org.hito.identity.IdentityAuditEvents;
import org.hito.identity.PersonView;
import org.hito.identity.Role;
import org.hito.identity.SecretToken;
import org.hito.identity.person.PersonRules;
import org.hito.identity.signin.SignInThrottle;
import org.hito.platform.ActingUser;
import org.hito.platform.CurrentUser;
import org.hito.platform.idempotency.Idempotency;
import org.hito.platform.problem.NotFound;
import org.hito.platform.problem.StateConflict;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.ApplicationArguments;
import org.springframework.boot.ApplicationRunner;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.security.crypto.password.PasswordEncoder;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * While the database has no users, lets anyone who can read the token file create the first administrator, once. Never
 * available in the demo, which has its own users.
 */
@Component
@Order(Ordered.HIGHEST_PRECEDENCE + 100)
public class FirstAdministrator implements ApplicationRunner {

    private static final Logger LOG = LoggerFactory.getLogger(FirstAdministrator.class);

    private final FirstAdministratorToken token;
    private final DemoProfile demo;
    private final PersonRepository people;
    private final PersonRules rules;
    private final PasswordEncoder passwords;
    private final SignInThrottle throttle;
    private final JdbcClient jdbc;
    private final TransactionTemplate transaction;
    private final AuditLog auditLog;
    private final CurrentUser currentUser;
    private final Clock clock;

    FirstAdministrator(
            FirstAdministratorToken token,
            DemoProfile demo,
            PersonRepository people,
            PersonRules rules,
            PasswordEncoder passwords,
            SignInThrottle throttle,
            JdbcClient jdbc,
            TransactionTemplate transaction,
            AuditLog auditLog,
            CurrentUser currentUser,
            Clock clock) {
        this.token = token;
        this.demo = demo;
        this.people = people;
        this.rules = rules;
        this.passwords = passwords;
        this.throttle = throttle;
        this.jdbc = jdbc;
        this.transaction = transaction;
        this.auditLog = auditLog;
        this.currentUser = currentUser;
        this.clock = clock;
    }

    /** @param email null if it was not asked for; blank is an error */
    public record Claim(
            String token,
            String username,
            String displayName,
            @Nullable String email,
            String password) {}

    @Override
    public void run(ApplicationArguments arguments) throws IOException {
        if (isOpen()) {
            token.write();
            LOG.info(
                    "Nobody can sign in yet. Create the first administrator at /first-administrator with the token in {}",
                    token.file());
        } else {
            token.delete();
        }
    }

    public boolean isOpen() {
        return !demo.on()
                && !jdbc.sql("SELECT EXISTS (SELECT 1 FROM person WHERE NOT demo)")
                        .query(Boolean.class)
                        .single();
    }

    public PersonView create(Claim claim, String address) {
        if (!isOpen()) {
            throw new NotFound("problem.not-found");
        }
        Idempotency.prepare(() -> throttle.requireAttemptAllowed("first administrator", address));
        if (!tokenMatches(claim.token.strip())) {
            rules.check().refuse("token", "option").enforce();
        }
        Idempotency.prepare(() -> throttle.succeeded("first administrator", address));
        String username = claim.username.strip().toLowerCase(Locale.ROOT);
        String email = claim.email == null ? null : claim.email.strip();
        PersonRules.Check check = rules.check().username(username).displayName(claim.displayName);
        ("".equals(email) ? check.refuse("email", "required") : check.newEmail(email))
                .password("password", claim.password, username)
                .enforce();
        Person person = new Person(
                UUID.randomUUID(),
                username,
                claim.displayName.strip(),
                email,
                passwords.encode(claim.password),
                true,
                false,
                clock.instant(),
                null);
        person.grant(Role.ADMINISTRATOR);
        currentUser.as(ActingUser.person(person.id), () -> {
            transaction.executeWithoutResult(status -> insert(person));
            return person;
        });
        deleteToken();
        return person.view();
    }

    /** Of two concurrent requests, one waits for the lock and then finds that an administrator exists. */
    private void insert(Person person) {
        jdbc.sql("SELECT pg_advisory_xact_lock(hashtext('identity.first-administrator'))")
                .query((row, n) -> n)
                .list();
        if (!isOpen()) {
            throw StateConflict.harmless("problem.first-administrator-made");
        }
        people.save(person);
        auditLog.record(PeopleRegister.createdEntry(IdentityAuditEvents.FIRST_ADMINISTRATOR_MADE, person));
        auditLog.record(PeopleRegister.roleGrantedEntry(person, Role.ADMINISTRATOR));
    }

    private boolean tokenMatches(String shown) {
        try {
            return token.read().filter(it -> SecretToken.same(it, shown)).isPresent();
        } catch (IOException e) {
            throw new UncheckedIOException("The token file cannot be read", e);
        }
    }

    /** The user in the database is what disables this setup. A leftover file is removed at the next startup. */
    private void deleteToken() {
        try {
            token.delete();
        } catch (IOException e) {
            LOG.warn(
                    "The setup token file {} could not be deleted. The token is no longer valid, so you can delete the file",
                    token.file(),
                    e);
        }
    }
}
