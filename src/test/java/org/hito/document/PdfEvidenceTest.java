package org.hito.document;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.encryption.AccessPermission;
import org.apache.pdfbox.pdmodel.encryption.StandardProtectionPolicy;
import org.hito.testing.Archives;
import org.hito.testing.Mutator;
import org.hito.testing.Pdfs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.core.io.ByteArrayResource;

/** Checks that a PDF is judged by its objects, however they are stored. */
class PdfEvidenceTest {

    private static final String SCRIPT = "<</S/JavaScript/JS(app.alert\\(1\\))>>";
    private static final String FORMAT = "<</S/JavaScript/JS(AFDate_FormatEx(\"dd/mm/yyyy\");)>>";

    @ParameterizedTest
    @CsvSource({
        "pdf-scan-chance-bytes.pdf, accepted",
        "pdf-form-date-field.pdf, accepted",
        "pdf-form-filled.pdf, accepted",
        "pdf-no-editing.pdf, accepted",
        "pdf-invoice-with-xml.pdf, accepted",
        "pdf-open-script-compressed.pdf, acts",
        "pdf-needs-password.pdf, pdf-locked",
        "pdf-not-a-pdf.pdf, content"
    })
    void whatOfficesSend(String name, String verdict) {
        assertThat(verdict(Pdfs.sample(name))).isEqualTo(verdict);
    }

