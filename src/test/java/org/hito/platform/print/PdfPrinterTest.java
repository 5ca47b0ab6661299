package org.hito.platform.print;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Instant;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.PDPage;
import org.apache.pdfbox.pdmodel.documentinterchange.logicalstructure.PDStructureElement;
import org.apache.pdfbox.pdmodel.documentinterchange.logicalstructure.PDStructureNode;
import org.apache.pdfbox.text.PDFTextStripper;
import org.hito.testing.PastedTexts;
import org.hito.testing.PdfText;
import org.hito.testing.PdfUa;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.thymeleaf.spring6.SpringTemplateEngine;
import org.thymeleaf.templateresolver.StringTemplateResolver;

/** Checks that a printed PDF has the right characters and reading order, and is reproducible byte for byte. */
class PdfPrinterTest {

    private static final String SHEET = """
            <html lang="es"><head><title>Acta núm. 3</title><meta name="subject" content="Acta de una sesión"/>
            <style>body { font-family: 'Figtree', 'Noto Sans'; }</style></head>
            <body><h1>Acta núm. 3</h1><p th:text="${words}">-</p><p><b>¿Sí?</b> <i>¡Así!</i></p>
            <table><thead><tr><th>Votos</th></tr></thead><tbody><tr><td>5</td></tr></tbody></table></body></html>
            """;
    private static final UUID ID = UUID.fromString("0a4d4b2e-3c5a-4f0e-9a55-2f5a5a6f7e10");
    private static final Instant AT = Instant.parse("2026-11-22T15:30:00Z");

    private final PdfPrinter printer = new PdfPrinter(templates());

    private static SpringTemplateEngine templates() {
        SpringTemplateEngine templates = new SpringTemplateEngine();
        templates.setTemplateResolver(new StringTemplateResolver());
        return templates;
    }

    private byte[] print(String words) {
        return printer.print(sheet(words));
    }

    private static PdfSheet sheet(String words) {
        return new PdfSheet(SHEET, Map.of("words", words), Locale.ROOT, ID, AT);
    }

    private String text(String words) throws IOException {
        try (PDDocument pdf = Loader.loadPDF(print(words))) {
            return new PDFTextStripper().getText(pdf);
        }
    }

    @Test
    void theSameSheetGivesTheSameBytes() {
        String words = "Señoras y señores 👍";

        assertThat(new PdfPrinter(templates()).print(sheet(words)))
                .isEqualTo(print(words))
                .as("printed once")
                .isEqualTo(print(words));
    }

    @Test
    void anotherIdOrTimeGivesAnotherDocument() {
        byte[] sheet = print("a");

        assertThat(printer.print(new PdfSheet(SHEET, Map.of("words", "a"), Locale.ROOT, UUID.randomUUID(), AT)))
                .isNotEqualTo(sheet);
        assertThat(printer.print(new PdfSheet(SHEET, Map.of("words", "a"), Locale.ROOT, ID, AT.plusSeconds(1))))
                .isNotEqualTo(sheet);
    }

    @Test
    void accentedLettersAndSymbolsCanBeExtractedFromThePdf() throws IOException {
        String words = "ÁÉÍÓÚÜÑ áéíóúüñ ¿? ¡! «» “” – — … ’ º ª € × ½ · ł ş ő Ω Ж";

        assertThat(text(words)).contains(words);
    }

    @Test
    void cjkTextCanBeExtractedFromThePdf() throws IOException {
        String words = "株式会社 日本 · 中国贸易 · 한국 무역";

        assertThat(text(words)).contains(words);
    }

    @Test
    void markupInTheTextStaysText() throws IOException {
        assertThat(text("<img src=\"file:///etc/passwd\"/> & <b>")).contains("<img src=\"file:///etc/passwd\"/> & <b>");
    }

    @Test
    void linesEndBetweenWords() throws IOException {
        String words = "desde las 15:00 hasta las 16:30, calle 53 núm. 45-77; "
                .repeat(40)
                .strip();

        assertThat(text(words).replaceAll("\\R", " ").replaceAll(" +", " ")).contains(words);
    }

    @ParameterizedTest
    @CsvSource({"1,160", "3,4000", "9,20"})
    void longWordsStayOnThePageAndSoDoTheOtherColumns(int columns, int length) throws IOException {
        String word = "W".repeat(length);
        String table = "<h2>" + word + "</h2><table><tr>" + ("<td>" + word + "</td>").repeat(columns)
                + "<td style='white-space: nowrap'>fin</td></tr></table></body>";
        byte[] paper = printer.print(new PdfSheet(SHEET.replace("</body>", table), Map.of(), Locale.ROOT, ID, AT));

        assertThat(PdfText.withinPages(paper).replaceAll("\\s", "")).contains("fin");
        assertThat(PdfText.withinPages(paper).chars().filter(it -> it == 'W')).hasSize((columns + 1) * length);
        PdfUa.assertConforms(paper);
    }

