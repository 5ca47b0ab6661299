package org.hito.spreadsheet.value;

import java.time.LocalDate;
import java.time.Month;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.hito.form.typed.DateOrder;
import org.hito.form.typed.DateRange;
import org.hito.form.typed.DayParser;
import org.hito.form.typed.PeriodKind;
import org.hito.form.typed.PeriodParser;
import org.jspecify.annotations.Nullable;

/**
 * Detects whether periods such as {@code 2025-2} or {@code 2025-II} in a spreadsheet column mean months, quarters,
 * half-years or another unit.
 */
final class PeriodKindDetector {

    private static final List<PeriodKind> COMMON = List.of(PeriodKind.MONTH, PeriodKind.QUARTER, PeriodKind.SEMESTER);
    private static final Pattern RARER = Pattern.compile("(?i)cuatrimestr|bimest|bi-?month|(four|two)[ -]month");

    private final Map<PeriodParser.Numeral, List<String>> numbered = new EnumMap<>(PeriodParser.Numeral.class);
    private final List<String> periods;

    PeriodKindDetector(List<String> texts) {
        texts.forEach(text -> PeriodParser.numeral(text)
                .ifPresent(it ->
                        numbered.computeIfAbsent(it, key -> new ArrayList<>()).add(text)));
        periods = numbered.values().stream().flatMap(List::stream).toList();
    }

    /**
     * Periods of two or four months are considered only if something points to them, or if there is a question anyway.
     *
     * @param context other headings and the titles of the sheet
     */
    ColumnFormat<PeriodKind> decide(String heading, List<String> context, @Nullable PeriodKind answer) {
        boolean rarer = answer != null && !COMMON.contains(answer)
                || rarerIsNamed(heading, context)
                || fillsYear(PeriodKind.FOUR_MONTHS)
                || fillsYear(PeriodKind.TWO_MONTHS)
                || periods.stream()
                        .anyMatch(it -> read(it, PeriodKind.MONTH).isEmpty() && fits(it, PeriodKind.TWO_MONTHS))
                || byCells(COMMON, null).assumed();
        ColumnFormat<PeriodKind> byCells = byCells(rarer ? List.of(PeriodKind.values()) : COMMON, answer);
        if (!byCells.assumed()) {
            return byCells;
        }
        // Months are often padded with a zero. Longer periods rarely are, and then they start again each year.
        boolean paddedMonths = numbered.containsKey(PeriodParser.Numeral.TWO_DIGITS)
                && (lastDays(PeriodKind.MONTH)
                                        .map(LocalDate::getYear)
                                        .distinct()
                                        .count()
                                == 1
                        || !rarerIsNamed(heading, context)
                                && !byCells(COMMON, null).assumed());
        return PeriodParts.kindNamedBy(heading)
                .or(() -> paddedMonths ? Optional.of(PeriodKind.MONTH) : Optional.empty())
                .filter(byCells.readings(Locale.ROOT)::containsKey)
                .map(it -> ColumnFormat.of(it, ColumnFormat.Basis.SETTLED))
                .orElse(byCells);
    }

    private static boolean rarerIsNamed(String heading, List<String> context) {
        return Stream.concat(Stream.of(heading), context.stream()).anyMatch(RARER.asPredicate());
    }

    private ColumnFormat<PeriodKind> byCells(List<PeriodKind> kinds, @Nullable PeriodKind answer) {
        boolean roman = numbered.keySet().equals(Set.of(PeriodParser.Numeral.ROMAN));
        return ColumnFormat.decide(
                periods,
                kinds.stream().filter(it -> !roman || it != PeriodKind.MONTH).toList(),
                answer,
                PeriodKindDetector::read,
                ValueText::date);
    }

    /** Whether the numbers start again after the last period of this kind, as when III is followed by I. */
    private boolean fillsYear(PeriodKind kind) {
        int lastYear = lastDays(kind).mapToInt(LocalDate::getYear).max().orElse(0);
        return periods.stream().allMatch(it -> fits(it, kind))
                && lastDays(kind).anyMatch(it -> it.getMonth() == Month.DECEMBER && it.getYear() < lastYear);
    }

    private Stream<LocalDate> lastDays(PeriodKind kind) {
        return periods.stream().flatMap(it -> read(it, kind).stream());
    }

    private static boolean fits(String text, PeriodKind kind) {
        return read(text, kind).isPresent();
    }

    private static Optional<LocalDate> read(String text, PeriodKind kind) {
        return DayParser.read(text, DateOrder.DMY, kind).map(DateRange::last);
    }
}
