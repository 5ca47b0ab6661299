package org.hito.platform.print.word;

import java.util.List;
import org.apache.poi.xwpf.usermodel.XWPFDocument;
import org.apache.xmlbeans.XmlCursor;
import org.hito.platform.print.Block;
import org.hito.platform.print.Drawing;
import org.hito.platform.print.DrawingPng;
import org.hito.platform.print.PrintDocument;
import org.openxmlformats.schemas.wordprocessingml.x2006.main.CTBody;
import org.openxmlformats.schemas.wordprocessingml.x2006.main.CTP;
import org.openxmlformats.schemas.wordprocessingml.x2006.main.CTTbl;

/** Writes the blocks of a document. */
final class WordBody {

    private static final List<WordStyle> HEADINGS =
            List.of(WordStyle.HEADING_1, WordStyle.HEADING_2, WordStyle.HEADING_3);
    private static final int PICTURE_HEIGHT = 560;

    private final XWPFDocument file;
    private final CTBody body;
    private final PrintDocument document;
    private final WordContents contents = new WordContents();

    /** Whether a cover or a heading has started a page. From then on, the contents start one too. */
    private boolean paged;

    WordBody(XWPFDocument file, PrintDocument document) {
        this.file = file;
        this.body = file.getDocument().getBody();
        this.document = document;
        this.paged = document.cover() != null;
    }

    void write() {
        boolean first = true;
        for (Block block : document.blocks()) {
            write(block, first);
            first = false;
        }
        separateFromTable();
    }

    private void write(Block block, boolean first) {
        if (block instanceof Block.Heading heading) {
            writeHeading(heading, first);
        } else if (block instanceof Block.Paragraph paragraph) {
            WordText.addParagraphs(body::addNewP, styleOf(paragraph.style()), paragraph.text());
        } else if (block instanceof Block.Bullets bullets) {
            bullets.items().forEach(this::writeBullet);
        } else if (block instanceof Block.Figures figures) {
            separateFromTable();
            WordFigures.write(body, figures.rows());
        } else if (block instanceof Block.Table table) {
            separateFromTable();
            WordTable.write(body, table, WordStyles.colour(document));
        } else if (block instanceof Block.Questions questions) {
            separateFromTable();
            WordForm.write(body, questions);
        } else if (block instanceof Block.AnswerList list) {
            separateFromTable();
            WordForm.write(body, list, WordStyles.colour(document));
        } else if (block instanceof Block.Picture picture) {
            writePicture(picture.drawing());
        } else if (block instanceof Block.Contents list) {
            writeContents(list, first);
        } else {
            throw new IllegalArgumentException(
                    "A Word file cannot show a " + block.getClass().getSimpleName());
        }
    }

    private void writeHeading(Block.Heading heading, boolean first) {
        CTP paragraph = WordText.styled(body.addNewP(), HEADINGS.get(heading.level() - 1));
        contents.writeTarget(paragraph, heading);
        paged |= heading.newPage();
        if (heading.newPage() && !first) {
            paragraph.getPPr().addNewPageBreakBefore();
        }
        if (!heading.note().isBlank()) {
            paragraph.getPPr().addNewSpacing().setAfter(WordPage.twips(1));
            WordStyle style = heading.level() == 1 ? WordStyle.CHAPTER_NOTE : WordStyle.HEADING_NOTE;
            WordText.addParagraphs(body::addNewP, style, heading.note());
        }
    }

    private void writeContents(Block.Contents list, boolean first) {
        CTP title = contents.write(body, list.title(), document.contents());
        if (paged && !first) {
            title.getPPr().addNewPageBreakBefore();
        }
    }

    private void writeBullet(String item) {
        WordStyle style = WordStyle.LIST_BULLET;
        for (String line : WordText.lines(item)) {
            WordText.addParagraphs(body::addNewP, style, line);
            style = WordStyle.LIST_CONTINUE;
        }
    }

    private void writePicture(Drawing drawing) {
        new WordPicture(DrawingPng.of(drawing), drawing.width(), drawing.height(), drawing.description())
                .shrunkTo(WordPage.TEXT_WIDTH, PICTURE_HEIGHT)
                .addTo(file, WordText.styled(body.addNewP(), WordStyle.PICTURE));
    }

    /** Word joins two tables that have no paragraph between them, and a document cannot end with a table. */
    private void separateFromTable() {
        try (XmlCursor last = body.newCursor()) {
            if (last.toLastChild() && last.getObject() instanceof CTTbl) {
                WordText.styled(body.addNewP(), WordStyle.SEPARATOR);
            }
        }
    }

    private static WordStyle styleOf(Block.Style style) {
        return switch (style) {
            case BODY -> WordStyle.BODY_TEXT;
            case QUOTE -> WordStyle.QUOTE;
            case NOTE -> WordStyle.NOTE;
            case LABEL -> WordStyle.LABEL;
        };
    }
}
