package org.hito.results.importing;

import static org.hito.results.importing.MeasurementField.DAY;
import static org.hito.results.importing.MeasurementField.FIRM;
import static org.hito.results.importing.MeasurementField.GROUP;
import static org.hito.results.importing.MeasurementField.INDICATOR;
import static org.hito.results.importing.MeasurementField.PERIOD_VALUES;
import static org.hito.results.importing.MeasurementField.SOURCE;
import static org.hito.results.importing.MeasurementField.TAX_ID;
import static org.hito.results.importing.MeasurementField.UNIT;
import static org.hito.results.importing.MeasurementField.VALUE;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.hito.platform.problem.BadInput;
import org.hito.platform.text.NameNormaliser;
import org.hito.spreadsheet.mapping.ColumnChoice;
import org.hito.spreadsheet.mapping.ImportTarget;
import org.hito.spreadsheet.table.Cell;
import org.hito.spreadsheet.table.Sheet;
import org.hito.spreadsheet.value.DateColumn;
import org.hito.spreadsheet.value.NoValue;
import org.hito.spreadsheet.value.NumberColumn;
import org.hito.spreadsheet.value.PeriodParts;
import org.jspecify.annotations.Nullable;

/** Guesses what each column of an uploaded sheet of measurements holds, from its heading or else from its cells. */
final class ColumnProposal {
    private static final int SAMPLE = 200;
    private static final int MAX_RIVALS = 10;
    private static final Pattern SMALL_NUMBER = Pattern.compile("\\d{1,2}");
    /** In the first column this numbers the rows. Elsewhere it counts something. */
    private static final Pattern NUMBER = Pattern.compile("(?iu)n[uú]mero|number");

    private static final Pattern WHOLE_YEAR = Pattern.compile("(?i)ann?ual");

    private final Sheet sheet;
    private final MeasurementHeadings headings;
    private final IndicatorNames indicators;
    private final List<Column> columns;
    private final Map<Integer, String> assigned = new HashMap<>();

    /**
     * @param named the key of the field that the heading names, or null
     * @param period the heading, read as a period
     * @param sample the first cells that have a value
     */
    private record Column(
            int index, String heading, @Nullable String named, boolean excluded, Cell period, List<Cell> sample) {

        boolean isNamed(MeasurementField field) {
            return !excluded && field.name().equals(named);
        }

        boolean isUnknown() {
            return !excluded && named == null;
        }

        boolean mostly(Predicate<Cell> test) {
            return !sample.isEmpty() && 2 * sample.stream().filter(test).count() >= sample.size();
        }

        boolean isNumeric() {
            return mostly(NumberColumn::isNumber);
        }

        boolean isText() {
            return isUnknown() && !sample.isEmpty() && !isNumeric() && !hasDates();
        }

        boolean hasYears() {
            return mostly(PeriodParts::isYear);
        }

        boolean hasDates() {
            return mostly(it -> DateColumn.isDate(it) && !PeriodParts.isYear(it));
        }

        boolean countsRows() {
            return index == 0
                    && IntStream.range(0, sample.size())
                            .allMatch(it -> sample.get(it).text().equals(String.valueOf(it + 1)));
        }
    }

    ColumnProposal(ImportTarget target, Sheet sheet, MeasurementHeadings headings, IndicatorNames indicators) {
        this.sheet = sheet;
        this.headings = headings;
        this.indicators = indicators;
        List<@Nullable String> named = target.recognise(sheet);
        columns = IntStream.range(0, named.size())
                .mapToObj(it -> column(it, named.get(it)))
                .toList();
    }

    private Column column(int index, @Nullable String named) {
        List<Cell> parts = sheet.headingParts(index);
        return new Column(
                index,
                sheet.header().get(index),
                named,
                parts.stream()
                        .map(Cell::text)
                        .anyMatch(it -> headings.isExcluded(it)
                                || index == 0 && NUMBER.matcher(it).matches()),
                headings.period(parts).period(),
                sheet.lines().stream()
                        .map(it -> it.typed(index))
                        .filter(it -> !NoValue.is(it))
                        .limit(SAMPLE)
                        .toList());
    }

