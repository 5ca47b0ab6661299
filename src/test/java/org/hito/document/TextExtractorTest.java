package org.hito.document;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.poi.xslf.usermodel.XMLSlideShow;
import org.apache.poi.xwpf.usermodel.XWPFDocument;
import org.hito.document.FileText.State;
import org.hito.testing.Mutator;
import org.hito.testing.Pdfs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TextExtractorTest {

    @TempDir
    Path folder;

    @Test
    void readsAPdfPageByPageAndJoinsItsLines() throws Exception {
        String wrapped = "palabra ".repeat(11) + "certifi- cación final";

        FileText text = read(FileType.PDF, Pdfs.withText(List.of("Año uno", "", wrapped)));

        assertThat(text.state()).isEqualTo(State.READ);
        assertThat(text.pages()).containsExactly("Año uno", "", "palabra ".repeat(11) + "certificación final");
    }

    @Test
    void aPdfWithoutTextIsEmpty() throws Exception {
        assertThat(read(FileType.PDF, Pdfs.blank()).state()).isEqualTo(State.EMPTY);
    }

    @Test
    void readsTheParagraphsAndTablesOfAWordFile() throws Exception {
        assertThat(read(FileType.DOCX, word("Diagnóstico")).pages())
                .singleElement()
                .asString()
                .contains("Diagnóstico", "Celda");
    }

    @Test
    void readsAPresentationSlideBySlide() throws Exception {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (XMLSlideShow show = new XMLSlideShow()) {
            List.of("Visión", "Metas")
                    .forEach(it -> show.createSlide().createTextBox().setText(it));
            show.write(out);
        }

        assertThat(read(FileType.PPTX, out.toByteArray()).pages()).containsExactly("Visión", "Metas");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16", "windows-1252"})
    void readsPlainTextInTheUsualEncodings(String encoding) throws Exception {
        assertThat(read(FileType.TEXT, "Año\r\nnuevo".getBytes(encoding)).pages())
                .containsExactly("Año\nnuevo");
    }

    @Test
    void keepsTheBeginningOfAHugeText() throws Exception {
        FileText text = read(
                FileType.TEXT, "palabra ".repeat(TextExtractor.MAX_CHARACTERS).getBytes(StandardCharsets.UTF_8));

        assertThat(text.state()).isEqualTo(State.PARTIAL);
        assertThat(text.pages())
                .hasSizeBetween(300, 400)
                .allMatch(it -> it.startsWith("palabra") && it.endsWith("palabra"));
    }

    @Test
    void doesNotOpenAnOfficeFileThatWouldFillTheMemory() throws Exception {
        assertThat(read(FileType.DOCX, word("a".repeat(11 << 20))).state()).isEqualTo(State.FAILED);
    }

    @Test
    void aDamagedFileGivesTextThatCanBeStoredOrNone() throws Exception {
        Map<FileType, byte[]> files =
                Map.of(FileType.PDF, Pdfs.withText(List.of("Uno", "Dos")), FileType.DOCX, word("Uno"));

        files.forEach((type, valid) -> Mutator.check(
                it -> it.bytes(valid),
                it -> assertThat(String.join("", read(type, it).pages())).doesNotContain("\0")));
    }

    private static byte[] word(String paragraph) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (XWPFDocument document = new XWPFDocument()) {
            document.createParagraph().createRun().setText(paragraph);
            document.createTable(1, 1).getRow(0).getCell(0).setText("Celda");
            document.write(out);
        }
        return out.toByteArray();
    }

    private FileText read(FileType type, byte[] content) throws IOException {
        return TextExtractor.read(type, Files.write(folder.resolve("file"), content));
    }
}
