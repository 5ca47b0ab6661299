package org.hito.audit;

import java.time.Duration;
import org.hito.platform.startup.StartupRefused;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.stereotype.Component;

/**
 * Delays the hourly checks of the whole audit log after startup. With a million entries they occupy a core for minutes,
 * which the startup needs.
 */
@Component
public class FullCheckSchedule {

    private static final Duration LATEST = Duration.ofHours(12);
    private static final Duration APART = Duration.ofMinutes(5);

    private final Duration after;

    FullCheckSchedule(@Value("${hito.checks.after:10m}") Duration after) {
        if (after.isNegative() || after.compareTo(LATEST) > 0) {
            throw new StartupRefused("hito.checks.after is a time from 0m to 12h, such as 10m.");
        }
        this.after = after;
    }

    /**
     * The initial delay of a check, for {@code @Scheduled(initialDelayString = "#{@fullCheckSchedule.first(0)}")}.
     *
     * @param turn counts from 0, so that the checks do not all begin at once
     */
    public Duration first(int turn) {
        return after.plus(APART.multipliedBy(turn));
    }
}