    /** @param valueColumn the heading or letter of the value column, if the caller has chosen it */
    List<@Nullable String> propose(@Nullable String valueColumn) {
        List<Column> periods = free(it -> !it.excluded() && MeasurementHeadings.isPeriod(it.period()));
        if (valueColumn != null) {
            Column chosen = find(valueColumn);
            assigned.put(
                    chosen.index(),
                    periods.contains(chosen)
                            ? PERIOD_VALUES.name()
                            : indicatorKey(chosen).orElse(VALUE.name()));
        } else if (periods.isEmpty() && hasDefaultOrder()) {
            return MeasurementField.DEFAULT_ORDER.stream()
                    .<@Nullable String>map(Enum::name)
                    .toList();
        } else if (free(it -> it.isNamed(VALUE)
                        && !MeasurementHeadings.isPeriod(it.period())
                        && indicatorKey(it).isEmpty())
                .isEmpty()) {
            assign(periods, PERIOD_VALUES);
            free(it -> !it.excluded())
                    .forEach(column -> indicatorKey(column).ifPresent(it -> assigned.put(column.index(), it)));
        }
        boolean hasValues = !assigned.isEmpty();
        boolean periodsAcross = assigned.containsValue(PERIOD_VALUES.name());
        boolean indicatorsAcross = assigned.values().stream().anyMatch(indicators::knows);
        Stream.of(SOURCE, FIRM, TAX_ID, UNIT)
                .forEach(field -> assign(first(it -> field.name().equals(it.named())), field));
        assign(periodsAcross ? restOfPeriod(periods) : dateColumns(), DAY);
        if (!indicatorsAcross) {
            assign(indicatorColumn(periodsAcross), INDICATOR);
        }
        assign(groupColumn(), GROUP);
        assign(dividingColumns(), GROUP);
        if (!hasValues) {
            assign(valueCandidates(), VALUE);
        }
        return columns.stream()
                .<@Nullable String>map(it -> assigned.get(it.index()))
                .toList();
    }

    private Column find(String name) {
        List<Column> byHeading = free(it -> NameNormaliser.of(it.heading()).equals(NameNormaliser.of(name)));
        return Stream.of(
                        free(it -> it.heading().equals(name)),
                        free(it -> Sheet.letter(it.index()).equalsIgnoreCase(name)),
                        byHeading)
                .filter(it -> it.size() == 1)
                .map(it -> it.get(0))
                .findFirst()
                .orElseThrow(() -> new BadInput("problem.measurement-value-column", name));
    }

    private Optional<String> indicatorKey(Column column) {
        return Stream.concat(
                        Stream.of(column.heading()),
                        sheet.headingParts(column.index()).stream().map(Cell::text))
                .flatMap(it -> indicators.find(it).stream())
                .map(it -> it.id().toString())
                .findFirst();
    }

    /** Without known headings, the default order applies unless the cells contradict it. */
    private boolean hasDefaultOrder() {
        int source = MeasurementField.DEFAULT_ORDER.indexOf(SOURCE);
        if (columns.size() < source
                || !columns.stream()
                        .allMatch(it -> it.isUnknown() && indicatorKey(it).isEmpty())) {
            return false;
        }
        boolean startsWithName = !columns.get(0).isNumeric() && !columns.get(0).hasDates();
        boolean secondValue = columns.size() > source && columns.get(source).isNumeric();
        boolean dateAndValue =
                columns.get(1).mostly(DateColumn::isDate) && columns.get(2).isNumeric();
        if (sheet.headingRow() == 0) {
            return startsWithName && (dateAndValue || !secondValue);
        }
        // A first column with gaps may hold remarks instead of names.
        return startsWithName
                && dateAndValue
                && !secondValue
                && sheet.column(0).stream().noneMatch(Cell::blank);
    }

