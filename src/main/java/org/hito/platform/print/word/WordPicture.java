package org.hito.platform.print.word;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.apache.poi.common.usermodel.PictureType;
import org.apache.poi.openxml4j.exceptions.InvalidFormatException;
import org.apache.poi.util.Units;
import org.apache.poi.xwpf.usermodel.XWPFDocument;
import org.apache.poi.xwpf.usermodel.XWPFParagraph;
import org.apache.poi.xwpf.usermodel.XWPFRun;
import org.openxmlformats.schemas.drawingml.x2006.main.CTNonVisualDrawingProps;
import org.openxmlformats.schemas.wordprocessingml.x2006.main.CTP;

/**
 * A PNG image in the line of text.
 *
 * @param width in points
 * @param height in points
 * @param description the text alternative
 */
@SuppressWarnings("ArrayRecordComponent")
record WordPicture(byte[] png, double width, double height, String description) {

    /** Where the header of a PNG file has its width, which its height follows. */
    private static final int PNG_SIZE_OFFSET = 16;

    /** One point for each pixel. */
    static WordPicture of(byte[] png, String description) {
        ByteBuffer size = ByteBuffer.wrap(png).position(PNG_SIZE_OFFSET);
        return new WordPicture(png, size.getInt(), size.getInt(), description);
    }

    WordPicture shrunkTo(double maximumWidth, double maximumHeight) {
        double scale = Math.min(1, Math.min(maximumWidth / width, maximumHeight / height));
        return new WordPicture(png, width * scale, height * scale, description);
    }

    void addTo(XWPFDocument file, CTP paragraph) {
        XWPFRun run = new XWPFParagraph(paragraph, file).createRun();
        try {
            run.addPicture(new ByteArrayInputStream(png), PictureType.PNG, "", Units.toEMU(width), Units.toEMU(height));
        } catch (IOException | InvalidFormatException e) {
            throw new IllegalStateException("A picture could not be added to the Word file", e);
        }
        CTNonVisualDrawingProps properties =
                run.getCTR().getDrawingArray(0).getInlineArray(0).getDocPr();
        properties.setDescr(WordText.oneLine(description));
    }
}
