package org.hito.results.importing;

import static org.hito.results.importing.MeasurementField.SOURCE;
import static org.hito.results.importing.MeasurementField.VALUE;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.platform.text.NameNormaliser;
import org.hito.spreadsheet.mapping.Vocabulary;
import org.hito.spreadsheet.table.Cell;
import org.hito.spreadsheet.value.DateColumn;
import org.hito.spreadsheet.value.NumberColumn;
import org.hito.spreadsheet.value.PeriodParts;
import org.springframework.context.MessageSource;

/** Interprets the headings of a table of measurements, in Spanish and English. */
final class MeasurementHeadings {
    private static final Pattern TEXT_AND_YEAR = Pattern.compile("(.*[^\\d\\s])[\\s_]+(\\d{4}\\D*)");

    /** Only periods of two months are numbered this far. */
    private static final Pattern BIMESTER = Pattern.compile("VI?");

    /** A known word is better evidence of a heading row than periods, and those are better than an indicator's name. */
    private static final int WORD_SCORE = 3;

    private static final int PERIODS_SCORE = 2;
    private static final Pattern ABBREVIATION = Pattern.compile("(?i)(?![ivx]+\\b)\\p{L}{1,4}\\.?");

    /**
     * @param indicator empty unless the heading names one
     * @param caption any other text above or below the period
     */
    record Period(Cell period, String indicator, String caption) {}

    private final IndicatorNames indicators;
    private final Vocabulary<MeasurementField> fields;
    private final Pattern dateWords;
    private final Pattern valueWords;
    private final Pattern excludedWords;
    private final Pattern rowNumbers;
    private final Pattern groupWords;
    private final Pattern plannedWords;
    private final Pattern executedWords;

    MeasurementHeadings(MessageSource texts, IndicatorNames indicators) {
        this.indicators = indicators;
        fields = Vocabulary.of(texts, MeasurementField.class);
        dateWords = words(texts, "MeasurementField.DAY.also");
        valueWords = words(texts, "measurement.import.words.value");
        excludedWords = words(texts, "measurement.import.words.excluded");
        rowNumbers = words(texts, "measurement.import.words.row-number");
        groupWords = words(texts, "MeasurementField.GROUP.also");
        plannedWords = words(texts, "measurement.import.words.planned");
        executedWords = words(texts, "measurement.import.words.executed");
    }

    private static Pattern words(MessageSource texts, String key) {
        return Pattern.compile(Vocabulary.words(texts, key).stream()
                .map(MeasurementHeadings::plain)
                .collect(Collectors.joining("|", "\\b(?:", ")\\b")));
    }

    private static String plain(String heading) {
        return NameNormaliser.of(heading.replace("%", " porcentaje ").replace("#", " nro "));
    }

    Vocabulary<String> vocabulary() {
        return fields.map(Enum::name);
    }

    boolean namesIndicator(String heading) {
        return indicators.knows(heading);
    }

    boolean suggestsDate(String heading) {
        return dateWords.matcher(plain(heading)).lookingAt();
    }

    private boolean mentionsDate(String heading) {
        return !indicators.knows(heading) && dateWords.matcher(plain(heading)).find();
    }

    /** Whether the heading mentions a place or the like, as "Country name" does. */
    boolean suggestsGroup(String heading) {
        return fields.find(heading) == MeasurementField.GROUP
                || groupWords.matcher(plain(heading)).find();
    }

    boolean suggestsValue(String heading) {
        return fields.find(heading) == VALUE
                || valueWords.matcher(plain(heading)).find();
    }

    /** Whether the heading names numbers that are not measurements: a baseline, a target, a budget, a variation, a code or a row number. */
    boolean isExcluded(String heading) {
        String plain = plain(heading);
        return !indicators.knows(heading)
                && (excludedWords.matcher(plain).find()
                        || rowNumbers.matcher(plain).matches()
                        || plannedWords.matcher(plain).find()
                                && !executedWords.matcher(plain).find());
    }

