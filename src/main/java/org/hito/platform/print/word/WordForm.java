package org.hito.platform.print.word;

import java.util.List;
import org.hito.platform.print.Block;
import org.openxmlformats.schemas.wordprocessingml.x2006.main.CTBody;
import org.openxmlformats.schemas.wordprocessingml.x2006.main.CTRow;
import org.openxmlformats.schemas.wordprocessingml.x2006.main.CTTc;

/** Writes the tables that a reader fills in. Cells to write in are white, and all others are tinted. */
final class WordForm {

    private static final String TINT = "F3F2ED";
    private static final List<Integer> QUESTION_WIDTHS = List.of(5, 38, 57);
    private static final int LINE_HEIGHT = 16;

    /** Word cuts off a row that may not split and is taller than a page. */
    private static final int LONGEST_KEPT_TOGETHER = 500;

    /** A table with more columns gets smaller text. */
    private static final int ROOMY_COLUMNS = 10;

    private WordForm() {}

    static void write(CTBody body, Block.Questions questions) {
        WordGrid grid = new WordGrid(body, WordStyle.FORM_TABLE, QUESTION_WIDTHS, false, WordPage.LANDSCAPE_TEXT_WIDTH);
        for (Block.Question question : questions.items()) {
            CTRow row = addRow(grid, List.of(question.answer()), question.lines());
            WordGrid.write(tinted(grid, row), WordStyle.FORM_CODE, question.code());
            CTTc asked = tinted(grid, row);
            WordGrid.write(asked, WordStyle.TABLE_ROW_HEADING, question.label());
            WordText.addParagraphs(asked::addNewP, WordStyle.TABLE_DETAIL, question.hint());
            writeAnswer(
                    question.code().isEmpty() ? tinted(grid, row) : grid.addCell(row),
                    WordStyle.TABLE_TEXT,
                    question.answer());
        }
    }

    static void write(CTBody body, Block.AnswerList list, String colour) {
        List<Integer> widths = list.columns().stream().map(Block.Column::width).toList();
        boolean narrow = widths.size() > ROOMY_COLUMNS;
        WordGrid grid = new WordGrid(body, WordStyle.FORM_TABLE, widths, true, WordPage.LANDSCAPE_TEXT_WIDTH);
        CTRow header = addRow(grid, List.of(), 1);
        header.getTrPr().addNewTblHeader();
        for (Block.Column column : list.columns()) {
            CTTc cell = grid.addCell(header);
            WordGrid.fill(cell, colour);
            WordGrid.write(cell, narrow ? WordStyle.FORM_SMALL_HEADING : WordStyle.TABLE_HEADING, column.heading());
        }
        for (List<String> cells : list.rows()) {
            CTRow row = addRow(grid, cells, 1);
            WordGrid.write(tinted(grid, row), WordStyle.FORM_CODE, cells.getFirst());
            cells.stream()
                    .skip(1)
                    .forEach(it -> writeAnswer(
                            grid.addCell(row), narrow ? WordStyle.FORM_SMALL_TEXT : WordStyle.TABLE_TEXT, it));
        }
    }

    private static CTRow addRow(WordGrid grid, List<String> texts, int lines) {
        CTRow row = grid.addRow();
        if (texts.stream().mapToInt(String::length).sum() <= LONGEST_KEPT_TOGETHER) {
            row.getTrPr().addNewCantSplit();
        }
        WordGrid.setMinimumHeight(row, lines * LINE_HEIGHT);
        return row;
    }

    private static CTTc tinted(WordGrid grid, CTRow row) {
        CTTc cell = grid.addCell(row);
        WordGrid.fill(cell, TINT);
        return cell;
    }

    /** Blank lines stay, because the text is read back. */
    private static void writeAnswer(CTTc cell, WordStyle style, String text) {
        for (String line : text.split("\\R", -1)) {
            WordText.write(WordText.styled(cell.addNewP(), style).addNewR(), line);
        }
    }
}
