package org.hito.onboarding.workbook;

import java.util.ArrayList;
import java.util.List;
import org.dhatim.fastexcel.Range;
import org.dhatim.fastexcel.Workbook;
import org.dhatim.fastexcel.Worksheet;
import org.hito.onboarding.past.HistoricalDataImportRun;

/** A sheet of the workbook template, with its example rows. */
record TemplateSheet(String name, List<Column> columns, List<List<String>> examples) {

    private static final int WIDE = 30;

    /** @param options of its drop-down list; empty if it has none */
    record Column(String heading, List<String> options) {}

    /** Writes the sheets, and then one more with the options of their drop-down lists. */
    static void write(Workbook workbook, List<TemplateSheet> sheets, String optionsName) {
        List<Worksheet> written = sheets.stream().map(it -> it.addTo(workbook)).toList();
        Worksheet options = workbook.newWorksheet(optionsName);
        List<String> headings = new ArrayList<>();
        for (int i = 0; i < sheets.size(); i++) {
            TemplateSheet sheet = sheets.get(i);
            for (int index = 0; index < sheet.columns.size(); index++) {
                Column column = sheet.columns.get(index);
                if (!column.options().isEmpty()) {
                    // Other text stays allowed, because the import also reads synonyms and several options in one cell.
                    written.get(i)
                            .range(1, index, HistoricalDataImportRun.MAX_ROWS, index)
                            .validateWithList(writeOptions(options, headings.size(), column.options()))
                            .showErrorMessage(false);
                    headings.add(sheet.name + ": " + column.heading());
                }
            }
        }
        writeHeadings(options, headings);
    }

    /** Everything is text, so that nothing is a formula and no number loses a digit. */
    private Worksheet addTo(Workbook workbook) {
        Worksheet sheet = workbook.newWorksheet(name);
        writeHeadings(sheet, columns.stream().map(Column::heading).toList());
        for (int row = 0; row < examples.size(); row++) {
            List<String> cells = examples.get(row);
            for (int column = 0; column < cells.size(); column++) {
                if (!cells.get(column).isEmpty()) {
                    sheet.inlineString(row + 1, column, cells.get(column));
                }
            }
        }
        return sheet;
    }

    private static Range writeOptions(Worksheet sheet, int column, List<String> options) {
        for (int i = 0; i < options.size(); i++) {
            sheet.inlineString(i + 1, column, options.get(i));
        }
        return sheet.range(1, column, options.size(), column);
    }

    private static void writeHeadings(Worksheet sheet, List<String> headings) {
        for (int i = 0; i < headings.size(); i++) {
            sheet.inlineString(0, i, headings.get(i));
            sheet.width(i, WIDE);
        }
        sheet.range(0, 0, 0, Math.max(0, headings.size() - 1))
                .style()
                .bold()
                .wrapText(true)
                .set();
        sheet.freezePane(0, 1);
    }
}
