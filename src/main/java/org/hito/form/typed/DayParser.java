package org.hito.form.typed;

import static org.hito.form.typed.DatePatterns.FULL_YEAR;
import static org.hito.form.typed.DatePatterns.GAP;
import static org.hito.form.typed.DatePatterns.MONTH_NAME;
import static org.hito.form.typed.DatePatterns.YEAR;
import static org.hito.form.typed.DatePatterns.match;
import static org.hito.form.typed.DatePatterns.patterns;

import java.time.DateTimeException;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Reads a day as people and spreadsheets write it: {@code 2025-12-31}, {@code 31/12/25}, {@code 31 de diciembre de 2025}, a workbook's
 * serial number, or a {@linkplain PeriodParser period}.
 */
public final class DayParser {

    private static final String DAY = "(?<day>\\d{1,2})(?:st|nd|rd|th|[º°o])?";
    private static final String MONTH = "(?<month>\\d{1,2})";
    private static final String NAME = "(?<month>" + MONTH_NAME + ")";
    private static final String SLASH = "[/.-]";

    private static final List<Pattern> DAY_FIRST = patterns(DAY + SLASH + MONTH + SLASH + YEAR);
    private static final List<Pattern> MONTH_FIRST = patterns(MONTH + SLASH + DAY + SLASH + YEAR);
    private static final List<Pattern> UNAMBIGUOUS = patterns(
            "(?<year>\\d{4})" + SLASH + MONTH + SLASH + DAY,
            FULL_YEAR + "(?<month>\\d{2})(?<day>\\d{2})",
            DAY + GAP + NAME + GAP + YEAR,
            NAME + GAP + DAY + GAP + FULL_YEAR,
            FULL_YEAR + GAP + NAME + GAP + DAY);
    private static final Pattern WEEKDAY_OR_TIME = Pattern.compile(
            "^(?:lunes|martes|miercoles|jueves|viernes|sabado|domingo|[a-z]{3,6}day),? |(?:t|,? )\\d{1,2}:\\d{2}(?!\\d).*$");
    private static final Pattern SERIAL = Pattern.compile("[3-6]\\d{4}");
    private static final LocalDate SERIAL_ZERO = LocalDate.of(1899, 12, 30);
    private static final int MAX_LENGTH = 80;

    private DayParser() {}

    /** Whether the text is read as a spreadsheet's count of days since 1900. */
    public static boolean isSerial(String text) {
        return SERIAL.matcher(text).matches();
    }

    /**
     * @param order applies to dates such as {@code 03/04/2026}
     * @param kind applies to periods such as {@code 2025-2}
     */
    public static Optional<DateRange> read(String typed, DateOrder order, PeriodKind kind) {
        if (typed.length() > MAX_LENGTH || typed.chars().noneMatch(Character::isDigit)) {
            return Optional.empty();
        }
        String text = WEEKDAY_OR_TIME.matcher(DatePatterns.normalise(typed)).replaceAll("");
        try {
            return day(text, order).map(DateRange::of).or(() -> PeriodParser.read(text, kind));
        } catch (DateTimeException noSuchDay) {
            return Optional.empty();
        }
    }

    private static Optional<LocalDate> day(String text, DateOrder order) {
        if (isSerial(text)) {
            return Optional.of(SERIAL_ZERO.plusDays(Long.parseLong(text)));
        }
        return match(order == DateOrder.DMY ? DAY_FIRST : MONTH_FIRST, text)
                .or(() -> match(UNAMBIGUOUS, text))
                .map(it -> LocalDate.of(
                        DatePatterns.year(it.group("year")),
                        DatePatterns.month(it.group("month")),
                        Integer.parseInt(it.group("day"))));
    }
}
