package org.hito.form.typed;

import static org.hito.form.typed.DatePatterns.FULL_YEAR;
import static org.hito.form.typed.DatePatterns.GAP;
import static org.hito.form.typed.DatePatterns.MONTH_NAME;
import static org.hito.form.typed.DatePatterns.YEAR;
import static org.hito.form.typed.DatePatterns.match;
import static org.hito.form.typed.DatePatterns.patterns;

import java.time.YearMonth;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Reads years and their parts as statistical offices publish them: {@code 202609}, {@code 2026M03}, {@code I-2024},
 * {@code 1er semestre 2026}, {@code Nov 21 - Ene 22}.
 */
public final class PeriodParser {

    private static final List<Pattern> ORDINALS = patterns(
            "i|primero?|first", "ii|segundo|second", "iii|tercero?|third", "iv|cuarto|fourth", "v|quinto", "vi|sexto");
    private static final String ORDINAL = "(?<number>0?[1-9]|1[0-2]|"
            + ORDINALS.stream().limit(4).map(Pattern::pattern).collect(Collectors.joining("|"))
            + "|(?:vi?|quinto|sexto)(?= bim)|(?<=bimestre )(?:vi?|quinto|sexto)"
            + ")[.°]?(?:er|ro|do|to|st|nd|rd|th|[ºo])?\\.?";
    private static final String ROMAN_NUMBER = "(?<number>iv|i{1,3})";
    private static final String KIND = "(?<kind>trim(?:estre)?|tri|quarter|qtr|sem(?:estre|ester)?|half|mes|month"
            + "|cuat(?:r|rim|rimestre)?|bim(?:estre|ester)?|[tqshm])\\.?";
    private static final String MONTH = "(?<month>" + MONTH_NAME + ")\\.?";
    private static final String UNTIL = "(?: ?[-/] ?| a | to )";
    private static final String FROM = "(?<from>" + MONTH_NAME + ")\\.?";

    private static final List<Pattern> YEARS =
            patterns("(?:(?:ano|year|yr|vigencia)[ _]?)?" + FULL_YEAR + "(?: ?\\[yr\\k<year>])?");
    private static final List<Pattern> MONTHS =
            patterns(MONTH + GAP + YEAR, FULL_YEAR + GAP + MONTH, FULL_YEAR + "(?<month>\\d{2})");
    private static final List<Pattern> NAMED = patterns(
            ORDINAL + " ?" + KIND + GAP + YEAR,
            KIND + " ?" + ORDINAL + GAP + YEAR,
            FULL_YEAR + GAP + KIND + " ?" + ORDINAL,
            FULL_YEAR + GAP + ORDINAL + " ?" + KIND);
    private static final List<Pattern> ARABIC =
            patterns(FULL_YEAR + " ?[/.-] ?(?<number>\\d{1,2})", "(?<number>\\d{1,2}) ?[/.-] ?" + FULL_YEAR);
    private static final List<Pattern> ROMAN =
            patterns(FULL_YEAR + GAP + "(?<number>iv|i{1,3}|vi?)", "(?<number>iv|i{1,3}|vi?)" + GAP + FULL_YEAR);
    private static final List<Pattern> SPANS = patterns(
            FROM + "(?:" + GAP + "(?:\\d{4}|\\d{2}))?" + UNTIL + MONTH + GAP + YEAR,
            FULL_YEAR + GAP + FROM + UNTIL + MONTH);

    /** "Sí" is not semester I, and "IT" is not the first quarter. */
    private static final String NO_SHORT_WORD = "(?![a-z]{2}\\.?$)";

    private static final List<Pattern> PARTS_OF_YEAR = patterns(
            MONTH,
            FROM + UNTIL + MONTH,
            NO_SHORT_WORD + ORDINAL + " ?" + KIND,
            NO_SHORT_WORD + KIND + " ?" + ORDINAL,
            ROMAN_NUMBER);

    private static final int MONTHS_IN_YEAR = 12;

    private PeriodParser() {}

    /** The year, if the text is nothing but a year and its {@link FootnoteMarks}. */
    public static Optional<Integer> wholeYear(String typed) {
        return match(YEARS, DatePatterns.normalise(FootnoteMarks.strip(typed))).map(PeriodParser::year);
    }

    /** Whether the text names a month, quarter or semester without its year. Bare digits do not count. */
    public static boolean isPartOfYear(String typed) {
        return match(PARTS_OF_YEAR, DatePatterns.normalise(FootnoteMarks.strip(typed)))
                .isPresent();
    }

    /** Whether the text is a year and a number, such as {@code 2025-2} or {@code 2025-II}, that does not say what it counts. */
    public static Optional<Numeral> numeral(String typed) {
        String text = DatePatterns.normalise(typed);
        return match(ARABIC, text)
                .map(it -> it.group("number").length() == 1 ? Numeral.ONE_DIGIT : Numeral.TWO_DIGITS)
                .or(() -> match(ROMAN, text).map(it -> Numeral.ROMAN));
    }

    /** How the number of a period is written. */
    public enum Numeral {
        ONE_DIGIT,
        TWO_DIGITS,
        ROMAN
    }

    /** @param kind what a bare number counts; Roman numerals count quarters if this is the month */
    static Optional<DateRange> read(String text, PeriodKind kind) {
        return match(YEARS, text)
                .map(it -> DateRange.ofMonths(YearMonth.of(year(it), MONTHS_IN_YEAR), MONTHS_IN_YEAR))
                .or(() -> match(ARABIC, text).map(it -> numbered(it, kind)))
                .or(() -> match(ROMAN, text)
                        .map(it -> numbered(it, kind == PeriodKind.MONTH ? PeriodKind.QUARTER : kind)))
                .or(() -> match(MONTHS, text)
                        .map(it -> PeriodKind.MONTH.range(year(it), DatePatterns.month(it.group("month")))))
                .or(() -> match(NAMED, text).map(it -> numbered(it, kind(it.group("kind")))))
                .or(() -> match(SPANS, text).flatMap(PeriodParser::span));
    }

    private static DateRange numbered(Matcher period, PeriodKind kind) {
        String number = period.group("number");
        return kind.range(
                year(period),
                Character.isDigit(number.charAt(0))
                        ? Integer.parseInt(number)
                        : DatePatterns.position(number, ORDINALS));
    }

    private static PeriodKind kind(String word) {
        return switch (word.charAt(0)) {
            case 'm' -> PeriodKind.MONTH;
            case 'b' -> PeriodKind.TWO_MONTHS;
            case 'c' -> PeriodKind.FOUR_MONTHS;
            case 's', 'h' -> PeriodKind.SEMESTER;
            default -> PeriodKind.QUARTER;
        };
    }

    /** "2021 Nov - Ene" is rejected, because the year may belong to either month. */
    private static Optional<DateRange> span(Matcher span) {
        int from = DatePatterns.month(span.group("from"));
        int until = DatePatterns.month(span.group("month"));
        return from > until && span.start("year") == 0
                ? Optional.empty()
                : Optional.of(DateRange.ofMonths(
                        YearMonth.of(year(span), until), Math.floorMod(until - from, MONTHS_IN_YEAR) + 1));
    }

    private static int year(Matcher period) {
        return DatePatterns.year(period.group("year"));
    }
}
