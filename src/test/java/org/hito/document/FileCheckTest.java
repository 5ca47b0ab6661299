package org.hito.document;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.hito.form.FileRule;
import org.hito.platform.file.WrongFileType;
import org.hito.platform.problem.TooLarge;
import org.hito.testing.Mutator;
import org.hito.testing.Pdfs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.core.io.ByteArrayResource;
import org.springframework.core.io.ClassPathResource;

/** Checks that a file's type is determined by its content, not its name. */
class FileCheckTest {

    /** Without pages, so it does not open. */
    private static final String PDF = "%PDF-1.4\n1 0 obj<</Type/Catalog>>endobj\ntrailer<</Root 1 0 R>>\n%%EOF\n";

    private final FileCheck check = new FileCheck();

    @Test
    void theContentDecidesTheTypeOfAFileWithoutAnExtension() {
        assertThat(acceptedName("photo-without-extension", "foto")).isEqualTo("foto.png");
        assertThat(acceptedName("photo-without-extension", "Foto 10.32.15")).isEqualTo("Foto 10.32.15.png");
        assertThat(acceptedName("hidden-row.xlsx", "lista")).isEqualTo("lista.xlsx");
        assertThat(acceptedName("libreoffice.ods", "lista")).isEqualTo("lista.ods");
        assertThat(check("acta", Pdfs.blank())).isEqualTo(FileType.PDF);
        refused("acta", PDF.replace("/Catalog", "/JavaScript"));
        refused("acta", "echo hola");
    }

    private String acceptedName(String sample, String name) {
        return check.accept(name, new ClassPathResource("spreadsheets/" + sample))
                .name();
    }

