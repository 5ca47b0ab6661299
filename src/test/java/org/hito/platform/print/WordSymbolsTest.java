package org.hito.platform.print;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.apache.fontbox.ttf.CmapLookup;
import org.apache.fontbox.ttf.TTFParser;
import org.apache.fontbox.ttf.TrueTypeFont;
import org.apache.pdfbox.io.RandomAccessReadBuffer;
import org.dhatim.fastexcel.Workbook;
import org.hito.platform.download.XlsxSheet;
import org.hito.platform.layout.PostProcessorDialect;
import org.hito.platform.layout.WordSymbolRewriter;
import org.hito.testing.PastedTexts;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.core.io.ClassPathResource;
import org.springframework.web.util.HtmlUtils;
import org.thymeleaf.context.Context;
import org.thymeleaf.spring6.SpringTemplateEngine;
import org.thymeleaf.templateresolver.StringTemplateResolver;

/** Checks that Word's symbols are shown as standard characters, and that forms send them back unchanged. */
class WordSymbolsTest {

    @Test
    void bulletsTicksAndArrowsBecomeStandardCharacters() {
        assertThat(WordSymbols.toStandard(PastedTexts.wordBullets()).lines())
                .containsExactly(
                        "Razones:",
                        "•\tMadera cercana",
                        "▪\tTalleres con oficio",
                        "✓\tPuerto cercano",
                        "➢\tVentas → exportación");
    }

    @Test
    void otherCharactersStay() {
        String text = "Señal • 👍 漢 \uE000 \uF06D \uFFFD";

        assertThat(WordSymbols.toStandard(text)).isSameAs(text);
    }

    @Test
    void aPageShowsThemButItsFieldsKeepTheStoredText() {
        SpringTemplateEngine templates = new SpringTemplateEngine();
        templates.setTemplateResolver(new StringTemplateResolver());
        templates.addDialect(new PostProcessorDialect(WordSymbolRewriter.class, 1));
        String template = """
                <textarea th:text="${text}"></textarea>[[${text}]]<input th:value="${text}"><p th:text="${text}"></p>
                <option th:text="${text}"></option><option value="a" th:text="${text}"></option>""";

        assertThat(templates.process(template, new Context(Locale.ROOT, Map.of("text", "\uF0FC<"))))
                .isEqualTo("""
                        <textarea>\uF0FC&lt;</textarea>✓&lt;<input value="\uF0FC&lt;"><p>✓&lt;</p>
                        <option>\uF0FC&lt;</option><option value="a">✓&lt;</option>""");
    }

    @Test
    void theFontDrawsEachSymbolLikeItsStandardCharacter() throws IOException {
        byte[] file = new ClassPathResource("pdf/WordSymbols.ttf").getContentAsByteArray();
        try (TrueTypeFont font = new TTFParser().parse(new RandomAccessReadBuffer(file))) {
            CmapLookup glyphs = font.getUnicodeCmapLookup();

            assertThat(WordSymbols.STANDARD)
                    .isNotEmpty()
                    .allSatisfy((symbol, standard) -> assertThat(glyphs.getGlyphId(symbol))
                            .as("%s; run src/build/word-symbols-font.py", standard)
                            .isPositive()
                            .isEqualTo(glyphs.getGlyphId(standard)));
        }
    }

    @Test
    void aSpreadsheetShowsThem(@TempDir Path folder) throws IOException {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        try (Workbook workbook = new Workbook(file, "Hito", "1.0")) {
            XlsxSheet sheet = new XlsxSheet(workbook.newWorksheet("Lista"), ZoneOffset.UTC, List.of("Texto"));
            sheet.add(List.of(PastedTexts.wordBullets()));
            sheet.finish(null);
        }

        Path saved = Files.write(folder.resolve("list.xlsx"), file.toByteArray());

        try (FileSystem zip = FileSystems.newFileSystem(saved)) {
            assertThat(HtmlUtils.htmlUnescape(Files.readString(zip.getPath("xl/worksheets/sheet1.xml"))))
                    .contains("✓\tPuerto", "Ventas → exportación");
        }
    }
}