    /** Months across need a year in each row, and years across may have a month in each row. */
    private List<Column> restOfPeriod(List<Column> periods) {
        if (periods.stream().anyMatch(it -> PeriodParts.isPartOfYear(it.period()))) {
            return or(first(it -> it.isNamed(DAY) && !it.hasDates()), first(it -> it.isUnknown() && it.hasYears()));
        }
        return periods.stream().allMatch(it -> PeriodParts.isYear(it.period()))
                ? free(this::hasPartsOfYear)
                : List.of();
    }

    private boolean hasPartsOfYear(Column column) {
        return column.mostly(PeriodParts::isPartOfYear)
                || headings.suggestsDate(column.heading())
                        && column.mostly(it -> SMALL_NUMBER.matcher(it.text()).matches());
    }

    /** One column of dates, or the columns of year, month and day: whichever distinguishes more rows. */
    private List<Column> dateColumns() {
        List<Column> dates = first(it -> it.isNamed(DAY) && it.hasDates());
        List<Column> parts = free(it -> hasPartsOfYear(it)
                || it.isNamed(DAY)
                        && !it.hasDates()
                        && it.mostly(cell -> !WHOLE_YEAR.matcher(cell.text()).matches()));
        List<Column> unnamedDates = first(it -> it.isUnknown() && it.hasDates() && !it.isNumeric());
        if (dates.isEmpty() && parts.isEmpty()) {
            return or(unnamedDates, first(it -> it.isUnknown() && it.mostly(DateColumn::isDate)));
        }
        if (parts.stream().allMatch(this::hasPartsOfYear)) {
            List<Column> year = first(it -> it.isUnknown() && it.hasYears());
            return or(
                    dates,
                    or(
                            unnamedDates,
                            Stream.concat(year.stream(), parts.stream()).toList()));
        }
        if (dates.isEmpty()) {
            return distinctRows(unnamedDates) > distinctRows(parts) && parts.size() == 1 ? unnamedDates : parts;
        }
        return distinctRows(dates) >= distinctRows(parts) ? dates : parts;
    }

    private long distinctRows(List<Column> of) {
        return sheet.lines().stream()
                .map(line -> of.stream().map(it -> line.cell(it.index())).toList())
                .filter(it -> !it.contains(""))
                .distinct()
                .count();
    }

    private List<Column> indicatorColumn(boolean periodsAcross) {
        Predicate<Column> hasNames = column -> column.sample().stream().anyMatch(it -> indicators.knows(it.text()));
        List<Column> known = or(first(hasNames.and(it -> it.isNamed(INDICATOR))), first(hasNames));
        List<Column> named = first(it -> it.isNamed(INDICATOR));
        boolean seriesPerRow =
                periodsAcross && Stream.of(DAY, FIRM, TAX_ID).noneMatch(it -> assigned.containsValue(it.name()));
        if (!known.isEmpty() || !seriesPerRow || distinctRows(named) > 1) {
            return or(known, named);
        }
        // The World Bank repeats one indicator for every country, so the country is what names a row.
        return or(first(it -> it.isUnknown() && !it.isNumeric() && distinctRows(List.of(it)) > 1), named);
    }

    /** The place of a firm describes it, and does not divide its series. */
    private List<Column> groupColumn() {
        boolean firms = assigned.containsValue(FIRM.name()) || assigned.containsValue(TAX_ID.name());
        return or(
                first(it -> it.named() == null
                        && it.sample().stream().map(Cell::text).anyMatch(headings::excludesRow)),
                or(
                        first(it -> !firms && it.isNamed(GROUP)),
                        first(it -> !firms && it.isText() && headings.suggestsGroup(it.heading()))));
    }

