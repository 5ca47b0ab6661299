package org.hito.briefing.pack;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Arrays;
import org.apache.pdfbox.pdfwriter.compress.CompressParameters;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.hito.briefing.pack.PackDocument.Omission;
import org.hito.testing.Pdfs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks what a meeting pack takes from an uploaded PDF. */
class PackFilesTest {

    private static final String FORM = "/Subtype/Form/BBox[0 0 9 9]";

    /** Object 4 is a script, 5 an attachment, 7 an appearance, 8 a field and 9 a drawing with an attachment. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    /OpenAction 4 0 R/AA<</WC 4 0 R>>                 | /AA<</O 4 0 R>>
                    /Names<</JavaScript<</Names[(a) 4 0 R]>>>>        | /AF[5 0 R]
                    /Names<</EmbeddedFiles<</Names[(a) 5 0 R]>>>>     | /PresSteps<</NA 4 0 R>>
                    /Outlines<</First<</Title(a)/A 4 0 R>>>>          | /Annots[<</Subtype/Link/A 4 0 R>>]
                    /AcroForm<</Fields[8 0 R]/CO[8 0 R]>>             | /Annots[8 0 R]
                    /AF[5 0 R] | /Annots[<</Subtype/FileAttachment/FS 5 0 R/AP<</N 7 0 R>>>>]
                    /AF[5 0 R] | /Annots[<</Subtype/Screen/A 4 0 R/AP<</N 9 0 R>>>>]
                    /OCProperties<</OCGs[]/D<</A 4 0 R>>>>            | /Resources<</XObject<</X 9 0 R>>>>
                    /Lang(es)  | /Resources<</Properties<</P[5 0 R]/Q 8 0 R/R<</S/Launch/F(MARK)>>>>>>
                    """)
    void scriptsActionsAndAttachmentsAreLeftOut(String catalog, String page) throws IOException {
        byte[] upload = Pdfs.page(
                catalog,
                page + "/Contents 10 0 R",
                "<</S/JavaScript/JS(MARK)>>",
                "<</F(a.bat)/EF<</F 6 0 R>>>>",
                Pdfs.stream("", "MARK"),
                Pdfs.stream(FORM, ""),
                "<</Subtype/Widget/FT/Tx/T(a)/Rect[0 0 9 9]/AP<</N 7 0 R>>/A 4 0 R/AA<</C 4 0 R>>>>",
                Pdfs.stream(FORM + "/AF[5 0 R]", ""),
                Pdfs.stream("", "(visible) Tj"));

        assertThat(copied(upload)).contains("(visible) Tj").doesNotContain("MARK", "JavaScript", "Launch");
    }

    @Test
    void aResourceMayBeNamedLikeAScript() throws IOException {
        String page = "/Resources<</XObject<</JS 4 0 R/EF 4 0 R/S 4 0 R>>>>";

        assertThat(copied(Pdfs.page("", page, Pdfs.stream(FORM, "(visible) Tj"))))
                .contains("/JS", "/EF", "(visible) Tj");
    }

    @Test
    void theDocumentsOfAPackShareOneLimitOfMemory() throws IOException {
        try (PackFiles files = new PackFiles()) {
            assertThat(add(files, withValues(3_000_000)).omission()).isEqualTo(Omission.TOO_LARGE);
            assertThat(add(files, withValues(100_000)).omission()).isNull();
            int included = 1;
            while (included < 30 && add(files, withValues(100_000)).omission() == null) {
                included++;
            }
            assertThat(included).isLessThan(30);
        }
    }

    @Test
    void aFileThatWouldLoseContentOrExhaustTheHeapIsLinked() throws IOException {
        byte[] whole = Pdfs.page("", "/Contents 5 0 R", "(" + "a".repeat(500) + ")", Pdfs.stream("", "(visible) Tj"));
        byte[] hugeRows = Pdfs.page(
                "",
                "/Annots[<</Subtype/Widget/V(a)/Rect[0 0 9 9]/AP<</N 4 0 R>>>>]",
                Pdfs.deflated(FORM + "/DecodeParms<</Predictor 12/Columns 268000000>>", new byte[9]));

        try (PackFiles files = new PackFiles()) {
            assertThat(add(files, Arrays.copyOf(whole, 500)).omission()).isEqualTo(Omission.UNREADABLE);
            assertThat(add(files, hugeRows).omission()).isEqualTo(Omission.UNREADABLE);
            assertThat(add(files, Pdfs.sample("pdf-needs-password.pdf")).omission())
                    .isEqualTo(Omission.ENCRYPTED);
            assertThat(add(files, Pdfs.page("/AcroForm 9 0 R", "")).omission()).isNull();
        }
    }

    private static byte[] withValues(int count) {
        return Pdfs.page("", "/Resources 4 0 R", "<</A[" + "[]".repeat(count) + "]>>");
    }

    private static PackDocument add(PackFiles files, byte[] upload) throws IOException {
        return files.rewrite("a.pdf", "/a", Files.write(files.newFile(), upload));
    }

    private static String copied(byte[] upload) throws IOException {
        try (PackFiles files = new PackFiles();
                PDDocument copy =
                        PackFiles.open(requireNonNull(add(files, upload).part()).file())) {
            ByteArrayOutputStream out = new ByteArrayOutputStream();
            copy.save(out, CompressParameters.NO_COMPRESSION);
            return out.toString(ISO_8859_1);
        }
    }
}
