package org.hito.platform.print.word;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.apache.xmlbeans.impl.xb.xmlschema.SpaceAttribute;
import org.hito.platform.print.WordSymbols;
import org.openxmlformats.schemas.wordprocessingml.x2006.main.CTP;
import org.openxmlformats.schemas.wordprocessingml.x2006.main.CTR;
import org.openxmlformats.schemas.wordprocessingml.x2006.main.CTText;
import org.openxmlformats.schemas.wordprocessingml.x2006.main.STFldCharType;

/** Writes plain text, so that no character breaks the file or disappears without a trace. */
final class WordText {

    private static final String REPLACEMENT = "\uFFFD";

    /** What XML forbids, and private-use characters, which mean nothing without their font. */
    private static final Pattern UNWRITABLE =
            Pattern.compile("\\p{Co}|[^\\t\\x20-\\x{D7FF}\\x{E000}-\\x{FFFD}\\x{10000}-\\x{10FFFF}]");

    private static final Pattern LINE_BREAK = Pattern.compile("\\R");

    private WordText() {}

    /** The lines that are not blank. Styles set the distance between paragraphs. */
    static List<String> lines(String text) {
        return LINE_BREAK.splitAsStream(text).filter(line -> !line.isBlank()).toList();
    }

    /** For a place that holds a single paragraph, such as a heading or a property. */
    static String oneLine(String text) {
        return writable(String.join(" ", lines(text))).replace('\t', ' ');
    }

    /** Adds a paragraph for each line of the text, and none for a blank text. */
    static List<CTP> addParagraphs(Supplier<CTP> newParagraph, WordStyle style, String text) {
        List<CTP> paragraphs = new ArrayList<>();
        for (String line : lines(text)) {
            CTP paragraph = styled(newParagraph.get(), style);
            write(paragraph.addNewR(), line);
            paragraphs.add(paragraph);
        }
        return paragraphs;
    }

    static CTP styled(CTP paragraph, WordStyle style) {
        paragraph.addNewPPr().addNewPStyle().setVal(style.id());
        return paragraph;
    }

    static CTR styled(CTR run, WordStyle style) {
        run.addNewRPr().addNewRStyle().setVal(style.id());
        return run;
    }

    static void write(CTR run, String line) {
        String[] parts = writable(line).split("\t", -1);
        for (int i = 0; i < parts.length; i++) {
            if (i > 0) {
                run.addNewTab();
            }
            setKeepingSpaces(run.addNewT(), parts[i]);
        }
    }

    /** Starts a field. The runs up to {@link #endField} are what it shows until Word calculates it again. */
    static void beginField(CTP paragraph, String instruction) {
        paragraph.addNewR().addNewFldChar().setFldCharType(STFldCharType.BEGIN);
        setKeepingSpaces(paragraph.addNewR().addNewInstrText(), " " + instruction + " ");
        paragraph.addNewR().addNewFldChar().setFldCharType(STFldCharType.SEPARATE);
    }

    static void endField(CTP paragraph) {
        paragraph.addNewR().addNewFldChar().setFldCharType(STFldCharType.END);
    }

    private static void setKeepingSpaces(CTText element, String text) {
        element.setStringValue(text);
        element.setSpace(SpaceAttribute.Space.PRESERVE);
    }

    private static String writable(String line) {
        return UNWRITABLE.matcher(WordSymbols.toStandard(line)).replaceAll(REPLACEMENT);
    }
}