    /** The takeout lists corrected measurements beside their corrections, and nothing divides those. */
    private List<Column> dividingColumns() {
        Set<String> labels = Stream.of(INDICATOR, DAY, FIRM, TAX_ID, UNIT, GROUP)
                .map(Enum::name)
                .collect(Collectors.toSet());
        List<Integer> key = assigned.keySet().stream()
                .filter(it -> labels.contains(assigned.get(it)))
                .toList();
        if (key.isEmpty() || sheet.header().contains(MeasurementCheck.TAKEOUT_HEADING)) {
            return List.of();
        }
        List<Integer> candidates = indexes(free(it -> (it.isText() || it.isNamed(GROUP))
                && !sheet.lines().isEmpty()
                && !sheet.lines().get(0).cell(it.index()).isEmpty()));
        return GroupingColumnFinder.find(sheet, key, candidates).stream()
                .map(columns::get)
                .toList();
    }

    /** The fields that other columns than the proposed ones could hold. */
    List<ColumnChoice> choices(List<@Nullable String> proposed) {
        Function<MeasurementField, List<Integer>> of =
                field -> IntStream.range(0, Math.min(proposed.size(), columns.size()))
                        .filter(it -> field.name().equals(proposed.get(it)))
                        .boxed()
                        .toList();
        List<ColumnChoice> choices = new ArrayList<>(List.of(ColumnChoice.between(VALUE.name(), of.apply(VALUE))));
        List<Integer> dates = of.apply(DAY);
        if (!dates.isEmpty() && of.apply(PERIOD_VALUES).isEmpty()) {
            List<Column> unused = columns.stream()
                    .filter(it -> it.index() >= proposed.size() || proposed.get(it.index()) == null)
                    .toList();
            boolean named = dates.stream().anyMatch(it -> columns.get(it).isNamed(DAY));
            choices.add(0, new AlternativeDateColumns(sheet).choice(dates, otherDates(unused, named)));
        }
        return choices;
    }

    /** @param named whether the proposed date has a known heading, which only a similar heading can rival */
    private Stream<List<Integer>> otherDates(List<Column> unused, boolean named) {
        Predicate<Column> suggested = it -> it.isNamed(DAY) || it.isUnknown() && headings.suggestsDate(it.heading());
        Stream<List<Integer>> single = unused.stream()
                .filter(it -> it.hasDates() && (suggested.test(it) || !named && it.isUnknown() && !it.isNumeric()))
                .limit(MAX_RIVALS)
                .map(it -> List.of(it.index()));
        List<Column> parts = unused.stream()
                .filter(it -> !it.hasDates() && (hasPartsOfYear(it) || suggested.test(it) && it.hasYears()))
                .toList();
        return parts.stream().anyMatch(Column::hasYears) ? Stream.concat(single, Stream.of(indexes(parts))) : single;
    }

    private static List<Integer> indexes(List<Column> columns) {
        return columns.stream().map(Column::index).toList();
    }

    /** If several columns could be the value, all are proposed, and the user has to choose. */
    private List<Column> valueCandidates() {
        List<Column> candidates = free(it -> it.isNamed(VALUE)
                || it.isUnknown()
                        && (headings.suggestsValue(it.heading())
                                ? it.isNumeric() || it.sample().isEmpty()
                                : it.isNumeric() && !it.countsRows()));
        List<Column> likely = candidates.stream()
                .filter(it -> headings.suggestsValue(it.heading()))
                .toList();
        return likely.size() == 1 && likely.get(0).isNamed(VALUE) ? likely : candidates;
    }

    private List<Column> free(Predicate<Column> test) {
        return columns.stream()
                .filter(it -> !assigned.containsKey(it.index()))
                .filter(test)
                .toList();
    }

    private List<Column> first(Predicate<Column> test) {
        return free(test).stream().limit(1).toList();
    }

    private static List<Column> or(List<Column> preferred, List<Column> fallback) {
        return preferred.isEmpty() ? fallback : preferred;
    }

    private void assign(List<Column> chosen, MeasurementField field) {
        chosen.forEach(it -> assigned.put(it.index(), field.name()));
    }
}
