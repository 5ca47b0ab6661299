package org.hito.identity.signin;

import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import org.hito.identity.DemoProfile;
import org.hito.identity.PersonView;
import org.hito.identity.person.PasswordRules;
import org.hito.identity.person.PeopleQueries;
import org.hito.platform.ActingUser;
import org.hito.platform.CurrentUser;
import org.hito.platform.problem.NotFound;
import org.hito.platform.problem.TooManyRequests;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.security.crypto.password.PasswordEncoder;
import org.springframework.stereotype.Component;

/**
 * Authenticates people by username and password. An unknown user, a user without a password and a wrong password cost the
 * same work and get the same response. No database connection is held during hashing.
 */
@Component
public class SignIn {

    /** The hash of an unknown password. Checking it takes as long as checking a real one. */
    static final String NOBODYS_HASH = "$2a$11$Cuvfwr4iA5KSS/uyqA5l/e2yXOQui6iDAUtojMjnFO/fgGeZFUlqC";

    private final JdbcClient jdbc;
    private final DemoProfile demo;
    private final PasswordEncoder passwords;
    private final SignInThrottle throttle;
    private final SignInAuditWriter auditLog;
    private final PeopleQueries people;
    private final CurrentUser currentUser;

    SignIn(
            JdbcClient jdbc,
            DemoProfile demo,
            PasswordEncoder passwords,
            SignInThrottle throttle,
            SignInAuditWriter auditLog,
            PeopleQueries people,
            CurrentUser currentUser) {
        this.jdbc = jdbc;
        this.demo = demo;
        this.passwords = passwords;
        this.throttle = throttle;
        this.auditLog = auditLog;
        this.people = people;
        this.currentUser = currentUser;
    }

    /**
     * @param typedName a username, or a mail address that only one open account with a password has
     * @throws TooManyRequests after too many failures
     */
    public Optional<PersonView> byPassword(String typedName, String password, String address) {
        String typed = typedName.strip().toLowerCase(Locale.ROOT);
        Optional<Credentials> known = credentials(typed);
        // Attempts by username and by mail address share one counter.
        String username = known.map(Credentials::username).orElse(typed);
        Optional<SignInThrottle.Rejection> rejection = throttle.tryOnce(username, address);
        if (rejection.isPresent()) {
            if (rejection.get().first()) {
                auditLog.throttled(known.map(Credentials::person).orElse(null), address);
            }
            throw rejection.get().problem();
        }
        String hash = known.map(Credentials::hash).orElse(NOBODYS_HASH);
        boolean right = passwords.matches(PasswordRules.isTooLong(password) ? "" : password, hash);
        Optional<PersonView> person =
                right ? known.flatMap(it -> people.byId(it.person)).filter(PersonView::enabled) : Optional.empty();
        if (person.isEmpty()) {
            auditLog.failed(known.map(Credentials::person).orElse(null), address);
            return Optional.empty();
        }
        throttle.succeeded(username, address);
        return person;
    }

    /** In demo mode, anyone may sign in as any demo person. */
    public PersonView asDemoPerson(String username) {
        return people.byUsername(username)
                .filter(it -> demo.on() && it.enabled() && isDemo(it.id()))
                .orElseThrow(() -> new NotFound("problem.not-found"));
    }

    /** Writes the audit entry for a sign-in. */
    public void recordSignIn(PersonView person) {
        currentUser.as(ActingUser.person(person.id()), () -> auditLog.signedIn(person.id()));
    }

    /** Writes the audit entry for a sign-in through an identity provider. */
    public void recordSignIn(PersonView person, String provider) {
        currentUser.as(ActingUser.person(person.id()), () -> auditLog.signedInBy(person.id(), provider));
    }

    /** Records a failed sign-in: the identity provider's response could not be trusted. */
    public void recordProviderFailure(String address) {
        auditLog.failed(null, address);
    }

    public void recordSignOut() {
        auditLog.signedOut(currentUser.person());
    }

    private boolean isDemo(UUID id) {
        return jdbc.sql("SELECT demo FROM person WHERE id = :id")
                .param("id", id)
                .query(Boolean.class)
                .single();
    }

    private Optional<Credentials> credentials(String username) {
        return jdbc.sql("""
                        SELECT id, username, password_hash FROM person p
                        WHERE password_hash IS NOT NULL AND (:demo OR NOT demo) AND (username = :username
                          OR lower(email) = :username AND NOT EXISTS (SELECT 1 FROM person o
                            WHERE lower(o.email) = :username AND o.id <> p.id AND o.enabled AND o.password_hash IS NOT NULL))
                        ORDER BY created_at LIMIT 1
                        """)
                .param("username", username)
                .param("demo", demo.on())
                .query((row, n) -> new Credentials(
                        row.getObject("id", UUID.class), row.getString("username"), row.getString("password_hash")))
                .optional();
    }

    private record Credentials(UUID person, String username, String hash) {}
}
