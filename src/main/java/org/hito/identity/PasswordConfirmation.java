package org.hito.identity;

import java.util.UUID;
import org.hito.platform.problem.ProblemException;

/**
 * Verifies the current user's password again before a binding action, throttled like a sign-in. Call it outside a
 * transaction.
 */
public interface PasswordConfirmation {

    /**
     * Whether this is the current user's password. Always false for a user who has no password.
     *
     * @throws org.hito.platform.problem.TooManyRequests after too many failures
     * @throws InvalidAccountData if the password is right, but was recently set through a mailed link
     */
    boolean matchesCurrentUser(String typed);

    /** False while a password that was set through a mailed link is too recent to prove the identity. */
    boolean isTrusted(UUID person);

    /** Whether the current user has a password. */
    boolean exists();

    /** Returns the error for a wrong password. */
    ProblemException wrongPasswordError();
}
