package org.hito.initiative.schedule;

import io.swagger.v3.oas.annotations.media.Schema;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.function.UnaryOperator;

/** The days between which something is expected, both included. */
@Schema(name = "Forecast")
public record DayRange(LocalDate earliest, LocalDate latest) {

    public static DayRange of(LocalDate day) {
        return new DayRange(day, day);
    }

    public LocalDate middle() {
        return earliest.plusDays(ChronoUnit.DAYS.between(earliest, latest) / 2);
    }

    public DayRange map(UnaryOperator<LocalDate> move) {
        return new DayRange(move.apply(earliest), move.apply(latest));
    }

    public DayRange notBefore(LocalDate day) {
        return map(it -> it.isBefore(day) ? day : it);
    }

    /** By how many days even the earlier end misses a date. */
    public long daysAfter(LocalDate planned) {
        return Math.max(0, ChronoUnit.DAYS.between(planned, earliest));
    }
}
