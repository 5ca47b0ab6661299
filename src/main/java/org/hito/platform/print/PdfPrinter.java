package org.hito.platform.print;

import com.openhtmltopdf.extend.FSSupplier;
import com.openhtmltopdf.extend.FSTextBreaker;
import com.openhtmltopdf.outputdevice.helper.BaseRendererBuilder.FSFontUseCase;
import com.openhtmltopdf.outputdevice.helper.BaseRendererBuilder.FontStyle;
import com.openhtmltopdf.outputdevice.helper.ExternalResourceControlPriority;
import com.openhtmltopdf.pdfboxout.PdfBoxRenderer;
import com.openhtmltopdf.pdfboxout.PdfRendererBuilder;
import com.openhtmltopdf.util.XRLog;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.text.BreakIterator;
import java.util.Calendar;
import java.util.Date;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Objects;
import java.util.TimeZone;
import java.util.function.IntConsumer;
import java.util.function.UnaryOperator;
import java.util.logging.Level;
import org.apache.commons.codec.digest.DigestUtils;
import org.apache.pdfbox.cos.COSArray;
import org.apache.pdfbox.cos.COSName;
import org.apache.pdfbox.cos.COSString;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.PDPage;
import org.apache.pdfbox.pdmodel.common.PDRectangle;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.thymeleaf.ITemplateEngine;
import org.thymeleaf.context.Context;

/**
 * Renders templates as tagged PDFs (PDF/UA-1, for screen readers) with embedded fonts: Figtree, Noto Sans for characters
 * that Figtree lacks, and fallback fonts. A character that none of them has is printed as U+FFFD.
 * The same input gives the same bytes. External resources are never fetched.
 */
@Component
public class PdfPrinter {

    /** Has no version, so that the same input still gives the same bytes after an upgrade. */
    private static final String PRODUCER = "Hito";

    /** A template with this element enables {@link PdfLastPage}. */
    private static final String BALANCED = "<style id=\"compact\">";

    private final ITemplateEngine templates;

    /** By the hash of their input. A proof contains many documents, which rarely change. */
    private final SharedRenderings<String> printed = new SharedRenderings<>();

    public PdfPrinter(ITemplateEngine templates) {
        this.templates = templates;
        XRLog.listRegisteredLoggers().forEach(logger -> XRLog.setLevel(logger, Level.WARNING));
    }

    public byte[] print(PdfSheet sheet) {
        return print(sheet, page -> {});
    }

    /** @param begun receives the zero-based number of each page when its rendering starts */
    public byte[] print(PdfSheet sheet, IntConsumer begun) {
        String page = templates.process(sheet.template(), new Context(sheet.language(), sheet.values()));
        String all = DigestUtils.sha256Hex(sheet.id() + " " + sheet.at() + " " + sheet.archival() + " " + page);
        return printed.get(all, () -> print(sheet, page, begun));
    }

