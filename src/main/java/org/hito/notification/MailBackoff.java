package org.hito.notification;

import java.time.Duration;
import java.time.Instant;

/** The exponential backoff for mail: the delay doubles with each attempt, up to an hour, with no limit on attempts. */
final class MailBackoff {

    private static final Duration FIRST = Duration.ofSeconds(30);

    private static final Duration LONGEST = Duration.ofHours(1);

    /** The time for which mail servers usually retry. */
    private static final Duration END = Duration.ofDays(5);

    /** Shorter than a single mail's longest delay, because new mails with password links wait too. */
    private static final Duration LONGEST_PAUSE = Duration.ofMinutes(15);

    private MailBackoff() {}

    /** Whether to give up on a mail that the server keeps deferring. */
    static boolean expired(Instant written, Instant now) {
        return written.plus(END).isBefore(now);
    }

    static Duration after(int tries) {
        Duration wait = FIRST.multipliedBy(1L << Math.min(Math.max(tries - 1, 0), 10));
        return wait.compareTo(LONGEST) > 0 ? LONGEST : wait;
    }

    /** How long the whole queue pauses after that many failures in a row. */
    static Duration pauseAfter(int failures) {
        Duration wait = after(failures);
        return wait.compareTo(LONGEST_PAUSE) > 0 ? LONGEST_PAUSE : wait;
    }
}
