package org.hito.dashboard.timeline.web;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;

/** Maps dates to horizontal positions in the timeline chart. */
final class TimeAxis {

    private static final int MOST_TICKS = 10;
    private static final List<Integer> STEPS = List.of(1, 2, 3, 6, 12, 24, 60);

    /** The position, in per cent of the width, beyond which a month label would overflow the chart on a phone. */
    private static final int LAST_NAME = 86;

    /**
     * @param at the position in per cent of the width
     * @param named whether there is room for the label
     */
    record Tick(String at, LocalDate month, boolean named) {}

    private final LocalDate first;
    private final LocalDate last;

    /** @param days the dates that must be visible; if empty, the chart shows today */
    TimeAxis(Collection<LocalDate> days, LocalDate today) {
        List<LocalDate> all = new ArrayList<>(days);
        all.add(today);
        this.first = Collections.min(all).withDayOfMonth(1);
        this.last = Collections.max(all).plusMonths(2).withDayOfMonth(1);
    }

    /** Returns the position as an SVG percentage of the width. */
    String at(LocalDate day) {
        return perCent(Math.min(100, share(first, day)));
    }

    String width(LocalDate from, LocalDate to) {
        return perCent(share(from, to));
    }

    private double share(LocalDate from, LocalDate to) {
        return 100.0 * ChronoUnit.DAYS.between(from, to) / ChronoUnit.DAYS.between(first, last);
    }

    private static String perCent(double share) {
        return BigDecimal.valueOf(Math.round(Math.max(0, share) * 100), 2) + "%";
    }

    /** Returns the month labels below the chart, as many as fit. */
    List<Tick> ticks() {
        long months = ChronoUnit.MONTHS.between(first, last);
        int step = STEPS.stream()
                .filter(it -> months / it <= MOST_TICKS)
                .findFirst()
                .orElse(STEPS.getLast());
        List<Tick> ticks = new ArrayList<>();
        for (LocalDate month = first; month.isBefore(last); month = month.plusMonths(step)) {
            ticks.add(new Tick(at(month), month, share(first, month) <= LAST_NAME));
        }
        return ticks;
    }
}
