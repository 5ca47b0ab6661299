package org.hito.document;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Base64;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.hito.document.format.Candidate;
import org.hito.document.format.Inspection;
import org.hito.platform.problem.ProblemException;
import org.hito.testing.Archives;
import org.hito.testing.Mutator;
import org.hito.testing.Pdfs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.core.io.ByteArrayResource;

/** Checks electronic invoices, saved mails and whatever else holds other files. */
class NestedEvidenceTest {

    private static final byte[] XML = bytes("<Invoice><ID>FE-101</ID></Invoice>");

    @ParameterizedTest
    @CsvSource({"einvoice.zip, application/zip", "mail-pledge.eml, message/rfc822"})
    void whatOfficesSend(String name, String mediaType) {
        assertThat(accept(name, Pdfs.sample(name)).mediaType()).isEqualTo(mediaType);
    }

    static Stream<Arguments> parts() {
        return Stream.of(
                Arguments.of("factura.xml", XML, "accepted"),
                Arguments.of("factura.zip", Pdfs.sample("einvoice.zip"), "accepted"),
                Arguments.of("aporte.eml", Pdfs.sample("mail-pledge.eml"), "accepted"),
                Arguments.of("escaneo", Pdfs.sample("pdf-scan-chance-bytes.pdf"), "accepted"),
                Arguments.of("instalar.exe", bytes("MZ"), "type"),
                Arguments.of("pagina.html", bytes("<p>Hola</p>"), "type"),
                Arguments.of("foto.png", bytes("MZ"), "content"),
                Arguments.of("cuentas.xlsm", bytes("PK"), "macros"),
                Arguments.of("plan.docx", zip("word/vbaProject.bin", XML), "macros"),
                Arguments.of("a.pdf", Pdfs.sample("pdf-open-script-compressed.pdf"), "acts"),
                Arguments.of("a.pdf", Pdfs.sample("pdf-needs-password.pdf"), "pdf-locked"),
                Arguments.of("a.pdf", Pdfs.sample("pdf-not-a-pdf.pdf"), "content"),
                Arguments.of("a.xml", bytes("<!DOCTYPE a><a/>"), "dtd"),
                Arguments.of("a.txt", bytes(Candidate.TEST_VIRUS), "virus"),
                Arguments.of("../a.xml", XML, "path"));
    }

    @ParameterizedTest(name = "{0}: {2}")
    @MethodSource("parts")
    void everyContainerChecksItsParts(String name, byte[] part, String verdict) {
        assertThat(Verdicts.of("a.zip", zip(name, part))).isEqualTo(verdict);
        assertThat(Verdicts.of("a.eml", mail(attachment(name, part)))).isEqualTo(verdict);
        assertThat(Verdicts.of("a.pdf", Pdfs.compressed(Pdfs.withAttachment(name, part))))
                .isEqualTo(verdict);
    }

