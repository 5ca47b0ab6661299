package org.hito.workflow.external;

import java.time.Duration;
import org.hito.platform.problem.BadInput;
import org.jspecify.annotations.Nullable;
import org.springframework.util.StringUtils;

/** Validates the sizes and numbers in the requests of external task workers. Each error names the field and its limit. */
final class WorkerLimits {

    static final int MAX_TASKS = 100;
    static final int MAX_VARIABLES = 100;
    static final int MAX_TEXT = 2_000;
    static final int MAX_NAME = 255;
    static final int MAX_LONG_POLLS = 50;
    static final Duration MAX_WAIT = Duration.ofSeconds(30);
    private static final Duration MAX_DURATION = Duration.ofDays(7);

    private WorkerLimits() {}

    static String name(String field, @Nullable String value) {
        if (value == null || value.isBlank() || value.length() > MAX_NAME || value.contains("\0")) {
            throw new BadInput("problem.worker.name", field, MAX_NAME);
        }
        return value;
    }

    static long millis(String field, @Nullable Long value, long min) {
        return number(field, value, min, MAX_DURATION.toMillis());
    }

    static int count(String field, @Nullable Integer value) {
        return (int) number(field, value, 0, Integer.MAX_VALUE);
    }

    /** A report of a failure is never rejected for its text. */
    static @Nullable String shorten(@Nullable String text) {
        return text == null ? null : StringUtils.truncate(text.replace("\0", ""), MAX_TEXT);
    }

    private static long number(String field, @Nullable Number value, long min, long max) {
        if (value == null || value.longValue() < min || value.longValue() > max) {
            throw new BadInput("problem.worker.number", field, String.valueOf(min), String.valueOf(max));
        }
        return value.longValue();
    }
}
