package org.hito.spreadsheet.random;

import java.io.IOException;
import java.util.List;
import org.hito.form.typed.PeriodKind;
import org.hito.platform.i18n.MessageBundles;
import org.hito.results.importing.MeasurementSchema;
import org.hito.results.importing.TestIndicators;
import org.hito.results.indicator.Indicator;
import org.hito.spreadsheet.file.RowHandler;
import org.hito.spreadsheet.file.SheetReader;
import org.hito.spreadsheet.file.SheetStreamer;
import org.hito.spreadsheet.mapping.Answers;
import org.hito.spreadsheet.mapping.ColumnGroup;
import org.hito.spreadsheet.mapping.Mapping;
import org.hito.spreadsheet.mapping.MappingSummary;
import org.hito.spreadsheet.mapping.Question;
import org.hito.spreadsheet.table.Cell;
import org.hito.spreadsheet.table.Sheet;
import org.hito.spreadsheet.table.Workbook;
import org.hito.spreadsheet.value.DateColumn;
import org.hito.spreadsheet.value.MailCell;
import org.hito.spreadsheet.value.NumberColumn;
import org.hito.spreadsheet.value.PeriodParts;
import org.hito.spreadsheet.value.YesNo;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.hito.testing.Mutator;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.MessageSource;
import org.springframework.core.io.ByteArrayResource;
import org.springframework.core.io.ClassPathResource;

/**
 * Fuzz-tests the measurement import, from parsing a file to reading its values. A randomly damaged spreadsheet must
 * give a result or a clear error.
 */
@AtDepth(Depth.CI)
class MutatedFilesTest {

    private static final MessageSource TEXTS = MessageBundles.of("i18n/results");
    private static final List<Indicator> INDICATORS =
            List.of(TestIndicators.of("Exportaciones", "USD"), TestIndicators.of("Ahorro en compras", "%"));

    private final SheetReader reader = new SheetReader();

    @ParameterizedTest
    @ValueSource(
            strings = {
                "all-cell-types.csv",
                "all-cell-types.xlsx",
                "all-cell-types.xls",
                "all-cell-types.ods",
                "strict-ooxml.xlsx",
                "html-saved-as.xls",
                "stacked-city-blocks.csv",
                "caption-over-last-year.csv",
                "countries-long.csv",
                "date-and-period.csv",
                "number-forms.csv",
                "period-forms.csv",
                "year-and-month-in-two-columns.csv"
            })
    void file(String name) throws IOException {
        byte[] valid = sample(name);
        Mutator.check(it -> it.file(valid), it -> interpret(reader.open(name, it)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"all-cell-types.csv", "all-cell-types.xlsx"})
    void mutatedStreamedFileIsReadOrRejected(String name) throws IOException {
        byte[] valid = sample(name);
        Mutator.check(
                it -> it.file(valid),
                it -> new SheetStreamer(reader).read(name, new ByteArrayResource(it), new AllCells()));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Exportaciones\t2025-II\t1.250,5\t\"Censo; 2\"\nAhorro en compras;31/12/2025;7 %",
                "Concepto;2024;;2025\n;III;IV;I\nBello\nExportaciones;1;2;3\nCali\nExportaciones;4;5;6\nTotal;5;7;9"
            })
    void mutatedPastedTextIsReadOrRejected(String valid) {
        Mutator.check(it -> it.text(valid), it -> interpret(reader.paste(it)));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "(USD 1.234.567,89)",
                "-1,2E+06 millones",
                "12,5 % (p)",
                "martes, 15 de febrero de 2026 10:30",
                "03/04/26",
                "46203.125",
                "2025-II",
                "1er cuatrimestre de 2026",
                "Nov 21 - Ene 22",
                "2020 [YR2020]",
                "Roa, Ana <ana@example.org>; mailto:b@example.org"
            })
    void cell(String valid) {
        Mutator.check(it -> it.text(valid), text -> {
            Cell cell = Cell.of(text);
            List<Cell> column = List.of(cell, Cell.of(valid));
            NumberColumn.of(column, null).read(cell, "USD");
            for (PeriodKind kind : PeriodKind.values()) {
                DateColumn.of("", column, null, kind).read(cell);
            }
            PeriodParts.ofHeading(List.of(Cell.of("2025"), cell));
            YesNo.read(cell);
            MailCell.addresses(text);
        });
    }

    private static void interpret(Workbook workbook) {
        MeasurementSchema schema = new MeasurementSchema(TEXTS, INDICATORS);
        Mapping mapping = Mapping.of(schema, List.of(workbook), Answers.NONE);
        describe(mapping);
        for (Question question : mapping.openQuestions()) {
            describe(mapping.with(
                    Answers.NONE.with(question.key(), question.options().get(0).value())));
        }
        workbook.sheets(row -> 0);
    }

    private static void describe(Mapping mapping) {
        mapping.problems();
        MappingSummary.of(mapping);
        ColumnGroup.of(mapping.sheet());
    }

    private static byte[] sample(String name) throws IOException {
        return new ClassPathResource("spreadsheets/" + name).getContentAsByteArray();
    }

    private static final class AllCells implements RowHandler {

        @Override
        public void startSheet() {}

        @Override
        public boolean needs(int column) {
            return true;
        }

        @Override
        public void row(Sheet.Line row) {
            row.typedCells().forEach(Cell::date);
        }

        @Override
        public void progress(int percent) {}
    }
}
