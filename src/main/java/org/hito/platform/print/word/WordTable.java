package org.hito.platform.print.word;

import java.util.List;
import org.hito.platform.print.Block;
import org.openxmlformats.schemas.wordprocessingml.x2006.main.CTBody;
import org.openxmlformats.schemas.wordprocessingml.x2006.main.CTP;
import org.openxmlformats.schemas.wordprocessingml.x2006.main.CTRow;
import org.openxmlformats.schemas.wordprocessingml.x2006.main.CTTc;
import org.openxmlformats.schemas.wordprocessingml.x2006.main.STBorder;
import org.openxmlformats.schemas.wordprocessingml.x2006.main.STVerticalJc;

/** Writes a table of data. A table whose columns have no headings has no header row.  */
final class WordTable {

    /** Word cuts off a row that may not split and is taller than a page. So a row with more lines than this may split. */
    private static final int MOST_LINES_KEPT_TOGETHER = 24;

    /** In points, and generous for the 9 pt text of a table. */
    private static final double CHARACTER_WIDTH = 5;

    private static final int CELL_MARGINS = 10;
    private final List<Block.Column> columns;
    private final WordGrid grid;

    private WordTable(List<Block.Column> columns, WordGrid grid) {
        this.columns = columns;
        this.grid = grid;
    }

    static void write(CTBody body, Block.Table table, String colour) {
        boolean hasHeadings =
                table.columns().stream().anyMatch(it -> !it.heading().isBlank());
        if (table.columns().isEmpty() || (!hasHeadings && table.rows().isEmpty())) {
            return;
        }
        List<Integer> widths = table.columns().stream().map(Block.Column::width).toList();
        WordTable writer =
                new WordTable(table.columns(), new WordGrid(body, WordStyle.DATA_TABLE, widths, hasHeadings));
        if (hasHeadings) {
            writer.addHeader(colour);
        }
        for (int i = 0; i < table.rows().size(); i++) {
            writer.add(table.rows().get(i), i < table.rows().size() - 1 && table.isShort());
        }
    }

    private void addHeader(String colour) {
        CTRow row = grid.addRow();
        row.getTrPr().addNewCantSplit();
        row.getTrPr().addNewTblHeader();
        for (Block.Column column : columns) {
            CTTc cell = grid.addCell(row);
            // the table style has this fill too, but previews that ignore it would show white on white
            WordGrid.fill(cell, colour);
            cell.getTcPr().addNewVAlign().setVal(STVerticalJc.BOTTOM);
            WordGrid.write(
                    cell,
                    column.numeric() ? WordStyle.TABLE_NUMBER_HEADING : WordStyle.TABLE_HEADING,
                    column.heading());
        }
    }

    /** @param keptWithNext whether the next row must start on the same page */
    private void add(Block.Row content, boolean keptWithNext) {
        CTRow row = grid.addRow();
        int lines = 0;
        for (int i = 0; i < columns.size(); i++) {
            String text = i < content.cells().size() ? content.cells().get(i) : "";
            WordGrid.write(grid.addCell(row), styleOf(i), text);
            lines = Math.max(lines, estimateLines(text, grid.width(i)));
        }
        boolean keptTogether = lines <= MOST_LINES_KEPT_TOGETHER;
        if (keptTogether) {
            row.getTrPr().addNewCantSplit();
        }

        boolean hasDetails = !content.details().isEmpty();
        if (hasDetails) {
            row.getTcList()
                    .forEach(it -> it.getTcPr().addNewTcBorders().addNewBottom().setVal(STBorder.NIL));
        }
        if (keptWithNext || (hasDetails && keptTogether)) {
            WordGrid.keepWithNext(row);
        }
        if (hasDetails) {
            addDetails(content.details(), keptWithNext);
        }
    }

    private WordStyle styleOf(int column) {
        if (columns.get(column).numeric()) {
            return WordStyle.TABLE_NUMBER;
        }
        return column == 0 && columns.size() > 1 ? WordStyle.TABLE_ROW_HEADING : WordStyle.TABLE_TEXT;
    }

    private void addDetails(List<Block.Detail> details, boolean keptWithNext) {
        CTRow row = grid.addRow();
        CTTc cell = grid.addCellAcrossAllColumns(row);
        cell.getTcPr().addNewTcBorders().addNewTop().setVal(STBorder.NIL);
        int lines = 0;
        for (Block.Detail detail : details) {
            addDetail(cell, detail);
            lines += estimateLines(detail.label() + detail.text(), WordPage.TEXT_WIDTH);
        }
        if (lines <= MOST_LINES_KEPT_TOGETHER) {
            row.getTrPr().addNewCantSplit();
        }
        if (keptWithNext) {
            WordGrid.keepWithNext(row);
        }
    }

    private static void addDetail(CTTc cell, Block.Detail detail) {
        CTP first = WordText.styled(cell.addNewP(), WordStyle.TABLE_DETAIL);
        String label = WordText.oneLine(detail.label());
        if (!label.isEmpty()) {
            boolean punctuated = ":?.".indexOf(label.charAt(label.length() - 1)) >= 0;
            WordText.write(WordText.styled(first.addNewR(), WordStyle.STRONG), label + (punctuated ? " " : ": "));
        }
        List<String> lines = WordText.lines(detail.text());
        for (int i = 0; i < lines.size(); i++) {
            CTP paragraph = i == 0 ? first : WordText.styled(cell.addNewP(), WordStyle.TABLE_DETAIL);
            WordText.write(paragraph.addNewR(), lines.get(i));
        }
    }

    private static int estimateLines(String text, double width) {
        double charactersPerLine = Math.max(1, (width - CELL_MARGINS) / CHARACTER_WIDTH);
        return WordText.lines(text).stream()
                .mapToInt(line -> (int) Math.ceil(line.length() / charactersPerLine))
                .sum();
    }
}
