package org.hito.document;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.function.UnaryOperator;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.encryption.AccessPermission;
import org.apache.pdfbox.pdmodel.encryption.StandardProtectionPolicy;
import org.hito.testing.Mutator;
import org.hito.testing.Pdfs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.core.io.ByteArrayResource;

/** Checks that a PDF is accepted if it opens without a password and within the limits. */
class PdfEvidenceTest {

    @ParameterizedTest
    @CsvSource({
        "pdf-scan-chance-bytes.pdf, accepted",
        "pdf-form-date-field.pdf, accepted",
        "pdf-form-filled.pdf, accepted",
        "pdf-no-editing.pdf, accepted",
        "pdf-invoice-with-xml.pdf, accepted",
        "pdf-open-script-compressed.pdf, accepted",
        "pdf-needs-password.pdf, pdf-locked",
        "pdf-not-a-pdf.pdf, content"
    })
    void whatOfficesSend(String name, String verdict) {
        assertThat(verdict(Pdfs.sample(name))).isEqualTo(verdict);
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
        assertThat(verdict(edited(pdf, it -> "\r\n" + it))).isEqualTo("accepted");
        assertThat(verdict(Pdfs.page("/Outlines 9 0 R", "", image))).isEqualTo("accepted");
        assertThat(verdict(Arrays.copyOf(pdf, pdf.length + 5_000))).isEqualTo("accepted");
    }

    @Test
    void calculatedFieldsAndContentCredentialsAreAccepted() {
        String field = "<</Subtype/Widget/FT/Tx/AA<</C<</S/JavaScript/JS(AFSimple_Calculate)>>>>>>";

        assertThat(verdict(Pdfs.page("", "/Annots[4 0 R]", field))).isEqualTo("accepted");
        assertThat(verdict(Pdfs.compressed(Pdfs.withAttachment("manifest.c2pa", new byte[9]))))
                .isEqualTo("accepted");
    }

    @Test
    void aStreamIsNeverInflatedBeyondTheLimit() {
        String objects = Pdfs.deflated("/Type/ObjStm/N 1/First 4", new byte[21 << 20]);
        byte[] bomb = edited(Pdfs.page("", "", objects), it -> it.replace("startxref", ""));

        assertThat(verdict(bomb)).isEqualTo("complex");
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