    /** Whether a cell marks its row as a target, a baseline or the like. */
    boolean excludesRow(String label) {
        return excludedWords.matcher(plain(label)).matches()
                || plannedWords.matcher(plain(label)).matches();
    }

    /** Reads headings such as "2024 / III", "Ventas 2024" and "2024 / Valor". The result may be no period at all. */
    Period period(List<Cell> heading) {
        List<Cell> parts = heading.stream().flatMap(this::splitOffYear).toList();
        return new Period(
                PeriodParts.ofHeading(parts.stream()
                        .filter(it -> isPeriod(it) || !(isCaption(it.text()) || isAbbreviationBelow(it, parts)))
                        .toList()),
                parts.stream()
                        .map(Cell::text)
                        .filter(indicators::knows)
                        .findFirst()
                        .orElse(""),
                parts.stream()
                        .filter(it -> !isPeriod(it) && !NumberColumn.isNumber(it) && !indicators.knows(it.text()))
                        .map(Cell::text)
                        .filter(BIMESTER.asMatchPredicate().negate())
                        .collect(Collectors.joining(" ")));
    }

    private Stream<Cell> splitOffYear(Cell part) {
        Matcher split = TEXT_AND_YEAR.matcher(part.text());
        return split.matches() && !indicators.knows(part.text()) && isCaption(split.group(1))
                ? Stream.of(Cell.of(split.group(1)), Cell.of(split.group(2)))
                : Stream.of(part);
    }

    /** "P" and "E" below a period tell its columns apart, and are not part of the period. Roman numerals are. */
    private static boolean isAbbreviationBelow(Cell part, List<Cell> heading) {
        int index = heading.indexOf(part);
        return index > 0
                && index == heading.size() - 1
                && isPeriod(heading.get(index - 1))
                && ABBREVIATION.matcher(part.text()).matches();
    }

    private boolean isCaption(String text) {
        return indicators.knows(text)
                || fields.find(text) == VALUE
                || valueWords.matcher(plain(text)).matches();
    }

    static boolean isPeriod(Cell cell) {
        return DateColumn.isDate(cell) || PeriodParts.isPartOfYear(cell);
    }

    /** How much a row looks like headings; 0 for a title or for data. */
    int score(List<String> row) {
        List<Cell> cells =
                row.stream().distinct().map(Cell::of).filter(it -> !it.blank()).toList();
        if (cells.size() < 2 || cells.stream().anyMatch(it -> NumberColumn.isNumber(it) && !DateColumn.isDate(it))) {
            return 0;
        }
        int named =
                (int) cells.stream().filter(it -> indicators.knows(it.text())).count();
        List<Cell> periods =
                cells.stream().filter(MeasurementHeadings::isPeriod).toList();
        // "Fuente" also begins titles and footnotes
        int words = (int) cells.stream()
                .map(it -> fields.find(it.text()))
                .filter(it -> it != null && it != SOURCE)
                .count();
        if (periods.isEmpty()) {
            if (words > 0 || named > 1) {
                return WORD_SCORE * words + named;
            }
            // "Reference date" beside an indicator must not lose to a later row whose values look like years
            return named > 0 && cells.stream().anyMatch(it -> mentionsDate(it.text())) ? PERIODS_SCORE : 0;
        }
        if (named > 0) {
            return 0;
        }
        return WORD_SCORE * words + (isRun(periods) ? PERIODS_SCORE : 0);
    }

    /** Whether these are periods of one kind, and not a date beside values that happen to look like dates. */
    private static boolean isRun(List<Cell> periods) {
        if (periods.size() < 2) {
            return false;
        }
        long years = periods.stream().filter(PeriodParts::isYear).count();
        return years == periods.size()
                || periods.stream()
                                .filter(it -> !PeriodParts.isYear(it) && !NumberColumn.isNumber(it))
                                .count()
                        > 1;
    }
}
