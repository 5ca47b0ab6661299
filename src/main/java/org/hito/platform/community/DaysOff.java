package org.hito.platform.community;

import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.MonthDay;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.hito.platform.problem.BadInput;

/**
 * The community's days off in addition to public holidays. The text format has one day per line, {@code 15/08} for every
 * year or {@code 24/12/2027} for one year, followed by its name.
 */
public record DaysOff(Set<MonthDay> everyYear, Set<LocalDate> once) {

    public static final DaysOff NONE = new DaysOff(Set.of(), Set.of());

    private static final Pattern DAY = Pattern.compile("(\\d{1,2})/(\\d{1,2})(?:/(\\d{4}))?(?:\\s.*)?");

    /** @throws BadInput listing every line that is not a valid day */
    public static DaysOff read(String text) {
        Set<MonthDay> everyYear = new HashSet<>();
        Set<LocalDate> once = new HashSet<>();
        List<String> wrong = new ArrayList<>();
        for (String line : lines(text)) {
            Matcher day = DAY.matcher(line);
            try {
                if (!day.matches()) {
                    throw new DateTimeException(line);
                }
                MonthDay inYear = MonthDay.of(Integer.parseInt(day.group(2)), Integer.parseInt(day.group(1)));
                if (day.group(3) == null) {
                    everyYear.add(inYear);
                } else {
                    once.add(LocalDate.of(
                            Integer.parseInt(day.group(3)), inYear.getMonthValue(), inYear.getDayOfMonth()));
                }
            } catch (DateTimeException noDay) {
                wrong.add(line);
            }
        }
        if (!wrong.isEmpty()) {
            throw new BadInput(
                    wrong.size() == 1 ? "problem.setting-day-off" : "problem.setting-days-wrong",
                    String.join(" · ", wrong));
        }
        return new DaysOff(everyYear, once);
    }

    public static List<String> lines(String text) {
        return text.lines().map(String::strip).filter(it -> !it.isEmpty()).toList();
    }

    public boolean has(LocalDate day) {
        return once.contains(day) || everyYear.contains(MonthDay.from(day));
    }
}
