package org.hito.form.typed;

import java.time.LocalDate;
import java.time.YearMonth;

/** A single day, or a period with its first and last day. */
public record DateRange(LocalDate first, LocalDate last) {

    public static DateRange of(LocalDate day) {
        return new DateRange(day, day);
    }

    static DateRange ofMonths(YearMonth last, int count) {
        return new DateRange(last.minusMonths(count - 1L).atDay(1), last.atEndOfMonth());
    }
}