    @Test
    void aRejectionNamesTheFileInside() {
        byte[] mail = mail(attachment("=?utf-8?q?a=C3=B1o.zip?=", zip("bin/instalar.exe", XML)));

        assertThatThrownBy(() -> accept("correo.eml", mail))
                .isInstanceOfSatisfying(
                        ProblemException.class,
                        it -> assertThat(it.args()).containsExactly("correo.eml › año.zip › bin/instalar.exe"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"/etc/a.xml", "C:a.xml", "\\\\server\\a.xml", "a\\..\\..\\a.xml"})
    void aPathMayNotLeaveTheFolder(String path) {
        assertThat(Verdicts.of("a.zip", zip(path, XML))).isEqualTo("path");
    }

    @Test
    void anArchiveMayHaveFoldersAndTheHiddenFilesOfMacOs() {
        byte[] archive = Archives.of(Map.of(
                "facturas/",
                new byte[0],
                "facturas/Año 2026..xml",
                XML,
                "facturas/.DS_Store",
                HexFormat.of().parseHex("000000014275643100"),
                "__MACOSX/facturas/._FE.pdf",
                HexFormat.of().parseHex("0005160700")));

        assertThat(accept("facturas", archive).name()).isEqualTo("facturas.zip");
        assertThat(Verdicts.of("a.zip", zip("__MACOSX/._a.exe", bytes("MZ")))).isEqualTo("type");
    }

    @Test
    void anEncryptedOrCorruptArchiveIsRefused() {
        assertThat(Verdicts.of("a.zip", withDirectoryBit(8))).isEqualTo("locked");
        assertThat(Verdicts.of("a.zip", withDirectoryBit(16))).isEqualTo("content");
        assertThat(Verdicts.of("a.zip", Archives.of(Map.of()))).isEqualTo("content");
    }

    /** Flips a bit in the directory entry, whose flags are at offset 8 and whose checksum is at 16. */
    private static byte[] withDirectoryBit(int offset) {
        byte[] archive = zip("a.xml", XML);
        archive[new String(archive, ISO_8859_1).indexOf("PK\u0001\u0002") + offset] ^= 1;
        return archive;
    }

    @Test
    void depthIsLimited() {
        byte[] archive = zip("a.xml", XML);
        for (int depth = 1; depth < Inspection.MAX_DEPTH; depth++) {
            archive = zip("a.zip", archive);
        }

        assertThat(Verdicts.of("a.zip", archive)).isEqualTo("accepted");
        assertThat(Verdicts.of("a.zip", zip("a.zip", archive))).isEqualTo("nested");
    }

    @Test
    void partsAreCountedAcrossLevels() {
        byte[] half = copies(Inspection.MAX_PARTS / 2, ".txt", new byte[0]);
        String[] sections =
                Stream.generate(() -> "\r\nHola").limit(Inspection.MAX_PARTS).toArray(String[]::new);

        assertThat(Verdicts.of("a.zip", copies(1, ".zip", half))).isEqualTo("accepted");
        assertThat(Verdicts.of("a.zip", copies(2, ".zip", half))).isEqualTo("too-many-inside");
        assertThat(Verdicts.of("a.eml", mail(sections))).isEqualTo("too-many-inside");
    }

    @Test
    void unpackedSizeIsLimited() {
        byte[] metadata = new byte[(int) Inspection.MAX_PART_SIZE];
        System.arraycopy(HexFormat.of().parseHex("00051607"), 0, metadata, 0, 4);

        assertThat(Verdicts.of("a.zip", zip("a.txt", new byte[metadata.length + 1])))
                .isEqualTo("part-size");
        assertThat(Verdicts.of("a.zip", copies(16, ".zip", zip("._a", metadata))))
                .isEqualTo("unpacked");
    }

    @Test
    void aMailMayHaveWhatMailProgramsAdd() {
        byte[] mail = mail(
                "Content-Type: multipart/alternative; boundary=in\r\n\r\n--in\r\n\r\nHola\r\n--in\r\n"
                        + "Content-Type: text/html; charset=unknown-8bit\r\n\r\n<html><p>Hola</p></html>\r\n--in--",
                encoded("image/gif; name=image001.gif", bytes("GIF89a")),
                encoded("text/calendar; name=invite.ics", bytes("BEGIN:VCALENDAR")),
                encoded("application/pkcs7-signature; name=smime.p7s", new byte[] {0x30, 0}),
                encoded("application/pdf; name=Factura de marzo.pdf", Pdfs.blank()),
                attachment("copia; name=marzo.pdf", Pdfs.blank()),
                "Content-Type: message/rfc822\r\n\r\n" + new String(Pdfs.sample("mail-pledge.eml"), UTF_8));

        assertThat(Verdicts.of("a.eml", mail)).isEqualTo("accepted");
    }

    @Test
    void aMailHidesNothingInItsSections() {
        String forwarded = new String(mail(attachment("a.exe", XML)), UTF_8).replace("frontier", "inner");

        assertThat(verdictOf(encoded("text/html; charset=utf-16", "<SCRIPT>".getBytes(UTF_16))))
                .isEqualTo("acts");
        assertThat(verdictOf(encoded("text/plain", bytes("MZ\0")))).isEqualTo("content");
        assertThat(verdictOf(encoded("text/plain; name=a.bat", XML))).isEqualTo("type");
        assertThat(verdictOf(attachment("a.xml", XML).replace("octet-stream", "xml; name=a.hta")))
                .isEqualTo("type");
        assertThat(verdictOf("Content-Type: message/rfc822\r\n\r\n" + forwarded))
                .isEqualTo("type");
        assertThat(verdictOf(encoded("application/pkcs7-mime", XML))).isEqualTo("mail-encrypted");
        assertThat(verdictOf("X: y\r\n".repeat(200_000))).isEqualTo("complex");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Hola", "Nota: no es un correo\n\nHola", "<html>\nFrom: ana@example.org\n\nHola"})
    void otherTextIsNoMail(String text) {
        assertThat(Verdicts.of("a.eml", bytes(text))).isEqualTo("content");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
                    <a xmlns='urn:ubl'><b><![CDATA[<?xml version='1.0'?><!DOCTYPE x>]]></b></a> | accepted
                    <!DOCTYPE a [<!ENTITY b 'c'>]><a>&b;</a>                                    | dtd
                    <!DOCTYPE a SYSTEM 'missing.dtd'><a/>                                       | dtd
                    <a><b></a>                                                                  | content
                    <svg onload='alert(1)'/>                                                    | content
                    <a><h:script xmlns:h='http://www.w3.org/1999/xhtml'/></a>                   | content
                    <?mso-application progid='Word.Document'?><a/>                              | content
                    """)
    void xmlIsDataWithoutADtd(String xml, String verdict) {
        assertThat(Verdicts.of("a.xml", bytes(xml))).isEqualTo(verdict);
        assertThat(Verdicts.of("a.xml", xml.getBytes(UTF_16))).isEqualTo(verdict);
    }

    @Test
    void theStructureOfXmlIsLimitedAndItsTextIsNot() {
        String names =
                IntStream.range(0, 10_000).mapToObj(it -> "<n" + it + "/>").collect(Collectors.joining());

        assertThat(Verdicts.of("a.xml", bytes("<a>".repeat(101)))).isEqualTo("complex");
        assertThat(Verdicts.of("a.xml", bytes("<a>" + names + "</a>"))).isEqualTo("complex");
        assertThat(Verdicts.of("a.xml", bytes("<a>" + "&lt;b/&gt;".repeat(300_000) + "</a>")))
                .isEqualTo("accepted");
    }

    @Test
    void aMutatedFileIsAcceptedOrExplained() {
        byte[] archive = Pdfs.sample("einvoice.zip");
        byte[] mail = mail("Content-Type: text/html; charset=utf-8\r\n\r\n<p>Hola</p>", attachment("a.xml", XML));
        byte[] xml = bytes("<?xml version=\"1.0\" encoding=\"UTF-8\"?><a xmlns:b=\"urn:b\" b:c=\"1\">&#241;</a>");

        Mutator.check(it -> it.bytes(archive), it -> accept("a.zip", it));
        Mutator.check(it -> it.file(mail), it -> accept("a.eml", it));
        Mutator.check(it -> it.file(xml), it -> accept("a.xml", it));
    }

    private static CheckedFile accept(String name, byte[] content) {
        return Verdicts.CHECK.accept(name, new ByteArrayResource(content));
    }

    private static String verdictOf(String section) {
        return Verdicts.of("a.eml", mail(section));
    }

    private static byte[] zip(String name, byte[] content) {
        return Archives.of(Map.of(name, content));
    }

    private static byte[] copies(int count, String extension, byte[] content) {
        Map<String, byte[]> parts = new LinkedHashMap<>();
        IntStream.range(0, count).forEach(it -> parts.put(it + extension, content));
        return Archives.of(parts);
    }

    private static byte[] mail(String... sections) {
        return bytes("From: ana@example.org\r\nContent-Type: multipart/mixed; boundary=frontier\r\n\r\n--frontier\r\n"
                + String.join("\r\n--frontier\r\n", sections) + "\r\n--frontier--\r\n");
    }

    private static String attachment(String name, byte[] content) {
        return "Content-Disposition: attachment; filename=\"" + name + "\"\r\n"
                + encoded("application/octet-stream", content);
    }

    private static String encoded(String type, byte[] content) {
        return "Content-Type: " + type + "\r\nContent-Transfer-Encoding: base64\r\n\r\n"
                + Base64.getMimeEncoder().encodeToString(content);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }
}