    private static byte[] print(PdfSheet sheet, String page, IntConsumer begun) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        String xml = PdfCharacters.printable(page);
        try (PdfBoxRenderer renderer =
                xml.contains(BALANCED) ? PdfLastPage.balance(xml, it -> fitted(it, begun)) : fitted(xml, begun)) {
            PDDocument printed = renderer.createPDFKeepOpen();
            printed.getDocumentInformation().setCreationDate(calendar(sheet));
            printed.getDocumentInformation().setModificationDate(calendar(sheet));
            printed.getDocument().getTrailer().setItem(COSName.ID, identifier(sheet));
            if (sheet.archival()) {
                ArchivalPdf.complete(printed, sheet.at());
            }
            printed.save(bytes);
        }
        return bytes.toByteArray();
    }

    private static PdfBoxRenderer fitted(String page, IntConsumer begun) {
        String current = page;
        PdfBoxRenderer renderer = renderer(current, begun);
        for (UnaryOperator<String> remedy : PdfOverflow.REMEDIES) {
            if (!PdfOverflow.in(renderer.getRootBox())) {
                break;
            }
            renderer.close();
            current = remedy.apply(current);
            renderer = renderer(current, begun);
        }
        String kept = PdfTableStarts.keptTogether(current, renderer.getRootBox());
        if (!kept.equals(current)) {
            renderer.close();
            renderer = renderer(kept, begun);
        }
        return renderer;
    }

    private static PdfBoxRenderer renderer(String page, IntConsumer begun) {
        PdfRendererBuilder builder = new PdfRendererBuilder();
        builder.useFastMode();
        builder.usePdfUaAccessibility(true);
        builder.withProducer(PRODUCER);
        builder.useUnicodeLineBreaker(new WordLineBreaker());
        builder.useReplacementText(PdfCharacters.REPLACEMENT);
        for (ExternalResourceControlPriority when : ExternalResourceControlPriority.values()) {
            builder.useExternalResourceAccessControl((address, type) -> isPicture(address), when);
        }
        font(builder, "Figtree", 400, FontStyle.NORMAL, "Figtree-Regular");
        font(builder, "Figtree", 600, FontStyle.NORMAL, "Figtree-SemiBold");
        font(builder, "Figtree", 400, FontStyle.ITALIC, "Figtree-Italic");
        font(builder, "Noto Sans", 400, FontStyle.NORMAL, "NotoSans-Regular");
        fallbackFont(builder, "Word Symbols", "WordSymbols");
        fallbackFont(builder, "Noto Emoji", "NotoEmoji-Regular");
        fallbackFont(builder, "Droid Sans Fallback", "DroidSansFallback");
        builder.usePageSupplier((document, width, height, number, part) -> {
            begun.accept(number);
            PDPage sheet = new PDPage(new PDRectangle(width, height));
            document.addPage(sheet);
            return sheet;
        });
        builder.withHtmlContent(withNumericEscapes(page), null);
        PdfBoxRenderer renderer = builder.buildPdfRenderer();
        renderer.layout();
        return renderer;
    }

    /** The JDK's parser refuses a document with more than 100,000 named escapes, but not with numeric ones. */
    private static String withNumericEscapes(String page) {
        return page.replace("&amp;", "&#38;")
                .replace("&quot;", "&#34;")
                .replace("&lt;", "&#60;")
                .replace("&gt;", "&#62;");
    }

    /** An image embedded in the template is not an external resource. */
    private static boolean isPicture(@Nullable String address) {
        return address != null && address.startsWith("data:image/png;base64,");
    }

    /** Breaks lines only between words. The default rules of the library and of Java would split a time at its colon. */
    private static final class WordLineBreaker implements FSTextBreaker {

        private String text = "";
        private int at;

        @Override
        public int next() {
            if (at >= text.length()) {
                return BreakIterator.DONE;
            }
            do {
                at++;
            } while (at < text.length() && !(text.charAt(at - 1) == ' ' && text.charAt(at) != ' '));
            return at;
        }

        @Override
        public void setText(String newText) {
            text = newText;
            at = 0;
        }
    }

    private static void font(PdfRendererBuilder builder, String family, int weight, FontStyle style, String file) {
        builder.useFont(fontFile(file), family, weight, style, true);
    }

    /** Adds a fallback font, which is loaded only for characters that no other font has. */
    private static void fallbackFont(PdfRendererBuilder builder, String family, String file) {
        builder.useFont(fontFile(file), family, 400, FontStyle.NORMAL, true, EnumSet.of(FSFontUseCase.FALLBACK_FINAL));
    }

    private static FSSupplier<InputStream> fontFile(String file) {
        String path = "/pdf/" + file + ".ttf";
        return () -> Objects.requireNonNull(PdfPrinter.class.getResourceAsStream(path), path);
    }

    private static Calendar calendar(PdfSheet sheet) {
        Calendar at = Calendar.getInstance(TimeZone.getTimeZone("UTC"), Locale.ROOT);
        at.setTime(Date.from(sheet.at()));
        return at;
    }

    /** The PDF's file identifier, which the library would otherwise derive from the clock. */
    private static COSArray identifier(PdfSheet sheet) {
        COSString id = new COSString(ByteBuffer.allocate(Long.BYTES * 2)
                .putLong(sheet.id().getMostSignificantBits())
                .putLong(sheet.id().getLeastSignificantBits())
                .array());
        COSArray both = new COSArray();
        both.add(id);
        both.add(id);
        return both;
    }
}
