package org.hito.briefing.pack;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.regex.Pattern;
import org.apache.pdfbox.cos.COSArray;
import org.apache.pdfbox.cos.COSBase;
import org.apache.pdfbox.cos.COSDictionary;
import org.apache.pdfbox.cos.COSName;
import org.apache.pdfbox.cos.COSStream;
import org.apache.pdfbox.cos.COSString;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.PDPage;
import org.apache.pdfbox.pdmodel.common.PDRectangle;
import org.apache.pdfbox.pdmodel.interactive.annotation.PDAnnotation;
import org.apache.pdfbox.pdmodel.interactive.annotation.PDAnnotationWidget;
import org.apache.pdfbox.pdmodel.interactive.annotation.PDAppearanceEntry;
import org.apache.pdfbox.pdmodel.interactive.annotation.PDAppearanceStream;
import org.apache.pdfbox.pdmodel.interactive.form.PDAcroForm;
import org.jspecify.annotations.Nullable;

/**
 * Finds the field values, typed texts, stamps and marks that a PDF leaves its viewer to draw. A pack copies only the
 * appearances that a file has stored, so it would lose them.
 */
final class PdfAppearances {

    private static final Set<String> WITHOUT_CONTENT = Set.of("Link", "Popup");
    private static final int MAX_FIELD_DEPTH = 50;

    /** A longer appearance is not empty, and is not decoded. */
    private static final int MAX_EMPTY_APPEARANCE = 2_000;

    /** An operator that shows a string that is not empty, or paints a nested form. */
    private static final Pattern DRAWS_TEXT =
            Pattern.compile("(?:[^(\\s]\\s*+\\)|[^<\\s]\\s*+>)[-\\d.\\s\\]]*+(?:Tj|TJ|'|\")|\\sDo\\b");

    private PdfAppearances() {}

    static boolean areIncomplete(PDDocument document) throws IOException {
        // Without null, PDFBox would generate appearances with the fonts of this machine.
        PDAcroForm form = document.getDocumentCatalog().getAcroForm(null);
        if (form != null && form.hasXFA()) {
            return true;
        }
        boolean outdated = form != null && form.getNeedAppearances();
        for (PDPage page : document.getPages()) {
            for (PDAnnotation annotation : page.getAnnotations(PdfAppearances::isVisible)) {
                if (annotation instanceof PDAnnotationWidget
                        ? losesValue(annotation, outdated)
                        : annotation.getNormalAppearanceStream() == null) {
                    return true;
                }
            }
        }
        return false;
    }

    private static boolean isVisible(PDAnnotation annotation) {
        PDRectangle area = annotation.getRectangle();
        return !annotation.isHidden()
                && area != null
                && (area.getWidth() != 0 || area.getHeight() != 0)
                && !WITHOUT_CONTENT.contains(String.valueOf(annotation.getSubtype()));
    }

    /** @param outdated whether the form asks viewers to draw its fields anew */
    private static boolean losesValue(PDAnnotation widget, boolean outdated) throws IOException {
        COSBase value = value(widget.getCOSObject());
        if (value instanceof COSName state) {
            return !state.equals(COSName.Off) && !state.getName().isEmpty() && losesTick(widget, state);
        }
        boolean filled = (value instanceof COSString text && !text.getString().isBlank())
                || (value instanceof COSArray choices && choices.size() > 0)
                || value instanceof COSStream;
        return filled && (outdated || !drawsText(widget.getNormalAppearanceStream()));
    }

    /** Of a group of radio buttons, only the chosen one has an appearance for the value. */
    private static boolean losesTick(PDAnnotation widget, COSName state) {
        PDAppearanceEntry normal =
                widget.getAppearance() == null ? null : widget.getAppearance().getNormalAppearance();
        if (normal == null) {
            return true;
        }
        return normal.isSubDictionary()
                && (normal.getSubDictionary().containsKey(state)
                        ? !state.equals(widget.getAppearanceState())
                        : state.equals(widget.getAppearanceState()));
    }

    /** A widget inherits its value from its field. */
    private static @Nullable COSBase value(COSDictionary widget) {
        COSDictionary field = widget;
        for (int depth = 0; field != null && depth < MAX_FIELD_DEPTH; depth++) {
            if (field.containsKey(COSName.V)) {
                return field.getDictionaryObject(COSName.V);
            }
            field = field.getCOSDictionary(COSName.PARENT);
        }
        return null;
    }

    /** Some programs fill in a value and leave the appearance of the empty field. */
    private static boolean drawsText(@Nullable PDAppearanceStream appearance) throws IOException {
        if (appearance == null) {
            return false;
        }
        if (appearance.getCOSObject().getLength() > MAX_EMPTY_APPEARANCE
                || appearance.getStream().getFilters().size() > 1) {
            return true;
        }
        try (InputStream content = appearance.getContents()) {
            return DRAWS_TEXT
                    .matcher(new String(content.readAllBytes(), StandardCharsets.ISO_8859_1))
                    .find();
        }
    }
}
