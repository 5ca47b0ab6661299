package org.hito.testing;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.DeflaterOutputStream;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.PDPage;
import org.apache.pdfbox.pdmodel.PDPageContentStream;
import org.apache.pdfbox.pdmodel.font.PDType1Font;
import org.apache.pdfbox.pdmodel.font.Standard14Fonts;
import org.springframework.core.io.ClassPathResource;

/** Writes small PDFs from the text of their objects. */
public final class Pdfs {

    private Pdfs() {}

    /** A valid file, which pages accept. */
    public static byte[] blank() {
        return page("", "");
    }

    /** A file with these pages of text. */
    public static byte[] withText(List<String> pages) throws IOException {
        try (PDDocument pdf = new PDDocument()) {
            PDType1Font font = new PDType1Font(Standard14Fonts.FontName.HELVETICA);
            for (String text : pages) {
                PDPage page = new PDPage();
                pdf.addPage(page);
                try (PDPageContentStream content = new PDPageContentStream(pdf, page)) {
                    content.beginText();
                    content.setFont(font, 9);
                    content.setLeading(11);
                    content.newLineAtOffset(40, 750);
                    for (String line :
                            text.replaceAll("(.{90,}?) ", "$1\n").lines().toList()) {
                        content.showText(line);
                        content.newLine();
                    }
                    content.endText();
                }
            }
            ByteArrayOutputStream out = new ByteArrayOutputStream();
            pdf.save(out);
            return out.toByteArray();
        }
    }

    /** A file of the folder {@code evidence}. */
    public static byte[] sample(String name) {
        try {
            return new ClassPathResource("evidence/" + name).getContentAsByteArray();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * A file of one page.
     *
     * @param catalog further entries of the catalog
     * @param page further entries of the page
     * @param more further objects, numbered from 4
     */
    public static byte[] page(String catalog, String page, String... more) {
        List<String> objects = new ArrayList<>(List.of(
                "<</Type/Catalog/Pages 2 0 R" + catalog + ">>",
                "<</Type/Pages/Kids[3 0 R]/Count 1>>",
                "<</Type/Page/Parent 2 0 R/MediaBox[0 0 612 792]" + page + ">>"));
        objects.addAll(List.of(more));
        StringBuilder pdf = new StringBuilder("%PDF-1.7\n");
        StringBuilder table = new StringBuilder("xref\n0 " + (objects.size() + 1) + "\n0000000000 65535 f \n");
        for (int i = 0; i < objects.size(); i++) {
            String offset = String.valueOf(pdf.length());
            table.append("0".repeat(10 - offset.length())).append(offset).append(" 00000 n \n");
            pdf.append(i + 1).append(" 0 obj\n").append(objects.get(i)).append("\nendobj\n");
        }
        String trailer = "trailer\n<</Size " + (objects.size() + 1) + "/Root 1 0 R>>\nstartxref\n" + pdf.length();
        return pdf.append(table).append(trailer).append("\n%%EOF\n").toString().getBytes(ISO_8859_1);
    }

    public static String stream(String entries, String data) {
        return "<<" + entries + "/Length " + data.length() + ">>\nstream\n" + data + "\nendstream";
    }

    public static String deflated(String entries, byte[] data) {
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (OutputStream out = new DeflaterOutputStream(packed)) {
            out.write(data);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return stream(entries + "/Filter/FlateDecode", packed.toString(ISO_8859_1));
    }

    public static byte[] withAttachment(String name, byte[] content) {
        return page(
                "/Names<</EmbeddedFiles<</Names[(a) 4 0 R]>>>>",
                "",
                "<</Type/Filespec/F(" + name + ")/EF<</F 5 0 R/UF 5 0 R>>>>",
                deflated("/Type/EmbeddedFile", content));
    }

    /** The same file with its objects in compressed object streams. */
    public static byte[] compressed(byte[] pdf) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (PDDocument document = Loader.loadPDF(pdf)) {
            document.save(out);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return out.toByteArray();
    }
}
