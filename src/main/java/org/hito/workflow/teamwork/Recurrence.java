package org.hito.workflow.teamwork;

import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.Nullable;

/** How often a to-do repeats. */
public enum Recurrence {
    WEEKLY(1, ChronoUnit.WEEKS),
    FORTNIGHTLY(2, ChronoUnit.WEEKS),
    MONTHLY(1, ChronoUnit.MONTHS),
    QUARTERLY(3, ChronoUnit.MONTHS),
    YEARLY(12, ChronoUnit.MONTHS);

    /** The option of the forms for a to-do that does not repeat. */
    static final String NEVER = "NEVER";

    /** @param repeatDay the series' day of the month, if the month of the due date is too short for it */
    record Occurrence(LocalDate due, @Nullable Integer repeatDay) {}

    private final int amount;
    private final ChronoUnit unit;

    Recurrence(int amount, ChronoUnit unit) {
        this.amount = amount;
        this.unit = unit;
    }

    static @Nullable Recurrence ofOption(@Nullable String option) {
        return option == null || option.equals(NEVER) ? null : valueOf(option);
    }

    /** The first occurrence after both the current one and today. Missed ones are skipped. */
    Occurrence next(Occurrence current, LocalDate today) {
        Occurrence next = following(current);
        while (!next.due().isAfter(today)) {
            next = following(next);
        }
        return next;
    }

    private Occurrence following(Occurrence current) {
        LocalDate due = current.due();
        LocalDate next = due.plus(amount, unit);
        if (unit == ChronoUnit.WEEKS) {
            return new Occurrence(next, null);
        }
        // A due date that was moved away from the end of the month sets a new day for the series.
        int day = due.getDayOfMonth();
        if (day == due.lengthOfMonth() && current.repeatDay() != null) {
            day = Math.max(day, current.repeatDay());
        }
        return day <= next.lengthOfMonth()
                ? new Occurrence(next.withDayOfMonth(day), null)
                : new Occurrence(next.withDayOfMonth(next.lengthOfMonth()), day);
    }
}
