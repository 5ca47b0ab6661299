package org.hito.briefing.pack;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.apache.pdfbox.cos.COSArray;
import org.apache.pdfbox.cos.COSBase;
import org.apache.pdfbox.cos.COSDictionary;
import org.apache.pdfbox.cos.COSName;
import org.apache.pdfbox.cos.COSObject;
import org.apache.pdfbox.cos.COSStream;
import org.apache.pdfbox.cos.COSString;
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
    private static final Pattern ACTIONS = Pattern.compile("JavaScript|Launch|URI|GoTo.*|Named|SubmitForm|ResetForm"
            + "|ImportData|Rendition|RichMediaExecute|Movie|Sound|Hide|Thread|SetOCGState|Trans");
    private static final long BYTES_PER_VALUE = 64;

    private PdfSanitiser() {}

    /** Returns the estimated bytes of heap that the objects of the copy take. */
    static long copy(PDDocument source, Path target) throws IOException {
        PDAcroForm form = source.getDocumentCatalog().getAcroForm(null);
        PDResources formFonts = form == null ? null : form.getDefaultResources();
        // The catalog also caches its form.
        source.getDocumentCatalog().setAcroForm(null);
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
            Set<COSBase> values = values(copy.getDocumentCatalog().getCOSObject());
            // The resources of a page can refer to any object. An image, for example, may have an attachment.
            values.stream()
                    .filter(it -> it instanceof COSDictionary dictionary && isActionOrFile(dictionary))
                    .toList()
                    .forEach(it -> ((COSDictionary) it).clear());
            copy.save(out);
            return values.stream().mapToLong(PdfSanitiser::memory).sum();
        }
    }

    /** Every value and key that can be reached from the catalog. */
    private static Set<COSBase> values(COSDictionary catalog) {
        Set<COSBase> seen = Collections.newSetFromMap(new IdentityHashMap<>());
        Deque<Iterable<? extends COSBase>> pending = new ArrayDeque<>();
        pending.add(List.of(catalog));
        while (!pending.isEmpty()) {
            for (COSBase entry : pending.remove()) {
                COSBase value = entry instanceof COSObject reference ? reference.getObject() : entry;
                if (value == null || !seen.add(value)) {
                    continue;
                }
                if (value instanceof COSArray array) {
                    pending.add(array);
                } else if (value instanceof COSDictionary dictionary) {
                    pending.add(dictionary.keySet());
                    pending.add(dictionary.getValues());
                }
            }
        }
        return seen;
    }

    private static long memory(COSBase value) {
        return BYTES_PER_VALUE
                + switch (value) {
                    case COSString text -> text.getBytes().length;
                    case COSName name -> name.getName().length();
                    case COSArray array -> 8L * array.size();
                    case COSDictionary dictionary -> BYTES_PER_VALUE * dictionary.size();
                    default -> 0;
                };
    }

    /** Judges by the values, because a font or an image may have any name. */
    private static boolean isActionOrFile(COSDictionary dictionary) {
        COSDictionary files = dictionary.getCOSDictionary(COSName.EF);
        return ACTIONS.matcher(dictionary.getNameAsString(COSName.S, "")).matches()
                || (files != null
                        && !(files instanceof COSStream)
                        && !files.containsKey(COSName.SUBTYPE)
                        && files.keySet().stream().anyMatch(it -> files.getCOSStream(it) != null));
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
