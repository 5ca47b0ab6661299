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
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.hito.platform.problem.TooLarge;
import org.hito.spreadsheet.mapping.ImportField;
import org.hito.spreadsheet.mapping.MappedSheet;
import org.hito.spreadsheet.mapping.NotationQuestions;
import org.hito.spreadsheet.table.Cell;
import org.hito.spreadsheet.table.NamedCurrency;
import org.hito.spreadsheet.table.Sheet;
import org.hito.spreadsheet.value.NoValue;
import org.hito.spreadsheet.value.PeriodParts;
import org.hito.spreadsheet.value.StatedScale;
import org.hito.spreadsheet.value.StatedUnit;
import org.hito.spreadsheet.value.StatedUnits;
import org.jspecify.annotations.Nullable;

/**
 * Converts an uploaded sheet of measurements into a flat list with one {@link ValueCell} per value. The sheet may have
 * one value per row, or one column per indicator or period.
 */
final class ValueCells {
    static final int MAX_VALUES = Sheet.MAX_LINES;

    /** What a column says about all its values. */
    private record Source(
            @Nullable Integer column,
            String series,
            String caption,
            @Nullable Cell period,
            StatedUnit unit) {}

    private final MappedSheet mapped;
    private final MeasurementHeadings headings;
    private final StatedUnits units;
    private final MeasurementImportWarnings measurementImportWarnings;
    private final Map<Integer, List<Cell>> labels = new HashMap<>();
    private final Map<String, StatedUnit> names = new HashMap<>();
    private final Map<List<Cell>, Cell> periods = new HashMap<>();

    ValueCells(MappedSheet mapped, MeasurementHeadings headings, MeasurementImportWarnings measurementImportWarnings) {
        this.mapped = mapped;
        this.headings = headings;
        this.units = new StatedUnits(
                mapped.sheet(), it -> !mapped.columns(UNIT.name()).contains(it));
        this.measurementImportWarnings = measurementImportWarnings;
    }

    static List<Integer> valueColumns(MappedSheet mapped) {
        return mapped.target().fields().stream()
                .filter(it -> it.type() == ImportField.Type.NUMBER)
                .flatMap(it -> mapped.columns(it.key()).stream())
                .sorted()
                .toList();
    }

    static boolean isValueColumnOpen(MappedSheet mapped) {
        return valueColumns(mapped).isEmpty()
                || mapped.target().fields().stream()
                        .anyMatch(it -> it.type() == ImportField.Type.NUMBER
                                && !it.repeatable()
                                && mapped.columns(it.key()).size() > 1);
    }

    List<ValueCell> read() {
        List<Source> sources = sources();
        // In a plain list, a blank value is an omission. In a series, it is a gap.
        boolean list = mapped.has(VALUE.name()) && mapped.has(INDICATOR.name());
        // Under a heading for places, Meta is a department and not a target.
        List<Integer> kindsOfRow = mapped.columns(GROUP.name()).stream()
                .filter(it -> !headings.suggestsGroup(mapped.sheet().header().get(it)))
                .toList();
        List<ValueCell> cells = new ArrayList<>();
        for (int index = 0; index < mapped.sheet().lines().size(); index++) {
            Sheet.Line line = mapped.sheet().lines().get(index);
            if (kindsOfRow.stream().map(line::cell).anyMatch(headings::excludesRow)) {
                measurementImportWarnings.add(MeasurementImportWarnings.Kind.NOT_MEASURED, line.number());
                continue;
            }
            int before = cells.size();
            boolean marked = false;
            for (Source source : sources) {
                Integer column = source.column();
                Cell amount = column == null ? Cell.EMPTY : amount(index, column);
                if (column == null || (amount.blank() ? list : !NoValue.is(amount))) {
                    cells.add(cell(index, source, amount));
                } else {
                    marked |= !amount.blank();
                }
            }
            if (marked || cells.size() == before) {
                measurementImportWarnings.add(MeasurementImportWarnings.Kind.NO_VALUE, line.number());
            }
            if (cells.size() > MAX_VALUES) {
                throw new TooLarge("problem.measurement-count", MAX_VALUES);
            }
        }
        return cells;
    }

    /** Every place for a value, including the gaps, in the order of the file. The amounts are left empty. */
    Stream<ValueCell> places() {
        List<Source> sources = sources();
        return IntStream.range(0, mapped.sheet().lines().size())
                .boxed()
                .flatMap(index -> sources.stream().map(it -> cell(index, it, Cell.EMPTY)));
    }

    private List<Source> sources() {
        return isValueColumnOpen(mapped)
                ? List.of(new Source(null, "", "", null, StatedUnit.NONE))
                : withoutLoneCaption(
                        valueColumns(mapped).stream().map(this::source).toList());
    }

    /** One caption above some periods of a series is a note, such as the base of an index, unless a period repeats. */
    private List<Source> withoutLoneCaption(List<Source> sources) {
        Set<String> captions = sources.stream().map(Source::caption).collect(Collectors.toSet());
        long periodCount = sources.stream()
                .map(it -> it.series() + " "
                        + (it.period() == null ? "" : it.period().text()))
                .distinct()
                .count();
        if (captions.size() != 2 || !captions.remove("") || periodCount < sources.size()) {
            return sources;
        }
        measurementImportWarnings.caption(captions.iterator().next());
        return sources.stream()
                .map(it -> new Source(it.column(), it.series(), "", it.period(), it.unit()))
                .toList();
    }

