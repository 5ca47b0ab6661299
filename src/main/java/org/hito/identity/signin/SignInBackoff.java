package org.hito.identity.signin;

import java.time.Duration;
import org.hito.platform.scheduling.Backoff;

/**
 * The delay after consecutive failed sign-ins. There is none below the threshold; then it doubles with each failure, up to a
 * limit, so that an attacker cannot lock a user out for ever.
 *
 * @param forget failures older than this are ignored
 */
record SignInBackoff(int threshold, Duration first, Duration limit, Duration forget) {

    /** For one username from one IP address. */
    static final SignInBackoff OF_NAME =
            new SignInBackoff(5, Duration.ofSeconds(30), Duration.ofMinutes(15), Duration.ofMinutes(30));

    /** For all usernames from one IP address, against an attacker who tries a list. */
    static final SignInBackoff OF_ADDRESS =
            new SignInBackoff(60, Duration.ofSeconds(5), Duration.ofMinutes(1), Duration.ofMinutes(10));

    Duration after(int failures) {
        return failures < threshold ? Duration.ZERO : new Backoff(first, limit).after(failures - threshold + 1);
    }
}