    @ParameterizedTest
    @ValueSource(strings = {"/JS(", "/JavaScript", "/Launch", "/EmbeddedFile", "<html", "PK\u0005\u0006"})
    void theBytesOfAnImageMeanNothing(String pixels) {
        byte[] scan = Pdfs.page("", "/Resources<</XObject<</JS 4 0 R>>>>", Pdfs.stream("/Subtype/Image", pixels));

        assertThat(verdict(scan)).isEqualTo("accepted");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                SCRIPT,
                FORMAT,
                "<</S/J#61vaScript/J#53<616c657274>>>",
                "<</S/Launch/F(cmd.exe)>>",
                "<</S/GoTo/Next[" + SCRIPT + "]>>",
                "<</S/URI/URI(JavaScript:alert)>>",
                "<</S/Rendition/JS(alert)>>",
                "<</Subtype/RichMedia>>",
                "<</XFA[]>>"
            })
    void activeContentIsRefusedHoweverItIsStored(String action) throws IOException {
        byte[] indirect = Pdfs.page("/OpenAction 4 0 R", "", action);

        assertThat(verdict(Pdfs.page("", "/AA<</O" + action + ">>"))).isEqualTo("acts");
        assertThat(verdict(indirect)).isEqualTo("acts");
        assertThat(verdict(Pdfs.compressed(indirect))).isEqualTo("acts");
        assertThat(verdict(encrypted(indirect, "", 256))).isEqualTo("acts");
        assertThat(verdict(edited(
                        indirect,
                        it -> it.replace("xref\n0 5", "xref\n0 4")
                                .replaceFirst("\\d{10} 00000 n \ntrailer", "trailer"))))
                .isEqualTo("acts");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
                    AFNumber_Format(2, 0, 0, 0, "\\u0024 ", true);          | accepted
                    AFPercent_Keystroke(-1,0)                               | accepted
                    AFSpecial_KeystrokeEx('999.999'); AFTime_Format(0);     | accepted
                    AFDate_FormatEx("d"); app.launchURL("x");               | acts
                    AFDate_FormatEx(app.alert(1));                          | acts
                    AFDate_FormatEx("d" + this.submitForm("x") + "");       | acts
                    AFDate_FormatEx("\\\\"+app.alert(1)+"");                | acts
                    AFSimple_Calculate("SUM", "a, b");                      | acts
                    """)
    void aFieldMayOnlyCallAFormatWithLiterals(String script, String verdict) {
        String field = "<</Subtype/Widget/FT/Tx/AA<</K 5 0 R/F 5 0 R>>>>";
        String code = Pdfs.deflated("", script.getBytes(ISO_8859_1));
        byte[] form = Pdfs.page("", "/Annots[4 0 R]", field, "<</S/JavaScript/JS 6 0 R>>", code);

        assertThat(verdict(form)).isEqualTo(verdict);
        assertThat(verdict(Pdfs.compressed(form))).isEqualTo(verdict);
    }

    @ParameterizedTest
    @ValueSource(ints = {40, 128, 256})
    void onlyAPasswordToOpenLocksAFile(int keyLength) throws IOException {
        byte[] invoice = Pdfs.sample("pdf-invoice-with-xml.pdf");

        assertThat(verdict(encrypted(invoice, "", keyLength))).isEqualTo("accepted");
        assertThat(verdict(encrypted(invoice, "900123456", keyLength))).isEqualTo("pdf-locked");
    }

    @Test
    void aCertificateLocksAFileToo() {
        byte[] locked = edited(
                Pdfs.page("", "", "<</Filter/Adobe.PubSec>>", "<</Title(a)>>"),
                it -> it.replace("/Root", "/Encrypt 4 0 R/Info 5 0 R/Root"));

        assertThat(verdict(locked)).isEqualTo("pdf-locked");
        assertThat(verdict(edited(locked, it -> it.replace("startxref", "")))).isEqualTo("pdf-locked");
    }

    @Test
    void flawsThatViewersRepairAreAccepted() {
        String image = Pdfs.stream("/Subtype/Image", "x".repeat(2 << 20));
        byte[] pdf = Pdfs.page("", "", image);

        assertThat(verdict(edited(pdf, it -> it.replace("1.7\n", "1.7\n%moves every offset\n"))))
                .isEqualTo("accepted");
        assertThat(verdict(Pdfs.page("/Outlines 9 0 R", "", image))).isEqualTo("accepted");
        assertThat(verdict(Arrays.copyOf(pdf, pdf.length + 5_000))).isEqualTo("accepted");
    }

    @Test
    void aDamagedObjectHidesNoScript() {
        String lengthOfItself = "<</Length 4 0 R>>\nstream\nx\nendstream";

        assertThat(verdict(Pdfs.page("", "", lengthOfItself))).isEqualTo("content");
        assertThat(verdict(Pdfs.page("/OpenAction 5 0 R", "", lengthOfItself, "<</S/L#61unch>>")))
                .isEqualTo("acts");
    }

    @Test
    void aFileThatIsCutOffOrIsAlsoAnotherFileIsRefused() {
        byte[] pdf = Pdfs.sample("pdf-scan-chance-bytes.pdf");
        String zip = new String(Archives.of(Map.of("a.exe", new byte[1])), ISO_8859_1);

        assertThat(verdict(Arrays.copyOf(pdf, 3_000))).isEqualTo("content");
        assertThat(verdict(edited(pdf, it -> it + zip))).isEqualTo("content");
        assertThat(verdict(edited(pdf, it -> it + "<HTML>"))).isEqualTo("content");
        assertThat(verdict(edited(pdf, it -> it.replaceFirst("\n", "\n%<html>\n"))))
                .isEqualTo("content");
    }

    @Test
    void anAttachmentIsCheckedUnderEachOfItsNames() {
        byte[] twoNames =
                Pdfs.page("", "/Annots[<</FS<</UF(a.txt)/F(a.bat)/EF<</F 4 0 R>>>>>>]", Pdfs.stream("", "format c:"));

        assertThat(verdict(twoNames)).isEqualTo("type");
    }

    @Test
    void aStreamIsNeverInflatedBeyondTheLimit() {
        String objects = Pdfs.deflated("/Type/ObjStm/N 1/First 4", new byte[21 << 20]);
        byte[] bomb = edited(Pdfs.page("", "", objects), it -> it.replace("startxref", ""));
        String hugeRows = Pdfs.deflated("/DecodeParms<</Predictor 12/Columns 268000000>>", new byte[9]);

        assertThat(verdict(bomb)).isEqualTo("part-size");
        assertThat(verdict(Pdfs.page("/AF<</F(a.txt)/EF<</F 4 0 R>>>>", "", hugeRows)))
                .isEqualTo("content");
    }

    @Test
    void theCheckEndsAtItsTimeLimit() {
        FileCheck impatient = new FileCheck(Duration.ZERO);

        assertThatThrownBy(() -> impatient.accept("a.pdf", new ByteArrayResource(Pdfs.blank())))
                .hasMessage("problem.file-slow");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "pdf-form-date-field.pdf",
                "pdf-invoice-with-xml.pdf",
                "pdf-no-editing.pdf",
                "pdf-open-script-compressed.pdf"
            })
    void aMutatedFileIsAcceptedOrExplained(String name) {
        byte[] valid = Pdfs.sample(name);
        Mutator.Parser<byte[]> parser = it -> Verdicts.CHECK.accept(name, new ByteArrayResource(it));

        Mutator.check(it -> it.bytes(valid), parser);
        Mutator.check(it -> edited(valid, it::text), parser);
    }

    private static String verdict(byte[] pdf) {
        return Verdicts.of("soporte.pdf", pdf);
    }

    private static byte[] edited(byte[] pdf, UnaryOperator<String> edit) {
        return edit.apply(new String(pdf, ISO_8859_1)).getBytes(ISO_8859_1);
    }

    private static byte[] encrypted(byte[] pdf, String password, int keyLength) throws IOException {
        try (PDDocument document = Loader.loadPDF(pdf)) {
            StandardProtectionPolicy policy = new StandardProtectionPolicy("owner", password, new AccessPermission());
            policy.setEncryptionKeyLength(keyLength);
            document.protect(policy);
            ByteArrayOutputStream out = new ByteArrayOutputStream();
            document.save(out);
            return out.toByteArray();
        }
    }
}
