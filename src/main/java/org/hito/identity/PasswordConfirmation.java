package org.hito.identity;

import java.time.Clock;
import java.util.UUID;
import org.hito.platform.CurrentUser;
import org.hito.platform.ProblemException;
import org.springframework.security.crypto.password.PasswordEncoder;
import org.springframework.stereotype.Component;

/**
 * Verifies the current user's password again before a binding action, throttled like a sign-in. Call it outside a
 * transaction.
 */
@Component
public class PasswordConfirmation {

    private final PersonRepository people;
    private final PasswordEncoder passwords;
    private final PersonRules rules;
    private final SignInThrottle throttle;
    private final CurrentUser currentUser;
    private final Clock clock;

    PasswordConfirmation(
            PersonRepository people,
            PasswordEncoder passwords,
            PersonRules rules,
            SignInThrottle throttle,
            CurrentUser currentUser,
            Clock clock) {
        this.people = people;
        this.passwords = passwords;
        this.rules = rules;
        this.throttle = throttle;
        this.currentUser = currentUser;
        this.clock = clock;
    }

    /**
     * Whether this is the current user's password. Always false for a user who has no password.
     *
     * @throws org.hito.platform.TooManyRequests after too many failures
     * @throws InvalidAccountData if the password is right, but was recently set through a mailed link
     */
    public boolean isOfActing(String typed) {
        Person person = people.findById(currentUser.person()).orElseThrow();
        String own = "confirmation of " + person.username;
        throttle.requireAttemptAllowed(person.username, own);
        String hash = person.passwordHash;
        if (hash == null || SignIn.tooLong(typed) || !passwords.matches(typed, hash)) {
            return false;
        }
        throttle.succeeded(person.username, own);
        person.passwordDelay(clock.instant()).ifPresent(left -> {
            throw rules.check()
                    .refuse("password", "min", left.plusHours(1).minusNanos(1).toHours())
                    .refused();
        });
        return true;
    }

    /** False while a password that was set through a mailed link is too recent to prove the identity. */
    public boolean isTrusted(UUID person) {
        return people.findById(person)
                .orElseThrow()
                .passwordDelay(clock.instant())
                .isEmpty();
    }

    /** Whether the current user has a password. */
    public boolean exists() {
        return people.hasPassword(currentUser.person());
    }

    /** Returns the error for a wrong password. */
    public ProblemException wrongPasswordError() {
        return rules.check().refuse("password", "option").refused();
    }
}
