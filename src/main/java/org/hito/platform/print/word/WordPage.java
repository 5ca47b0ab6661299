package org.hito.platform.print.word;

import java.math.BigInteger;
import org.apache.poi.wp.usermodel.HeaderFooterType;
import org.apache.poi.xwpf.usermodel.XWPFDocument;
import org.hito.platform.print.Block;
import org.hito.platform.print.PrintDocument;
import org.openxmlformats.schemas.wordprocessingml.x2006.main.CTP;
import org.openxmlformats.schemas.wordprocessingml.x2006.main.CTPageMar;
import org.openxmlformats.schemas.wordprocessingml.x2006.main.CTPageSz;
import org.openxmlformats.schemas.wordprocessingml.x2006.main.CTSectPr;
import org.openxmlformats.schemas.wordprocessingml.x2006.main.STPageOrientation;

/** The size, margins and footer of the pages. The paper is US letter, and all lengths are in points. */
final class WordPage {

    static final int TEXT_WIDTH = 500;
    static final int LANDSCAPE_TEXT_WIDTH = 720;

    private static final int WIDTH = 612;
    private static final int HEIGHT = 792;
    private static final int MARGIN = (WIDTH - TEXT_WIDTH) / 2;
    private static final int LANDSCAPE_MARGIN = (HEIGHT - LANDSCAPE_TEXT_WIDTH) / 2;
    private static final int BOTTOM_MARGIN = 64;
    private static final int FOOTER_MARGIN = 32;

    private WordPage() {}

    /** Word measures in twentieths of a point. */
    static BigInteger twips(double points) {
        return BigInteger.valueOf(Math.round(points * 20));
    }

    /** The cover is a section of its own, which has no footer. */
    static void endCover(XWPFDocument file) {
        CTP last = WordText.styled(file.getDocument().getBody().addNewP(), WordStyle.SEPARATOR);
        setSize(last.getPPr().addNewSectPr(), false);
    }

    static void endDocument(XWPFDocument file, PrintDocument document) {
        boolean landscape = document.blocks().stream()
                .anyMatch(it -> it instanceof Block.Questions || it instanceof Block.AnswerList);
        setSize(file.getDocument().getBody().addNewSectPr(), landscape);
        CTP line = file.createFooter(HeaderFooterType.DEFAULT).createParagraph().getCTP();
        WordText.styled(line, landscape ? WordStyle.LANDSCAPE_FOOTER : WordStyle.FOOTER);
        WordText.write(line.addNewR(), WordText.oneLine(document.footer()));
        line.addNewR().addNewTab();
        WordText.beginField(line, "PAGE");
        WordText.write(line.addNewR(), "1");
        WordText.endField(line);
    }

    private static void setSize(CTSectPr section, boolean landscape) {
        CTPageSz size = section.addNewPgSz();
        size.setW(twips(landscape ? HEIGHT : WIDTH));
        size.setH(twips(landscape ? WIDTH : HEIGHT));
        if (landscape) {
            size.setOrient(STPageOrientation.LANDSCAPE);
        }
        BigInteger margin = twips(landscape ? LANDSCAPE_MARGIN : MARGIN);
        CTPageMar margins = section.addNewPgMar();
        margins.setTop(margin);
        margins.setRight(margin);
        margins.setBottom(twips(BOTTOM_MARGIN));
        margins.setLeft(margin);
        margins.setHeader(twips(FOOTER_MARGIN));
        margins.setFooter(twips(FOOTER_MARGIN));
        margins.setGutter(BigInteger.ZERO);
    }
}