    @Test
    void unprintableCharactersBecomeTheReplacementCharacter() throws IOException {
        assertThat(text("a\u0001b")).contains("a\uFFFDb");
        assertThat(text("de acuerdo \uD808\uDC00")).contains("de acuerdo \uFFFD");
    }

    @Test
    void wordsBulletsTicksAndArrowsArePrinted() throws IOException {
        assertThat(text(PastedTexts.wordBullets()))
                .containsSubsequence("• Madera", "▪ Talleres", "✓ Puerto", "➢ Ventas → exportación");
    }

    @Test
    void everySymbolOfWordIsPrintedInAValidArchivalPdf() throws IOException {
        String symbols = WordSymbols.STANDARD.keySet().stream()
                .sorted()
                .map(it -> it + "x ")
                .collect(Collectors.joining());

        assertThat(text(symbols).replaceAll("\\s", ""))
                .contains(WordSymbols.toStandard(symbols).replace(" ", ""));
        PdfUa.assertArchival(
                printer.print(new PdfSheet(SHEET, Map.of("words", symbols + "\uE000"), Locale.ROOT, ID, AT, true)));
    }

    /** Private use in all three ranges, unassigned codes, and scripts that no bundled font has. */
    @ParameterizedTest
    @ValueSource(ints = {0xE000, 0xF06D, 0xF0000, 0x100001, 0x0378, 0x1FAFF, 0x0645, 0x1200, 0x20000})
    void aCharacterWithoutAGlyphLeavesATrace(int character) throws IOException {
        assertThat(text("antes " + Character.toString(character) + " después")).contains("antes \uFFFD después");
    }

    @Test
    void aLongDocumentCanHaveAnyNumberOfEscapedCharacters() throws IOException {
        assertThat(text("\"<I&D>\" ".repeat(21_000))).contains("\"<I&D>\"");
    }

    @Test
    void emojiCanBeExtractedFromThePdf() throws IOException {
        String words = "de acuerdo 👍 ✅ ❤ 🎉 listo";

        assertThat(text(words)).contains(words);
        assertThat(text("\uD83E\uDEF6")).contains("\uD83E\uDEF6");
        assertThat(text("❤️ 👍🏽 👩‍🌾 🇨🇴 así")).doesNotContain("\uFFFD").contains("así");
    }

    @Test
    void pdfIsTaggedAndDeclaresItsTitleAndLanguage() throws IOException {
        try (PDDocument pdf = Loader.loadPDF(print("a"))) {
            var catalog = pdf.getDocumentCatalog();

            assertThat(catalog.getMarkInfo().isMarked()).isTrue();
            assertThat(catalog.getLanguage()).isEqualTo("es");
            assertThat(catalog.getViewerPreferences().displayDocTitle()).isTrue();
            assertThat(pdf.getDocumentInformation().getTitle()).isEqualTo("Acta núm. 3");
            assertThat(pdf.getDocumentInformation().getCreationDate().toInstant())
                    .isEqualTo(AT);
            assertThat(new String(catalog.getMetadata().toByteArray(), java.nio.charset.StandardCharsets.UTF_8))
                    .contains("<pdfuaid:part>1</pdfuaid:part>");
            assertThat(tags(catalog.getStructureTreeRoot())).contains("H1", "P", "Table", "TH", "TD");
        }
    }

    @Test
    void pdfConformsToPdfUa() throws IOException {
        PdfUa.assertConforms(print("Señoras y señores 👍 \u6F22 Ж"));
        PdfSheet untold = new PdfSheet(
                SHEET.replace("<title>Acta núm. 3</title>", ""), Map.of("words", "a"), Locale.ROOT, ID, AT);
        assertThatThrownBy(() -> PdfUa.assertConforms(printer.print(untold)))
                .as("a paper without a title")
                .isInstanceOf(AssertionError.class);
    }

    @Test
    void allFontsAreEmbedded() throws IOException {
        try (PDDocument pdf = Loader.loadPDF(print("Ж"))) {
            for (PDPage page : pdf.getPages()) {
                assertThat(page.getResources().getFontNames()).isNotEmpty();
                for (var name : page.getResources().getFontNames()) {
                    assertThat(page.getResources().getFont(name).isEmbedded()).isTrue();
                }
            }
        }
    }

    private static java.util.Set<String> tags(PDStructureNode node) {
        java.util.Set<String> tags = new java.util.TreeSet<>();
        for (Object kid : node.getKids()) {
            if (kid instanceof PDStructureElement element) {
                tags.add(element.getStructureType());
                tags.addAll(tags(element));
            }
        }
        return tags;
    }
}
