package org.hito.briefing.pack;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.cos.COSName;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.interactive.annotation.PDAnnotation;
import org.apache.pdfbox.pdmodel.interactive.annotation.PDAppearanceStream;
import org.hito.testing.Pdfs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks that a pack either keeps what was filled in or written on a PDF, or links the file. */
class PdfAppearancesTest {

    private static final String FORM = "/Subtype/Form/BBox[0 0 200 20]";
    private static final String FILLED = "/Subtype/Widget/FT/Tx/V(45.000.000 pesos)/AP<</N 5 0 R>>";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    /Subtype/Widget/FT/Tx/V(45)/AP<</N 5 0 R>>                | false
                    /Subtype/Widget/FT/Tx/V(45)/AP<</N 6 0 R>>                | true
                    /Subtype/Widget/FT/Tx/V(45)                               | true
                    /Subtype/Widget/Parent<</FT/Ch/V[(Cali)]>>                | true
                    /Subtype/Widget/FT/Tx/V()                                 | false
                    /Subtype/Widget/FT/Tx/V(45)/F 2                           | false
                    /Subtype/Widget/FT/Btn/V/Off                              | false
                    /Subtype/Widget/FT/Btn/V/Si                               | true
                    /Subtype/Widget/FT/Btn/V/Si/AS/Si/AP<</N<</Si 5 0 R>>>>   | false
                    /Subtype/Widget/FT/Btn/V/Si/AS/Off/AP<</N<</Si 5 0 R>>>>  | true
                    /Subtype/Widget/FT/Btn/V/No/AS/Off/AP<</N<</Si 5 0 R>>>>  | false
                    /Subtype/FreeText/Contents(Anulado)                       | true
                    /Subtype/FreeText/Contents(Anulado)/AP<</N 5 0 R>>        | false
                    /Subtype/Stamp/Name/Approved                              | true
                    /Subtype/StrikeOut                                        | true
                    /Subtype/Link                                             | false
                    """)
    void aFileIsLinkedIfOnlyAViewerCouldDrawAnAnnotation(String annotation, boolean linked) throws IOException {
        assertThat(isLinked(annotated("", annotation))).isEqualTo(linked);
    }

    @Test
    void aFormThatAsksToBeRedrawnIsLinked() throws IOException {
        assertThat(isLinked(Pdfs.sample("pdf-form-filled.pdf"))).isTrue();
        assertThat(isLinked(annotated("/NeedAppearances true", FILLED))).isTrue();
        assertThat(isLinked(annotated("/XFA[]", FILLED))).isTrue();
    }

    @Test
    void aCopiedFieldKeepsItsValueAndTheFontOfItsForm(@TempDir Path folder) throws IOException {
        Path copy = folder.resolve("copy.pdf");
        try (PDDocument source = Loader.loadPDF(annotated("", FILLED))) {
            PdfSanitiser.copy(source, copy);
        }

        try (PDDocument copied = PackFiles.open(copy)) {
            PDAnnotation stamp = copied.getPage(0).getAnnotations().get(0);
            PDAppearanceStream appearance = stamp.getNormalAppearanceStream();
            assertThat(stamp.getSubtype()).isEqualTo("Stamp");
            assertThat(appearance.getCOSObject().toTextString()).contains("(45.000.000 pesos) Tj");
            assertThat(appearance.getResources().getFontNames()).contains(COSName.HELV);
        }
    }

    private static boolean isLinked(byte[] pdf) throws IOException {
        try (PDDocument document = Loader.loadPDF(pdf)) {
            return PdfAppearances.areIncomplete(document);
        }
    }

    /** Object 5 is an appearance with text, and object 6 that of an empty field. */
    private static byte[] annotated(String form, String annotation) {
        return Pdfs.page(
                "/AcroForm<</Fields[]/DR<</Font<</Helv<</Type/Font/Subtype/Type1/BaseFont/Helvetica>>>>>>" + form
                        + ">>",
                "/Annots[4 0 R]",
                "<</Type/Annot/Rect[72 652 272 672]" + annotation + ">>",
                Pdfs.stream(FORM, "/Tx BMC BT /Helv 12 Tf 2 5 Td (45.000.000 pesos) Tj ET EMC"),
                Pdfs.stream(FORM, "/Tx BMC BT /Helv 12 Tf () Tj ET EMC"));
    }
}
