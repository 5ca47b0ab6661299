package org.hito.results.importing;

import static org.hito.results.importing.MeasurementField.DAY;
import static org.hito.results.importing.MeasurementField.PERIOD_VALUES;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import org.hito.form.typed.DateRange;
import org.hito.results.indicator.Indicator;
import org.hito.results.measurement.UsualRange;
import org.hito.spreadsheet.mapping.MappedSheet;
import org.hito.spreadsheet.mapping.Message;
import org.hito.spreadsheet.mapping.NotationQuestions;
import org.hito.spreadsheet.mapping.Question;
import org.hito.spreadsheet.mapping.Remark;
import org.hito.spreadsheet.table.Cell;
import org.hito.spreadsheet.value.DateColumn;
import org.hito.spreadsheet.value.Reading;
import org.jspecify.annotations.Nullable;

/**
 * The measurements parsed from an uploaded sheet whose columns have been mapped, with the questions and warnings about them.
 * It uses no database.
 */
public final class ParsedMeasurementSheet {
    private final MappedSheet mapped;
    private final UnitChoice units;
    private final MeasurementImportWarnings measurementImportWarnings = new MeasurementImportWarnings();
    private final List<SheetValue> values = new ArrayList<>();
    private final List<Question> questions = new ArrayList<>();

    ParsedMeasurementSheet(MappedSheet mapped, MeasurementHeadings headings, IndicatorNames indicators) {
        this.mapped = mapped;
        ValueCells table = new ValueCells(mapped, headings, measurementImportWarnings);
        List<ValueCell> cells = table.read();
        List<Integer> dateColumns = Stream.of(DAY, PERIOD_VALUES)
                .flatMap(it -> mapped.columns(it.name()).stream())
                .toList();
        DateColumn dates = mapped.dates(dateColumns, mapped.heading(DAY.name()), allPeriods(cells, headings));
        SeriesChoice series = new SeriesChoice(cells, indicators, mapped.answers());
        questions.addAll(series.questions());
        questions.addAll(mapped.dateQuestions(dateColumns, dates));
        units = new UnitChoice(mapped, cells, series);
        table.currencyOfNotes()
                .filter(it -> mapped.answers().get(NotationQuestions.CURRENCY) != null || units.rejects(it))
                .ifPresent(it -> questions.add(NotationQuestions.currencyOfNote(
                        NotationQuestions.CURRENCY, it, NotationQuestions.NO_CURRENCY, mapped.answers())));
        questions.addAll(units.questions());
        Map<Cell, Reading<DateRange>> days = new HashMap<>();
        Function<Cell, Reading<DateRange>> periods = it -> days.computeIfAbsent(it, dates::read);
        boolean inherits = cells.stream().anyMatch(it -> it.period().copy());
        InheritedYears years = new InheritedYears(inherits ? table.places() : Stream.empty(), periods);
        for (ValueCell cell : cells) {
            if (series.skips(cell)) {
                measurementImportWarnings.add(MeasurementImportWarnings.Kind.SERIES_SKIPPED, cell.row());
            } else if (!units.leavesOut(cell, series.indicator(cell))) {
                add(cell, series.indicator(cell), periods.apply(years.isDoubtful(cell) ? Cell.EMPTY : cell.period()));
            }
        }
        ask("splitNumbers", "SPLIT_NUMBER", SplitNumbers.rows(mapped));
        ask(
                "otherPeriod",
                "OTHER_PERIOD",
                AlternativeDateColumns.outsideTheirMonth(mapped, headings, values)
                        .toList());
    }

    private void ask(String key, String code, List<Integer> rows) {
        Question.aboutRows(key, Message.of("measurement.import.doubt." + code), rows, mapped.answers())
                .ifPresent(it -> questions.add(it.withCode(code)));
    }

    /** Periods without a value also show how the others are written. */
    private List<Cell> allPeriods(List<ValueCell> cells, MeasurementHeadings headings) {
        return Stream.of(
                        cells.stream().map(ValueCell::period),
                        mapped.columns(DAY.name()).stream().flatMap(it -> mapped.sheet().column(it).stream()),
                        mapped.columns(PERIOD_VALUES.name()).stream()
                                .map(it -> headings.period(mapped.sheet().headingParts(it))
                                        .period()))
                .flatMap(it -> it)
                .distinct()
                .toList();
    }

    private void add(ValueCell cell, @Nullable Indicator indicator, Reading<DateRange> day) {
        Reading<BigDecimal> amount = units.read(cell, indicator);
        values.add(new SheetValue(cell, indicator, day, amount));
        if (amount.rounded()) {
            measurementImportWarnings.add(MeasurementImportWarnings.Kind.ROUNDED, cell.row());
        }
        if (amount.marked() || day.marked()) {
            measurementImportWarnings.add(MeasurementImportWarnings.Kind.MARKED, cell.row());
        }
    }

    /** Whether {@code 6.164} is not shown to be over a thousand by the baseline or the targets of its indicator. */
    boolean mayHaveThreeDecimals(List<Integer> columns) {
        return values.stream()
                .filter(it ->
                        columns.contains(Objects.requireNonNullElse(it.cell().column(), -1))
                                && it.cell().amount().text().contains("."))
                .anyMatch(it -> {
                    Indicator indicator = it.indicator();
                    BigDecimal value = it.amount().value();
                    return indicator == null || (value != null && !UsualRange.reaches(indicator, value));
                });
    }

    /** In the order of the file, row by row. */
    public List<SheetValue> values() {
        return values;
    }

    List<Question> questions() {
        return questions;
    }

    List<Remark> remarks() {
        return measurementImportWarnings.remarks();
    }
}
