package org.hito.testing;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import org.camunda.bpm.engine.impl.util.ClockUtil;
import org.hito.platform.MovableClock;
import org.hito.platform.SystemTime;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.community.CommunityProfile;
import org.hito.platform.community.WorkingDays;

/**
 * The time in tests. Each JVM starts at the {@link StartDate}, whatever the machine's clock says, and runs on from there. Hito,
 * the engine and the database function {@code past_change()} all use this time. It does not follow a {@link MovableClock} that a
 * test has moved.
 */
public final class TestClock {

    /** Hito's default time zone. Its date differs from the date in UTC for five hours of each day. */
    public static final ZoneId ZONE = ZoneId.of("America/Bogota");

    static final Instant START =
            StartDate.of(System.getProperty("hito.test.date", ""), Long.getLong("hito.test.seed", 0));

    private static final String CHILD_SHIFT = "hito.test.shift";
    private static final Duration SHIFT =
            Duration.ofSeconds(Long.getLong(CHILD_SHIFT, secondsBetween(Instant.now(), START)));

    static {
        reset();
    }

    private TestClock() {}

    public static Instant now() {
        return SystemTime.now();
    }

    /** The date in Hito's time zone. */
    public static LocalDate today() {
        return LocalDate.ofInstant(now(), ZONE);
    }

    /** A running clock in Hito's time zone. */
    public static Clock running() {
        return new MovableClock().withZone(ZONE);
    }

    /** The working days of a community with the default settings. */
    public static WorkingDays workingDays() {
        return new WorkingDays(new CommunityCalendar(new CommunityProfile("Prueba", ZONE), running()));
    }

    /** Returns Hito and the engine to the time of this JVM. */
    public static void reset() {
        shift(SHIFT);
    }

    /** Uses the time of the packaged jar, which has no test clock, until {@link #reset}. */
    public static void followMachine() {
        shift(Duration.ZERO);
    }

    /** Lets the time run on from another moment, until {@link #reset}. */
    static void runFrom(Instant moment) {
        shift(Duration.between(Instant.now(), moment).truncatedTo(ChronoUnit.SECONDS));
    }

    /** Rounds up, so that the shifted time is never before the start. */
    static long secondsBetween(Instant machine, Instant start) {
        Duration difference = Duration.between(machine, start);
        return difference.getSeconds() + Integer.signum(difference.getNano());
    }

    private static void shift(Duration difference) {
        SystemTime.setShift(difference);
        ClockUtil.offset(difference.toMillis());
    }

    /** The option that gives a child JVM the same time. */
    static String childJvmOption() {
        return "-D" + CHILD_SHIFT + "=" + SHIFT.toSeconds();
    }

    /** Shifts the function that dates the history of rows. A database from before that function existed is left alone. */
    static void applyTo(Connection owner) throws SQLException {
        try (Statement statement = owner.createStatement()) {
            String definition;
            try (ResultSet row = statement.executeQuery("SELECT pg_get_functiondef(to_regproc('past_change'))")) {
                row.next();
                definition = row.getString(1);
            }
            if (definition != null) {
                statement.execute(definition.replaceFirst(
                        "(transaction_timestamp\\(\\))( \\+ interval '[^']*')?",
                        "$1 + interval '" + SystemTime.shift().toSeconds() + " seconds'"));
            }
        }
    }
}
