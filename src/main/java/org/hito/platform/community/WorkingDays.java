package org.hito.platform.community;

import de.focus_shift.jollyday.core.Holiday;
import de.focus_shift.jollyday.core.HolidayManager;
import de.focus_shift.jollyday.core.ManagerParameters;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.time.Year;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.springframework.stereotype.Component;

/**
 * Calculates with working days: Monday to Friday, except public holidays and the community's own days off. The holidays are
 * Colombia's unless the community chooses another country or none.
 */
@Component
public class WorkingDays implements WorkingCalendar {

    private final CommunityCalendar calendar;

    /**
     * Caches each year's working days until the country or the days off change, because pages count days over many years.
     *
     * @param years for each year, the cumulative number of working days by day of the year
     */
    private record YearCache(String country, DaysOff off, Map<Integer, int[]> years) {

        int[] of(int year) {
            return years.computeIfAbsent(year, this::compute);
        }

        boolean works(LocalDate day) {
            int[] year = of(day.getYear());
            return year[day.getDayOfYear()] > year[day.getDayOfYear() - 1];
        }

        private int[] compute(int year) {
            Set<LocalDate> holidays = holidaysOf(country, year);
            int[] working = new int[Year.of(year).length() + 1];
            for (int n = 1; n < working.length; n++) {
                LocalDate day = LocalDate.ofYearDay(year, n);
                boolean works = day.getDayOfWeek() != DayOfWeek.SATURDAY
                        && day.getDayOfWeek() != DayOfWeek.SUNDAY
                        && !holidays.contains(day)
                        && !off.has(day);
                working[n] = working[n - 1] + (works ? 1 : 0);
            }
            return working;
        }
    }

    private volatile YearCache yearCache = new YearCache("", DaysOff.NONE, Map.of());

    public WorkingDays(CommunityCalendar calendar) {
        this.calendar = calendar;
    }

    public boolean isWorkingDay(LocalDate day) {
        return cache().works(day);
    }

    private YearCache cache() {
        YearCache now = yearCache;
        DaysOff off = calendar.daysOff();
        if (!now.off().equals(off) || !now.country().equals(calendar.holidays())) {
            now = new YearCache(calendar.holidays(), off, new ConcurrentHashMap<>());
            yearCache = now;
        }
        return now;
    }

    private static Set<LocalDate> holidaysOf(String country, int year) {
        if (country.equals(CommunityProfile.NO_COUNTRY)) {
            return Set.of();
        }
        return HolidayManager.getInstance(ManagerParameters.create(country.toLowerCase(Locale.ROOT)))
                .getHolidays(Year.of(year))
                .stream()
                .map(Holiday::getDate)
                .collect(Collectors.toUnmodifiableSet());
    }

    /** The last second of the n-th working day after the day of that moment. */
    public Instant endOfWorkingDay(int days, Instant after) {
        return calendar.endOf(plus(calendar.dayOf(after), Math.max(0, days)));
    }

    /** The last second of that day, or of the next working day if it is a day off. */
    public Instant endOfDayFrom(Instant moment) {
        LocalDate day = calendar.dayOf(moment);
        while (!isWorkingDay(day)) {
            day = day.plusDays(1);
        }
        return calendar.endOf(day);
    }

    /** The working days between two instants, not counting the first day. Never negative. */
    public int between(Instant from, Instant to) {
        return workingDays(calendar.dayOf(from), calendar.dayOf(to));
    }

    /** The working days from one date to another; negative if the second is earlier. */
    public int shift(LocalDate from, LocalDate to) {
        return to.isBefore(from) ? -workingDays(to, from) : workingDays(from, to);
    }

    /** Adds a number of working days, which may be negative. */
    public LocalDate plus(LocalDate from, int workingDays) {
        int step = Integer.signum(workingDays);
        YearCache now = cache();
        LocalDate day = from;
        for (int left = Math.abs(workingDays); left > 0; ) {
            day = day.plusDays(step);
            if (now.works(day)) {
                left--;
            }
        }
        return day;
    }

    @Override
    public int workingDays(LocalDate after, LocalDate last) {
        if (!after.isBefore(last)) {
            return 0;
        }
        YearCache now = cache();
        int days = now.of(last.getYear())[last.getDayOfYear()] - now.of(after.getYear())[after.getDayOfYear()];
        for (int year = after.getYear(); year < last.getYear(); year++) {
            days += now.of(year)[Year.of(year).length()];
        }
        return days;
    }
}
