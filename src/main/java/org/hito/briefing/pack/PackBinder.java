package org.hito.briefing.pack;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.pdfbox.cos.COSName;
import org.apache.pdfbox.multipdf.PDFMergerUtility;
import org.apache.pdfbox.pdfwriter.compress.CompressParameters;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.PDPage;
import org.apache.pdfbox.pdmodel.PDPageContentStream;
import org.apache.pdfbox.pdmodel.PageMode;
import org.apache.pdfbox.pdmodel.common.PDRectangle;
import org.apache.pdfbox.pdmodel.font.PDFont;
import org.apache.pdfbox.pdmodel.font.PDType0Font;
import org.apache.pdfbox.pdmodel.interactive.action.PDActionURI;
import org.apache.pdfbox.pdmodel.interactive.annotation.PDAnnotation;
import org.apache.pdfbox.pdmodel.interactive.annotation.PDAnnotationLink;
import org.apache.pdfbox.pdmodel.interactive.documentnavigation.destination.PDPageFitDestination;
import org.apache.pdfbox.pdmodel.interactive.documentnavigation.outline.PDDocumentOutline;
import org.apache.pdfbox.pdmodel.interactive.documentnavigation.outline.PDOutlineItem;
import org.apache.pdfbox.pdmodel.interactive.documentnavigation.outline.PDOutlineNode;
import org.apache.pdfbox.util.Matrix;
import org.hito.briefing.brief.BriefTexts;
import org.springframework.core.io.ClassPathResource;
import org.springframework.stereotype.Component;

/** Merges the parts of a meeting pack into one PDF, and adds bookmarks, page numbers and links from the agenda to its pages. */
@Component
class PackBinder {

    private static final Pattern PAGE_LINK = Pattern.compile(".*#page=(\\d+)");
    private static final float FONT_SIZE = 8;
    private static final float BOTTOM_MARGIN = 18;

    private final BriefTexts texts;

    PackBinder(BriefTexts texts) {
        this.texts = texts;
    }

    /** @param chapters the first part of each is a top-level bookmark, and the others are nested under it */
    void bind(PdfPart cover, List<List<PdfPart>> chapters, Path target) throws IOException {
        try (PDDocument pack = PackFiles.open(cover.file());
                OutputStream out = new BufferedOutputStream(Files.newOutputStream(target))) {
            PDDocumentOutline outline = new PDDocumentOutline();
            bookmark(outline, cover.title(), pack.getPage(0));
            for (List<PdfPart> chapter : chapters) {
                PDOutlineItem parent = append(pack, chapter.get(0), outline);
                for (PdfPart part : chapter.subList(1, chapter.size())) {
                    append(pack, part, parent);
                }
            }
            pack.getDocumentCatalog().setDocumentOutline(outline);
            pack.getDocumentCatalog().setPageMode(PageMode.USE_OUTLINES);
            // The cover's metadata claim PDF/UA conformance, which uploaded pages need not meet.
            pack.getDocumentCatalog().setMetadata(null);
            for (int page = 0; page < cover.pages(); page++) {
                resolvePageLinks(pack, pack.getPage(page));
            }
            numberPages(pack);
            pack.save(out, CompressParameters.NO_COMPRESSION);
        }
    }

    private static PDOutlineItem append(PDDocument pack, PdfPart part, PDOutlineNode parent) throws IOException {
        int first = pack.getNumberOfPages();
        try (PDDocument source = PackFiles.open(part.file())) {
            source.getDocumentCatalog().setDocumentOutline(null);
            new PDFMergerUtility().appendDocument(pack, source);
        }
        return bookmark(parent, part.title(), pack.getPage(first));
    }

    private static PDOutlineItem bookmark(PDOutlineNode parent, String title, PDPage page) {
        PDOutlineItem item = new PDOutlineItem();
        item.setTitle(title);
        item.setDestination(page);
        parent.addLast(item);
        return item;
    }

    private static void resolvePageLinks(PDDocument pack, PDPage page) throws IOException {
        for (PDAnnotation annotation : page.getAnnotations()) {
            if (annotation instanceof PDAnnotationLink link && link.getAction() instanceof PDActionURI action) {
                Matcher number = PAGE_LINK.matcher(action.getURI());
                if (number.matches()) {
                    PDPageFitDestination destination = new PDPageFitDestination();
                    destination.setPage(pack.getPage(Integer.parseInt(number.group(1)) - 1));
                    link.setAction(null);
                    link.setDestination(destination);
                }
            }
        }
    }

    private void numberPages(PDDocument pack) throws IOException {
        try (InputStream file = new ClassPathResource("pdf/Figtree-SemiBold.ttf").getInputStream()) {
            PDFont font = PDType0Font.load(pack, file);
            int number = 0;
            for (PDPage page : pack.getPages()) {
                stamp(pack, page, font, texts.get("pack.page-of", ++number, pack.getNumberOfPages()));
            }
        }
    }

    private static void stamp(PDDocument pack, PDPage page, PDFont font, String text) throws IOException {
        PDRectangle box = page.getCropBox();
        float shownHeight = page.getRotation() % 180 == 0 ? box.getHeight() : box.getWidth();
        // Starts at the centre, so that the text is at the bottom of a rotated page too.
        Matrix position = Matrix.getRotateInstance(
                Math.toRadians(page.getRotation()),
                box.getLowerLeftX() + box.getWidth() / 2,
                box.getLowerLeftY() + box.getHeight() / 2);
        position.translate(-font.getStringWidth(text) / 1000 * FONT_SIZE / 2, BOTTOM_MARGIN - shownHeight / 2);
        try (PDPageContentStream content =
                new PDPageContentStream(pack, page, PDPageContentStream.AppendMode.APPEND, true, true)) {
            content.beginMarkedContent(COSName.ARTIFACT);
            content.beginText();
            content.setFont(font, FONT_SIZE);
            content.setTextMatrix(position);
            content.showText(text);
            content.endText();
            content.endMarkedContent();
        }
    }
}
