package org.hito.platform.print.word;

import java.util.Base64;
import java.util.List;
import java.util.function.Supplier;
import org.apache.poi.xwpf.usermodel.XWPFDocument;
import org.hito.platform.print.PrintDocument;
import org.openxmlformats.schemas.wordprocessingml.x2006.main.CTBody;
import org.openxmlformats.schemas.wordprocessingml.x2006.main.CTP;
import org.openxmlformats.schemas.wordprocessingml.x2006.main.CTRow;
import org.openxmlformats.schemas.wordprocessingml.x2006.main.CTTc;
import org.openxmlformats.schemas.wordprocessingml.x2006.main.CTTcMar;
import org.openxmlformats.schemas.wordprocessingml.x2006.main.STVerticalJc;

/** Writes the cover, or the title above the text if the document has no cover. All lengths are in points. */
final class WordTitle {

    // Together the three parts leave room on the page for a title that needs more than its part.
    private static final int OWNER_HEIGHT = 120;
    private static final int TITLE_HEIGHT = 350;
    private static final int FACTS_HEIGHT = 152;

    private static final int TITLE_PADDING = 36;
    private static final int LOGO_WIDTH = 200;
    private static final int LOGO_HEIGHT = 60;

    private final XWPFDocument file;
    private final PrintDocument document;

    WordTitle(XWPFDocument file, PrintDocument document) {
        this.file = file;
        this.document = document;
    }

    void write() {
        CTBody body = file.getDocument().getBody();
        PrintDocument.Cover cover = document.cover();
        if (cover == null) {
            writeTitle(body::addNewP);
            return;
        }
        WordGrid grid = new WordGrid(body, WordStyle.COVER_TABLE, List.of(1), false);
        writeOwner(addPart(grid, OWNER_HEIGHT, STVerticalJc.TOP), cover);
        writeColouredBlock(addPart(grid, TITLE_HEIGHT, STVerticalJc.BOTTOM), cover);
        WordGrid.write(
                addPart(grid, FACTS_HEIGHT, STVerticalJc.BOTTOM),
                WordStyle.COVER_FACT,
                String.join("\n", cover.facts()));
        WordPage.endCover(file);
    }

    private static CTTc addPart(WordGrid grid, int height, STVerticalJc.Enum alignment) {
        CTRow row = grid.addRow();
        WordGrid.setMinimumHeight(row, height);
        CTTc cell = grid.addCell(row);
        cell.getTcPr().addNewVAlign().setVal(alignment);
        return cell;
    }

    private void writeOwner(CTTc cell, PrintDocument.Cover cover) {
        if (!cover.logo().isEmpty()) {
            WordPicture.of(Base64.getDecoder().decode(cover.logo()), cover.owner())
                    .shrunkTo(LOGO_WIDTH, LOGO_HEIGHT)
                    .addTo(file, WordText.styled(cell.addNewP(), WordStyle.COVER_OWNER));
        }
        WordGrid.write(cell, WordStyle.COVER_OWNER, cover.owner());
    }

    private void writeColouredBlock(CTTc cell, PrintDocument.Cover cover) {
        WordGrid.fill(cell, WordStyles.colour(document));
        CTTcMar padding = cell.getTcPr().addNewTcMar();
        WordGrid.setLength(padding.addNewLeft(), TITLE_PADDING);
        WordGrid.setLength(padding.addNewBottom(), TITLE_PADDING);
        WordGrid.setLength(padding.addNewRight(), TITLE_PADDING);
        WordGrid.write(cell, WordStyle.COVER_KIND, cover.kind());
        writeTitle(cell::addNewP);
    }

    private void writeTitle(Supplier<CTP> newParagraph) {
        WordText.addParagraphs(newParagraph, WordStyle.TITLE, document.title());
        WordText.addParagraphs(newParagraph, WordStyle.SUBTITLE, document.subtitle());
    }
}
