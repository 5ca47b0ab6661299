package org.hito.platform;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/**
 * The machine's time, truncated to the microseconds that the database stores. Tests shift it, so that they run on the same date
 * every day. A Spring bean uses the injected {@code Clock} instead.
 */
public final class SystemTime {

    private static volatile Duration shift = Duration.ZERO;

    private SystemTime() {}

    public static Instant now() {
        return of(Instant.now());
    }

    /** Converts a time that a library has read from the machine's clock, such as the start of an HTTP session. */
    public static Instant of(Instant machineTime) {
        return machineTime.plus(shift).truncatedTo(ChronoUnit.MICROS);
    }

    /** The difference from the machine's clock. It is zero outside tests. */
    public static Duration shift() {
        return shift;
    }

    /** For tests only. It applies to the whole JVM. */
    public static void setShift(Duration difference) {
        shift = difference;
    }
}
