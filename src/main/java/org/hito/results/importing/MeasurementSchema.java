package org.hito.results.importing;

import static org.hito.results.importing.MeasurementField.DAY;
import static org.hito.results.importing.MeasurementField.PERIOD_VALUES;
import static org.hito.results.importing.MeasurementField.VALUE;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.results.indicator.Indicator;
import org.hito.spreadsheet.mapping.Answers;
import org.hito.spreadsheet.mapping.ColumnChoice;
import org.hito.spreadsheet.mapping.ImportField;
import org.hito.spreadsheet.mapping.ImportSchema;
import org.hito.spreadsheet.mapping.ImportTarget;
import org.hito.spreadsheet.mapping.MappedSheet;
import org.hito.spreadsheet.mapping.Message;
import org.hito.spreadsheet.mapping.Question;
import org.hito.spreadsheet.table.IgnoredPart;
import org.hito.spreadsheet.table.Sheet;
import org.hito.spreadsheet.table.Workbook;
import org.hito.spreadsheet.value.DateColumn;
import org.hito.spreadsheet.value.NumberColumn;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;

/**
 * Tells the spreadsheet importer which columns to expect in a sheet of measurements for one initiative's indicators. An
 * instance serves one HTTP request.
 */
public final class MeasurementSchema implements ImportSchema {
    public static final String INDICATOR_ANSWER = "indicator";
    public static final String SERIES_ANSWER = "series";
    public static final String VALUE_COLUMN_ANSWER = "valueColumn";

    private final IndicatorNames indicators;
    private final MeasurementHeadings headings;
    private final ImportTarget target;
    private final Map<MappedSheet, ParsedMeasurementSheet> tables = new HashMap<>();

    public MeasurementSchema(MessageSource texts, List<Indicator> known) {
        indicators = new IndicatorNames(known);
        headings = new MeasurementHeadings(texts, indicators);
        Stream<ImportField> perIndicator = known.stream()
                .map(it -> ImportField.of(
                        it.id().toString(),
                        Message.of("measurement.import.values-of", indicators.uniqueName(it)),
                        ImportField.Type.NUMBER));
        target = new ImportTarget(
                MeasurementImporter.NAME,
                Message.of("export.list.measurements"),
                Stream.concat(Stream.of(MeasurementField.values()).map(MeasurementField::field), perIndicator)
                        .toList(),
                headings.vocabulary());
    }

    public ParsedMeasurementSheet read(MappedSheet sheet) {
        return tables.computeIfAbsent(sheet, it -> new ParsedMeasurementSheet(it, headings, indicators));
    }

    IndicatorNames indicators() {
        return indicators;
    }

    @Override
    public List<ImportTarget> targets() {
        return List.of(target);
    }

    @Override
    public int knownHeadings(List<String> row) {
        return headings.score(row);
    }

    @Override
    public Sheet sheet(Workbook workbook, @Nullable String name, @Nullable Integer headingRow) {
        Sheet sheet = workbook.sheet(this::knownHeadings, name, headingRow);
        boolean headless = headingRow == null && startsWithData(sheet);
        return withIndicatorTotals(headless ? workbook.sheet(this::knownHeadings, name, 0) : sheet, workbook);
    }

    /** Whether the best candidate for the headings looks like a measurement. */
    private boolean startsWithData(Sheet sheet) {
        if (sheet.headingRows().stream().anyMatch(it -> knownHeadings(it.cells()) > 0)) {
            return false;
        }
        return sheet.lines().isEmpty()
                || sheet.headingRows().stream()
                        .flatMap(Sheet.Line::typedCells)
                        .anyMatch(it -> DateColumn.isDate(it) || NumberColumn.isNumber(it));
    }

    /** Restores the rows that the reader took for totals, but that name an indicator such as "Total de empresas". */
    private Sheet withIndicatorTotals(Sheet sheet, Workbook workbook) {
        Predicate<IgnoredPart> measured = it -> it.kind() == IgnoredPart.Kind.TOTAL && indicators.knows(it.words());
        Set<Integer> rows =
                sheet.left().stream().filter(measured).map(IgnoredPart::line).collect(Collectors.toSet());
        Stream<Sheet.Line> restored = workbook.grids().stream()
                .filter(it -> it.name().equals(sheet.name()))
                .flatMap(it -> it.rows().stream())
                .filter(it -> rows.contains(it.number()));
        return new Sheet(
                sheet.name(),
                sheet.header(),
                sheet.headingRows(),
                Stream.concat(sheet.lines().stream(), restored)
                        .sorted(Comparator.comparingInt(Sheet.Line::number))
                        .toList(),
                sheet.left().stream().filter(measured.negate()).toList(),
                sheet.skipped().stream()
                        .filter(it -> !rows.contains(it.number()))
                        .toList());
    }

    @Override
    public List<@Nullable String> proposeColumns(ImportTarget target, Sheet sheet, Answers answers) {
        return new ColumnProposal(target, sheet, headings, indicators).propose(answers.get(VALUE_COLUMN_ANSWER));
    }

    @Override
    public List<ColumnChoice> columnChoices(ImportTarget target, Sheet sheet, List<@Nullable String> proposed) {
        return new ColumnProposal(target, sheet, headings, indicators).choices(proposed);
    }

    @Override
    public boolean readsOneBlock() {
        return true;
    }

    @Override
    public List<Question> questions(MappedSheet sheet) {
        return read(sheet).questions();
    }

    @Override
    public boolean mayHaveThreeDecimals(MappedSheet sheet, String field) {
        return read(sheet).mayHaveThreeDecimals(sheet.columns(field));
    }

    @Override
    public List<Message> problems(MappedSheet sheet) {
        List<Message> problems = new ArrayList<>();
        if (!sheet.has(DAY.name()) && !sheet.has(PERIOD_VALUES.name())) {
            problems.add(Message.of("import.problem.missing", Message.of(DAY)));
        }
        if (ValueCells.valueColumns(sheet).isEmpty()) {
            problems.add(Message.of("import.problem.missing", Message.of(VALUE)));
        }
        return problems;
    }
}
