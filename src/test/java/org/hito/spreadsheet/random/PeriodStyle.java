package org.hito.spreadsheet.random;

import java.time.LocalDate;
import java.time.YearMonth;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;

/**
 * Generates the dates or periods of a {@link RandomTable} and writes them in a randomly chosen format. The JDK does the
 * formatting.
 */
final class PeriodStyle {

    private static final List<String> ROMAN = List.of("I", "II", "III", "IV");

    private final Locale language;
    /** The length of a period; 0 for single days. */
    private final int months;
    /** In the patterns, # is the number of the period within its year and § is the same as a Roman numeral. */
    private final String pattern;

    private final String partPattern;
    private final String mark;
    private final boolean asText;
    private final List<LocalDate> ends = new ArrayList<>();

    /** @param split whether the year is written apart from the rest of the period */
    PeriodStyle(Dice dice, Locale language, boolean split) {
        this.language = language;
        months = split ? dice.pick(1, 3, 6) : dice.pick(0, 0, 1, 3, 6, 12);
        pattern = switch (months) {
            case 0 ->
                dice.pick(
                        "yyyy-MM-dd",
                        "dd/MM/yyyy",
                        "d.M.yy",
                        "M/d/yyyy",
                        "MM/dd/yyyy '12:00:00 AM'",
                        "yyyyMMdd",
                        "d-MMM-yy",
                        "MMMM d, yyyy");
            case 1 -> dice.pick("yyyyMM", "yyyy'M'MM", "yyyy-MM", "yyyy-M", "MM/yyyy", "MMM-yy", "MMMM yyyy");
            case 3 -> dice.pick("yyyy-§", "§-yyyy", "yyyy'Q#'", "'T#' yyyy", "yyyy-'#'", "'§ trimestre de' yyyy");
            case 6 -> dice.pick("yyyy-§", "yyyy-'#'", "yyyy 'S#'", "'Semestre § de' yyyy");
            default -> dice.pick("yyyy", "yyyy", "yyyy '[YR'yyyy']'");
        };
        partPattern = switch (months) {
            case 1 -> dice.pick("MMMM", "MMM", "M");
            case 3 -> dice.pick("§", "'T#'", "'Trimestre §'", "'#'");
            default -> dice.pick("§", "'S#'", "'§ semestre'", "'#'");
        };
        mark = dice.pick("", "", "", "p", "pr", " (p)", "*");
        asText = dice.oneIn(3);
        LocalDate end = LocalDate.of(dice.between(2005, 2012), 12, 31).plusMonths((long) months * dice.between(0, 3));
        for (int left = dice.between(2, 9); left > 0; left--) {
            end = months == 0
                    ? end.plusDays(dice.between(1, 35))
                    : YearMonth.from(end).plusMonths(months).atEndOfMonth();
            ends.add(end);
        }
        if (dice.oneIn(5)) {
            Collections.reverse(ends);
        }
    }

    List<LocalDate> ends() {
        return ends;
    }

    int months() {
        return months;
    }

    boolean monthFirst() {
        return pattern.startsWith("M");
    }

    WrittenCell whole(LocalDate end) {
        if (pattern.equals("yyyy")) {
            return year(end);
        }
        WrittenCell cell = write(pattern, end);
        return months == 0 && !asText ? WrittenCell.of(cell.shown(), end) : cell;
    }

    WrittenCell year(LocalDate end) {
        boolean provisional =
                !mark.isEmpty() && end.getYear() == Collections.max(ends).getYear();
        return provisional ? WrittenCell.text(end.getYear() + mark) : write("yyyy", end);
    }

    WrittenCell part(LocalDate end) {
        return write(partPattern, end);
    }

    private WrittenCell write(String pattern, LocalDate end) {
        String text = DateTimeFormatter.ofPattern(pattern, language).format(end);
        if (months > 1) {
            int number = end.getMonthValue() / months;
            text = text.replace("#", String.valueOf(number)).replace("§", ROMAN.get(number - 1));
        }
        return !asText && text.matches("\\d+") ? WrittenCell.integer(Integer.parseInt(text)) : WrittenCell.text(text);
    }
}
