package org.hito.testing;

import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.SplittableRandom;

/** The moment at which tests start, as the system property {@code hito.test.date} chooses it. */
final class StartDate {

    /** A Wednesday in a week without holidays. */
    private static final LocalDate DEFAULT = LocalDate.of(2026, 11, 25);

    private static final LocalTime MORNING = LocalTime.of(10, 0);
    private static final LocalDate FIRST_SEEDED = LocalDate.of(2027, 1, 1);

    private StartDate() {}

    static Instant of(String setting, long seed) {
        return switch (setting) {
            case "" -> at(DEFAULT, MORNING);
            case "now" -> Instant.now();
            case "seed" -> seeded(new SplittableRandom(seed));
            default -> parse(setting);
        };
    }

    /** Any day of a year, from 6:00 to 19:00, so that a run ends before midnight. From 19:00 the date in UTC is the next one. */
    private static Instant seeded(SplittableRandom random) {
        return at(FIRST_SEEDED.plusDays(random.nextInt(365)), LocalTime.of(random.nextInt(6, 20), 0));
    }

    private static Instant parse(String text) {
        try {
            return text.contains("T") ? OffsetDateTime.parse(text).toInstant() : at(LocalDate.parse(text), MORNING);
        } catch (DateTimeParseException e) {
            throw new IllegalArgumentException(
                    "hito.test.date is a date (2027-01-27), a moment (2027-01-01T02:00Z), now or seed, and was given as "
                            + text,
                    e);
        }
    }

    private static Instant at(LocalDate day, LocalTime time) {
        return day.atTime(time).atZone(TestClock.ZONE).toInstant();
    }
}
