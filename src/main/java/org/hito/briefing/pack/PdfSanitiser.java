package org.hito.briefing.pack;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.apache.pdfbox.cos.COSName;
import org.apache.pdfbox.io.IOUtils;
import org.apache.pdfbox.multipdf.PDFMergerUtility;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.PDPage;
import org.apache.pdfbox.pdmodel.PDResources;
import org.apache.pdfbox.pdmodel.interactive.annotation.PDAnnotation;
import org.apache.pdfbox.pdmodel.interactive.annotation.PDAppearanceStream;
import org.apache.pdfbox.pdmodel.interactive.form.PDAcroForm;

/** Copies the visible pages of an uploaded PDF without its scripts, actions and embedded files. */
final class PdfSanitiser {

    private static final Set<COSName> CATALOG_KEYS = Set.of(COSName.TYPE, COSName.PAGES, COSName.OCPROPERTIES);
    private static final Set<COSName> PAGE_KEYS = Set.of(
            COSName.TYPE,
            COSName.PARENT,
            COSName.CONTENTS,
            COSName.RESOURCES,
            COSName.MEDIA_BOX,
            COSName.CROP_BOX,
            COSName.ROTATE,
            COSName.GROUP,
            COSName.USER_UNIT);
    private static final Set<COSName> ANNOTATION_KEYS = Set.of(
            COSName.TYPE, COSName.RECT, COSName.AP, COSName.AS, COSName.F, COSName.CONTENTS, COSName.CA, COSName.BM);

    private PdfSanitiser() {}

    static void copy(PDDocument source, Path target) throws IOException {
        PDAcroForm form = source.getDocumentCatalog().getAcroForm(null);
        PDResources formFonts = form == null ? null : form.getDefaultResources();
        source.getDocumentCatalog().getCOSObject().keySet().retainAll(CATALOG_KEYS);
        source.getDocumentInformation().getCOSObject().clear();
        for (PDPage page : source.getPages()) {
            // Filled fields and signatures stay visible as stamps.
            List<PDAnnotation> visible = List.copyOf(page.getAnnotations(it -> it.getAppearance() != null));
            for (PDAnnotation annotation : visible) {
                PDAppearanceStream appearance = annotation.getNormalAppearanceStream();
                if (formFonts != null && appearance != null) {
                    addMissingFonts(appearance, formFonts);
                }
                annotation.getCOSObject().keySet().retainAll(ANNOTATION_KEYS);
                annotation.getCOSObject().setName(COSName.SUBTYPE, "Stamp");
            }
            page.getCOSObject().keySet().retainAll(PAGE_KEYS);
            page.setAnnotations(visible);
        }
        try (PDDocument copy = new PDDocument(IOUtils.createTempFileOnlyStreamCache());
                OutputStream out = new BufferedOutputStream(Files.newOutputStream(target))) {
            new PDFMergerUtility().appendDocument(copy, source);
            if (copy.getNumberOfPages() == 0 || copy.getNumberOfPages() != source.getNumberOfPages()) {
                throw new IOException("The page tree is empty or inconsistent");
            }
            copy.save(out);
        }
    }

    /** The appearance of a field may rely on the fonts of its form, which is not copied. */
    private static void addMissingFonts(PDAppearanceStream appearance, PDResources formFonts) {
        PDResources own = appearance.getResources();
        if (own == null) {
            appearance.setResources(formFonts);
        } else if (!own.getCOSObject().containsKey(COSName.FONT)) {
            own.getCOSObject().setItem(COSName.FONT, formFonts.getCOSObject().getItem(COSName.FONT));
        }
    }
}
