package org.hito.dashboard.cockpit.web;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;

/** Places days from left to right between the first and the last that a picture shows. */
final class TimeAxis {

    private static final int MOST_TICKS = 10;
    private static final List<Integer> STEPS = List.of(1, 2, 3, 6, 12, 24, 60);

    /** Per cent of the width from which on the name of a month would leave a phone's picture. */
    private static final int LAST_NAME = 86;

    /**
     * @param at per cent of the width
     * @param named whether there is room for its name
     */
    record Tick(String at, LocalDate month, boolean named) {}

    private final LocalDate first;
    private final LocalDate last;

    /** @param days that are to be seen; none is a picture of today */
    TimeAxis(Collection<LocalDate> days, LocalDate today) {
        List<LocalDate> all = new ArrayList<>(days);
        all.add(today);
        this.first = Collections.min(all).withDayOfMonth(1);
        this.last = Collections.max(all).plusMonths(2).withDayOfMonth(1);
    }

    /** Per cent of the width, as SVG takes it. */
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

    /** Months that are named below the picture: as many as there is room for. */
    List<Tick> ticks() {
        long months = ChronoUnit.MONTHS.between(first, last);
        int step = STEPS.stream()
                .filter(it -> months / it <= MOST_TICKS)
                .findFirst()
                .orElse(STEPS.get(STEPS.size() - 1));
        List<Tick> ticks = new ArrayList<>();
        for (LocalDate month = first; month.isBefore(last); month = month.plusMonths(step)) {
            ticks.add(new Tick(at(month), month, share(first, month) <= LAST_NAME));
        }
        return ticks;
    }
}
