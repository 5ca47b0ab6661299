package org.hito.document;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.hito.platform.problem.ProblemException;
import org.hito.testing.Archives;
import org.hito.testing.Mutator;
import org.hito.testing.Pdfs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.core.io.ByteArrayResource;

/** Checks archives, electronic invoices and saved mails. */
class ContainerEvidenceTest {

    private static final byte[] XML = bytes("<Invoice><ID>FE-101</ID></Invoice>");

    @ParameterizedTest
    @CsvSource({"einvoice.zip, application/zip", "mail-pledge.eml, message/rfc822"})
    void whatOfficesSend(String name, String mediaType) {
        assertThat(accept(name, Pdfs.sample(name)).mediaType()).isEqualTo(mediaType);
    }

    @ParameterizedTest
    @CsvSource({
        "actas/Thumbs.db, accepted",
        "actas/desktop.ini, accepted",
        "__MACOSX/._FE.pdf, accepted",
        "acta.doc, accepted",
        "example.com/acta, accepted",
        "instalar.EXE, program",
        "'instalar.vbs. ', program",
        "cuentas.xlsm, macros"
    })
    void anArchiveIsJudgedByItsNames(String name, String verdict) {
        assertThat(Verdicts.of("a.zip", zip(name))).isEqualTo(verdict);
        assertThat(Verdicts.of("carpeta", zip(name))).isEqualTo(verdict);
    }

    @Test
    void aRejectionNamesTheProgram() {
        assertThatThrownBy(() -> accept("actas.zip", zip("actas/instalar.bat")))
                .isInstanceOfSatisfying(
                        ProblemException.class,
                        it -> assertThat(it.args()).containsExactly("actas.zip › actas/instalar.bat"));
    }

    @Test
    void anEncryptedOrEmptyArchiveIsRefused() {
        byte[] encrypted = zip("a.xml");
        encrypted[new String(encrypted, ISO_8859_1).indexOf("PK\u0001\u0002") + 8] ^= 1;

        assertThat(Verdicts.of("a.zip", encrypted)).isEqualTo("locked");
        assertThat(Verdicts.of("a.zip", Archives.of(Map.of()))).isEqualTo("content");
        assertThat(Verdicts.of("a.zip", XML)).isEqualTo("content");
    }

    @Test
    void theMainPartOfAnOfficeFileMayHaveAnyName() {
        String types = "<Types><Override PartName='/word/document2.xml' ContentType='%s.main+xml'/></Types>";
        byte[] file = Archives.of(Map.of(
                "[Content_Types].xml", bytes(types.formatted(FileType.DOCX.mediaType)), "word/document2.xml", XML));

        assertThat(Verdicts.of("acta.docx", file)).isEqualTo("accepted");
        assertThat(accept("acta", file).name()).isEqualTo("acta.docx");
        assertThat(Verdicts.of("acta.xlsx", file)).isEqualTo("content");
    }

    @ParameterizedTest
    @ValueSource(strings = {"From: a@example.org", "Delivered-To: a@example.org", "\ufeffX-Unusual: 1", "From a Tue"})
    void aMailMayHaveTheDataOfATicket(String firstLine) {
        String page = "<html><head><script type=\"application/ld+json\">{}</script></head></html>";

        assertThat(Verdicts.of("a.eml", bytes(firstLine + "\r\nContent-Type: text/html\r\n\r\n" + page)))
                .isEqualTo("accepted");
        assertThat(Verdicts.of("a.eml", bytes(page))).isEqualTo("content");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
                    <?xml version='1.0'?><a xmlns='urn:ubl'><![CDATA[<html><body>]]></a> | accepted
                    <!DOCTYPE a SYSTEM 'missing.dtd'><a/>                                | accepted
                    <?xml version='1.0'?><svg xmlns='http://www.w3.org/2000/svg'/>       | content
                    <?xml version='1.0'?><html xmlns='http://www.w3.org/1999/xhtml'/>    | content
                    """)
    void xmlIsNoPageOrDrawing(String xml, String verdict) {
        assertThat(Verdicts.of("a.xml", bytes(xml))).isEqualTo(verdict);
        assertThat(Verdicts.of("a.xml", xml.getBytes(UTF_16))).isEqualTo(verdict);
    }

    @Test
    void aMutatedFileIsAcceptedOrExplained() {
        byte[] archive = Pdfs.sample("einvoice.zip");
        byte[] xml = bytes("<?xml version=\"1.0\" encoding=\"UTF-8\"?><a xmlns:b=\"urn:b\" b:c=\"1\">&#241;</a>");

        Mutator.check(it -> it.bytes(archive), it -> accept("a.zip", it));
        Mutator.check(it -> it.file(xml), it -> accept("a.xml", it));
    }

    private static CheckedFile accept(String name, byte[] content) {
        return Verdicts.CHECK.accept(name, new ByteArrayResource(content));
    }

    private static byte[] zip(String name) {
        return Archives.of(Map.of(name, XML));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }
}