    /** The first cell of a merged range is marked as a copy too, because its value belongs to no single period. */
    private Cell amount(int index, int column) {
        List<Sheet.Line> lines = mapped.sheet().lines();
        Cell cell = lines.get(index).typed(column);
        Cell copy = cell.asCopy();
        boolean merged = lines.get(index).typed(column + 1).equals(copy)
                || index + 1 < lines.size()
                        && lines.get(index + 1).typed(column).equals(copy);
        return merged ? copy : cell;
    }

    private Source source(int column) {
        String field = Objects.requireNonNull(mapped.field(column)).key();
        if (field.equals(PERIOD_VALUES.name())) {
            MeasurementHeadings.Period heading = headings.period(mapped.sheet().headingParts(column));
            boolean inherited =
                    mapped.sheet().headingParts(column).stream().anyMatch(it -> it.copy() && PeriodParts.isYear(it));
            Cell period = inherited ? heading.period().asCopy() : heading.period();
            return new Source(
                    column, heading.indicator(), heading.caption(), period, StatedUnit.ofHeading(heading.caption()));
        }
        String heading = mapped.sheet().header().get(column);
        // The name of an indicator may itself mention a scale.
        String besideName = mapped.sheet().headingParts(column).stream()
                .map(Cell::text)
                .filter(it -> !headings.namesIndicator(it))
                .collect(Collectors.joining(" "));
        return new Source(
                column,
                field.equals(VALUE.name()) ? "" : field,
                "",
                null,
                StatedUnit.ofHeading(headings.namesIndicator(heading) ? "" : besideName));
    }

    /** The currency that a title or a footnote names. */
    Optional<String> currencyOfNotes() {
        return units.ofNotes().currency();
    }

    private StatedUnit ofNotes() {
        boolean denied = NotationQuestions.NO_CURRENCY.equals(mapped.answers().get(NotationQuestions.CURRENCY));
        return denied && currencyOfNotes().isPresent()
                ? new StatedUnit(units.ofNotes().scale(), "")
                : units.ofNotes();
    }

    /** The unit of a row comes before that of its column or sheet, but does not cancel their scale. */
    private String unit(Sheet.Line line, String series, Source source) {
        StatedUnit ofName = series.equals(source.series()) || headings.namesIndicator(series)
                ? StatedUnit.NONE
                : names.computeIfAbsent(series, StatedUnit::ofHeading);
        StatedUnit ofRow = units.ofRow(line).or(ofName);
        StatedUnit stated = ofRow.or(source.unit()).or(ofNotes());
        String written = mapped.cell(line, UNIT.name()).text();
        if (written.isEmpty()) {
            return stated.text();
        }
        // A second currency stays in the unit, so that the contradiction is asked about.
        String second = ofRow.or(source.unit())
                .currency()
                .filter(it -> NamedCurrency.differ(it, written)
                        || (StatedScale.in(written).isPresent()
                                && NamedCurrency.code(written).isEmpty()))
                .orElse("");
        return new StatedUnit(stated.scale(), (written + " " + second).strip()).text();
    }

    private ValueCell cell(int index, Source source, Cell amount) {
        Sheet.Line line = mapped.sheet().lines().get(index);
        Function<MeasurementField, String> text =
                it -> mapped.cell(line, it.name()).text();
        boolean namedInRow = source.series().isEmpty() && mapped.has(INDICATOR.name());
        String group = mapped.columns(GROUP.name()).stream()
                .map(it -> label(it, index).text())
                .filter(it -> !it.isEmpty())
                .collect(Collectors.joining(" · "));
        String series = namedInRow
                ? label(mapped.columns(INDICATOR.name()).get(0), index).text()
                : source.series();
        return new ValueCell(
                line.number(),
                source.column(),
                series,
                (group + " " + source.caption()).strip(),
                period(index, source.period()),
                amount,
                unit(line, series, source),
                text.apply(SOURCE),
                text.apply(FIRM),
                text.apply(TAX_ID));
    }

    private Cell period(int index, @Nullable Cell ofHeading) {
        List<Integer> columns = mapped.columns(DAY.name());
        List<String> names = new ArrayList<>();
        List<Cell> parts = new ArrayList<>();
        for (int column : columns) {
            names.add(mapped.sheet().header().get(column));
            // The last column is the finest part, such as the month. A blank there may be a yearly total.
            parts.add(
                    names.size() < columns.size()
                            ? label(column, index)
                            : mapped.sheet().lines().get(index).typed(column));
        }
        if (ofHeading != null) {
            names.add("");
            parts.add(ofHeading);
        }
        return periods.computeIfAbsent(parts, it -> {
            Cell joined = PeriodParts.ofColumns(names, it);
            return it.stream().anyMatch(Cell::copy) ? joined.asCopy() : joined;
        });
    }

    private Cell label(int column, int index) {
        return labels.computeIfAbsent(column, this::filledDown).get(index);
    }

    /** Fills the blanks below a label, if the column writes each label only in the first of its rows. */
    private List<Cell> filledDown(int column) {
        List<Cell> cells = new ArrayList<>(mapped.sheet().column(column));
        boolean writtenOnce = !cells.get(0).blank()
                && IntStream.range(1, cells.size())
                        .noneMatch(it -> !cells.get(it).blank()
                                && cells.get(it).text().equals(cells.get(it - 1).text()));
        if (!writtenOnce || !mapped.has(DAY.name())) {
            return cells;
        }
        for (int i = 1; i < cells.size(); i++) {
            if (cells.get(i).blank()) {
                cells.set(i, cells.get(i - 1).asCopy());
                measurementImportWarnings.add(
                        MeasurementImportWarnings.Kind.FILLED_DOWN,
                        mapped.sheet().lines().get(i).number());
            }
        }
        return cells;
    }
}