    @Test
    void aPdfWithoutPagesIsRefusedAsDamaged() {
        refused("problem.file-content", "acta.pdf", bytes(PDF));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "<svg xmlns=\"http://www.w3.org/2000/svg\"><script>alert(1)</script></svg>",
                "<?xml version=\"1.0\"?><svg/>",
                "MZ\u0090 program",
                "Texto sin más"
            })
    void anotherFileNamedPdfIsRefused(String content) {
        refused("acta.pdf", content);
    }

    @Test
    void pagesScriptsAndUnsupportedExtensionsAreRejected() {
        assertThat(check("acta.txt", bytes("Acta de la reunión")))
                .isEqualTo(FileType.ofName("acta.txt").orElseThrow());
        assertThat(check("predios.csv", bytes("MZ 4 casa 3;Girón"))).isEqualTo(FileType.CSV);
        refused("acta.txt", "<html><script>alert(1)</script></html>");
        refused("acta.txt", "#!/bin/sh\necho hola");
        refused("acta.html", "<p>Acta</p>");
        refused("acta.svg", "<svg/>");
    }

    @Test
    void anOfficeFileNeedsOfficeContentAndNoMacros() throws IOException {
        assertThatThrownBy(() -> check("plan.docx", zip("otra/cosa.xml", bytes("<x/>"))))
                .isInstanceOf(WrongFileType.class);
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(out)) {
            for (String name : new String[] {"[Content_Types].xml", "word/document.xml"}) {
                zip.putNextEntry(new ZipEntry(name));
                zip.write(bytes("<x/>"));
            }
        }
        assertThat(check("plan.docx", out.toByteArray())).isEqualTo(FileType.DOCX);
        ByteArrayOutputStream macros = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(macros)) {
            for (String name : new String[] {"[Content_Types].xml", "word/document.xml", "word/vbaProject.bin"}) {
                zip.putNextEntry(new ZipEntry(name));
                zip.write(bytes("<x/>"));
            }
        }
        assertThatThrownBy(() -> check("plan.docx", macros.toByteArray())).isInstanceOf(WrongFileType.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16", "UTF-16LE", "windows-1252", "IBM850", "windows-1251"})
    void textIsAcceptedInAnyCharset(String letters) {
        byte[] saved = "Asistente;Firmó\r\nAna Peña;Sí\r\n".getBytes(Charset.forName(letters));

        assertThat(check("asistencia.csv", saved)).isEqualTo(FileType.CSV);
        assertThat(check("asistencia.txt", saved)).isEqualTo(FileType.TEXT);
    }

    @Test
    void anExecutableNamedAsTextIsRejected() {
        refused("problem.file-content", "notas.txt", new byte[] {'M', 'Z', (byte) 0x90, 3, 0, 4, (byte) 0xff, 1});
    }

    @Test
    void phonePhotosAreTypedByContentAndNotByExtension() {
        byte[] jpeg = head("ffd8ffe000104a46494600010100");
        byte[] heic = head("0000002466747970686569630000000068656963");
        byte[] webp = head("524946462400000057454250565038200c000000");

        assertThat(check("IMG_0001.HEIC", heic)).isEqualTo(FileType.HEIC);
        assertThat(check("IMG_0001.JPG", heic)).isEqualTo(FileType.HEIC);
        assertThat(check("foto.jpeg", jpeg)).isEqualTo(FileType.JPEG);
        assertThat(check("sticker.webp", webp)).isEqualTo(FileType.WEBP);
        refused("problem.file-content", "foto.jpg", bytes("<svg onload=alert(1)>"));
        refused("problem.file-content", "foto.heic", bytes(PDF));
    }

    @Test
    void legacyOfficeMacroAndEncryptedFilesGetSpecificErrors() {
        byte[] old = head("d0cf11e0a1b11ae100000000000000000000");
        byte[] locked = Arrays.copyOf(old, 100);
        byte[] mark = "EncryptedPackage".getBytes(StandardCharsets.UTF_16LE);
        System.arraycopy(mark, 0, locked, 40, mark.length);

        refused("problem.file-old-office", "acta.doc", old);
        refused("problem.file-old-office", "acta.docx", old);
        refused("problem.file-locked", "acta.docx", locked);
        refused("problem.file-macros", "cuentas.xlsm", old);
        refused("problem.file-type", "acta.exe", old);
    }

    @Test
    void anOpenDocumentFileIsAcceptedOnlyWithoutMacrosOrPassword() throws IOException {
        String text = "<?xml version=\"1.0\"?><office:document-content/>";
        String[] plain = {"mimetype", "x", "content.xml", text, "META-INF/manifest.xml", "<?xml version=\"1.0\"?><m/>"};

        assertThat(check("acta.odt", zipped(plain))).isEqualTo(FileType.ODT);
        assertThat(check("cuentas.ods", zipped(plain))).isEqualTo(FileType.ODS);
        refused("problem.file-content", "acta.docx", zipped(plain));
        refused("problem.file-macros", "acta.odt", zipped(with(plain, "Basic/Standard/Module1.xml", "<?xml?>")));
        refused("problem.file-macros", "acta.odt", zipped(with(plain, "styles.xml", "<script:event-listener/>")));
        refused("problem.file-locked", "acta.odt", zipped(with(plain, "META-INF/a.xml", "<m:encryption-data/>")));
    }

    @Test
    void anOfficeFileWithTooManyPartsIsTooLargeAndNotDamaged() throws IOException {
        byte[] file = zipped(IntStream.rangeClosed(1, 5_001)
                .boxed()
                .flatMap(it -> Stream.of("word/media/" + it, ""))
                .toArray(String[]::new));

        assertThatThrownBy(() -> check("plan.docx", file)).isInstanceOfSatisfying(TooLarge.class, it -> {
            assertThat(it.messageKey()).isEqualTo("problem.file-parts");
            assertThat(it.args()).containsExactly("plan.docx", 5_000);
        });
    }

    @Test
    void filePickersOfferEveryAcceptedType() {
        assertThat(FileRule.ANY_EVIDENCE.split(","))
                .containsExactlyInAnyOrderElementsOf(Arrays.stream(FileType.values())
                        .flatMap(it -> it.extensions.stream())
                        .map(it -> "." + it)
                        .toList());
    }

    private FileType check(String name, byte[] content) {
        String mediaType = check.accept(name, new ByteArrayResource(content)).mediaType();
        return Arrays.stream(FileType.values())
                .filter(it -> it.mediaType.equals(mediaType))
                .findFirst()
                .orElseThrow();
    }

    private static String[] with(String[] parts, String name, String content) {
        String[] more = Arrays.copyOf(parts, parts.length + 2);
        more[parts.length] = name;
        more[parts.length + 1] = content;
        return more;
    }

    /** @param parts alternating names and contents */
    private static byte[] zipped(String... parts) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(out)) {
            for (int i = 0; i < parts.length; i += 2) {
                zip.putNextEntry(new ZipEntry(parts[i]));
                zip.write(bytes(parts[i + 1]));
            }
        }
        return out.toByteArray();
    }

    private void refused(String reason, String name, byte[] content) {
        assertThatThrownBy(() -> check(name, content))
                .isInstanceOfSatisfying(
                        WrongFileType.class, it -> assertThat(it.messageKey()).isEqualTo(reason));
    }

    /** Returns a file that starts with these bytes, given in hex, followed by padding. */
    private static byte[] head(String hex) {
        return Arrays.copyOf(HexFormat.of().parseHex(hex), 64);
    }

    private void refused(String name, String content) {
        assertThatThrownBy(() -> check(name, bytes(content))).isInstanceOf(WrongFileType.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"all-cell-types.xlsx", "all-cell-types.ods", "all-cell-types.xls", "all-cell-types.csv"})
    void aDamagedFileIsAcceptedOrExplained(String name) throws IOException {
        byte[] valid = new ClassPathResource("spreadsheets/" + name).getContentAsByteArray();
        Mutator.check(it -> it.file(valid), it -> check.accept(name, new ByteArrayResource(it)));
    }

    private static byte[] zip(String name, byte[] content) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(out)) {
            zip.setMethod(ZipOutputStream.STORED);
            ZipEntry entry = new ZipEntry(name);
            entry.setSize(content.length);
            entry.setCompressedSize(content.length);
            java.util.zip.CRC32 crc = new java.util.zip.CRC32();
            crc.update(content);
            entry.setCrc(crc.getValue());
            zip.putNextEntry(entry);
            zip.write(content);
        }
        return out.toByteArray();
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
