package org.hito.platform.print.word;

import java.util.Collections;
import java.util.List;
import org.hito.platform.print.Block;
import org.openxmlformats.schemas.wordprocessingml.x2006.main.CTBody;
import org.openxmlformats.schemas.wordprocessingml.x2006.main.CTP;
import org.openxmlformats.schemas.wordprocessingml.x2006.main.CTRow;
import org.openxmlformats.schemas.wordprocessingml.x2006.main.CTTc;

/** Writes large figures as tiles, three in a row. */
final class WordFigures {

    private static final int PER_ROW = 3;
    private static final String TILE_COLOUR = "F3F2ED";

    private WordFigures() {}

    static void write(CTBody body, List<Block.Figure> figures) {
        if (figures.isEmpty()) {
            return;
        }
        WordGrid grid = new WordGrid(body, WordStyle.FIGURE_TABLE, Collections.nCopies(PER_ROW, 1), false);
        for (int first = 0; first < figures.size(); first += PER_ROW) {
            CTRow row = grid.addRow();
            row.getTrPr().addNewCantSplit();
            for (int i = first; i < first + PER_ROW; i++) {
                CTTc cell = grid.addCell(row);
                if (i < figures.size()) {
                    writeTile(cell, figures.get(i));
                } else {
                    WordGrid.write(cell, WordStyle.FIGURE_LABEL, "");
                }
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
