package org.hito.identity.account;

import java.time.Clock;
import java.util.UUID;
import org.hito.identity.PasswordConfirmation;
import org.hito.identity.person.PasswordRules;
import org.hito.identity.person.PersonRules;
import org.hito.identity.signin.SignInThrottle;
import org.hito.platform.CurrentUser;
import org.hito.platform.problem.ProblemException;
import org.springframework.security.crypto.password.PasswordEncoder;
import org.springframework.stereotype.Component;

/** Compares the typed password with the stored hash, and counts failures as a sign-in does. */
@Component
class StoredPasswordConfirmation implements PasswordConfirmation {

    private final PersonRepository people;
    private final PasswordEncoder passwords;
    private final PersonRules rules;
    private final SignInThrottle throttle;
    private final CurrentUser currentUser;
    private final Clock clock;

    StoredPasswordConfirmation(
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

    @Override
    public boolean matchesCurrentUser(String typed) {
        Person person = people.findById(currentUser.person()).orElseThrow();
        String own = "confirmation of " + person.username;
        throttle.requireAttemptAllowed(person.username, own);
        String hash = person.passwordHash;
        if (hash == null || PasswordRules.isTooLong(typed) || !passwords.matches(typed, hash)) {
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

    @Override
    public boolean isTrusted(UUID person) {
        return people.findById(person)
                .orElseThrow()
                .passwordDelay(clock.instant())
                .isEmpty();
    }

    @Override
    public boolean exists() {
        return people.hasPassword(currentUser.person());
    }

    @Override
    public ProblemException wrongPasswordError() {
        return rules.check().refuse("password", "option").refused();
    }
}
