package org.hito.platform.print.word;

import java.util.Collections;
import java.util.List;
import org.hito.platform.print.Block;
import org.openxmlformats.schemas.wordprocessingml.x2006.main.CTBody;
import org.openxmlformats.schemas.wordprocessingml.x2006.main.CTP;
import org.openxmlformats.schemas.wordprocessingml.x2006.main.CTRow;
import org.openxmlformats.schemas.wordprocessingml.x2006.main.CTTc;

/** Writes large figures as tiles. */
final class WordFigures {

    private static final String TILE_COLOUR = "F3F2ED";

    private WordFigures() {}

    static void write(CTBody body, List<List<Block.Figure>> rows) {
        if (rows.isEmpty()) {
            return;
        }
        int columns = rows.get(0).size();
        WordGrid grid = new WordGrid(body, WordStyle.FIGURE_TABLE, Collections.nCopies(columns, 1), false);
        for (List<Block.Figure> figures : rows) {
            CTRow row = grid.addRow();
            row.getTrPr().addNewCantSplit();
            figures.forEach(it -> writeTile(grid.addCell(row), it));
            for (int i = figures.size(); i < columns; i++) {
                WordGrid.write(grid.addCell(row), WordStyle.FIGURE_LABEL, "");
            }
        }
    }

    private static void writeTile(CTTc cell, Block.Figure figure) {
        WordGrid.fill(cell, TILE_COLOUR);
        CTP value = WordText.styled(cell.addNewP(), WordStyle.FIGURE_VALUE);
        WordText.write(value.addNewR(), WordText.oneLine(figure.value()));
        if (!figure.unit().isBlank()) {
            WordText.write(
                    WordText.styled(value.addNewR(), WordStyle.FIGURE_UNIT), " " + WordText.oneLine(figure.unit()));
        }
        WordGrid.write(cell, WordStyle.FIGURE_LABEL, figure.label());
    }
}
