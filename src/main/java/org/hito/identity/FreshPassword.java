package org.hito.identity;

import java.time.Clock;
import java.util.UUID;
import org.hito.platform.CurrentActor;
import org.hito.platform.ProblemException;
import org.springframework.security.crypto.password.PasswordEncoder;
import org.springframework.stereotype.Component;

/** Asks for the password once more before an act that binds, throttled like a sign-in. Called where no transaction runs. */
@Component
public class FreshPassword {

    private final PersonRepository people;
    private final PasswordEncoder passwords;
    private final PersonRules rules;
    private final SignInThrottle throttle;
    private final CurrentActor currentActor;
    private final Clock clock;

    FreshPassword(
            PersonRepository people,
            PasswordEncoder passwords,
            PersonRules rules,
            SignInThrottle throttle,
            CurrentActor currentActor,
            Clock clock) {
        this.people = people;
        this.passwords = passwords;
        this.rules = rules;
        this.throttle = throttle;
        this.currentActor = currentActor;
        this.clock = clock;
    }

    /**
     * Is it the password of the acting person? Somebody without a password here has none that could be right.
     *
     * @throws org.hito.platform.TooMany after too many failures
     * @throws FieldsRefused if the password is right, but was recently set through a mailed link
     */
    public boolean isOfActing(String typed) {
        Person person = people.findById(currentActor.person()).orElseThrow();
        String own = "confirmation of " + person.username;
        throttle.enter(person.username, own);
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

    /** Whether the acting person has a password at all. */
    public boolean exists() {
        return people.hasPassword(currentActor.person());
    }

    /** How a wrong one is refused. */
    public ProblemException wrong() {
        return rules.check().refuse("password", "option").refused();
    }
}
