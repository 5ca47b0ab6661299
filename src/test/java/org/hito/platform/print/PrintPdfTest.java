package org.hito.platform.print;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.stream.IntStream;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.text.PDFTextStripper;
import org.hito.testing.PdfUa;
import org.junit.jupiter.api.Test;

/** Checks where the pages of a printed document end, and that nothing is lost between them. */
class PrintPdfTest {

    private static final String FOOTER = "Pie";
    private static final List<Block.Column> COLUMNS =
            List.of(new Block.Column("Cabecera", 70, false), new Block.Column("Cifra", 30, true));

    private final PrintPdf pdf = new PrintPdf(TemplatePrinter.create());

    @Test
    void noPageEndsWithAHeadingAndNoRowIsSplit() throws IOException {
        Random random = new Random(7);
        List<Block> blocks = new ArrayList<>();
        int rows = 0;
        for (int i = 0; i < 70; i++) {
            blocks.add(new Block.Heading(i % 9 == 0 ? 1 : 2, "h" + i, "Título " + i, "", false));
            if (random.nextBoolean()) {
                blocks.add(new Block.Paragraph(Block.Style.BODY, words(random.nextInt(150) + 1)));
            }
            if (random.nextBoolean()) {
                blocks.add(new Block.Paragraph(Block.Style.LABEL, "Título menor"));
            }
            int first = rows;
            rows += random.nextInt(3) + 1;
            blocks.add(new Block.Table(
                    COLUMNS,
                    IntStream.range(first, rows)
                            .mapToObj(it -> row(it, random.nextInt(60), random.nextInt(200)))
                            .toList()));
        }

        List<String> pages = pages(pdf.of(document(null, blocks)));

        assertThat(pages).hasSizeGreaterThan(20).allSatisfy(page -> {
            assertThat(page.lines().reduce((earlier, later) -> later).orElseThrow())
                    .doesNotStartWith("Título")
                    .doesNotStartWith("Cabecera");
        });
        for (int i = 0; i < rows; i++) {
            String start = "inicio" + i + ".";
            String end = "fin" + i + ".";
            assertThat(pages)
                    .filteredOn(it -> it.contains(start))
                    .singleElement()
                    .satisfies(page -> {
                        assertThat(page).contains(end);
                        assertThat(page.substring(0, page.indexOf(start))).contains("Cabecera");
                    });
        }
    }

    @Test
    void aRowThatIsLongerThanAPageIsPrintedWhole() throws IOException {
        Block table = new Block.Table(COLUMNS, List.of(row(0, 900, 2500), row(1, 1, 1)));

        String text = String.join("\n", pages(pdf.of(document(null, List.of(table)))));

        assertThat(text.split("palabra", -1)).hasSize(900 + 2500 + 2 + 1);
        assertThat(text).containsSubsequence("inicio0.", "fin0.", "inicio1.", "fin1.");
    }

    @Test
    void theContentsGiveEachChaptersPageAndTheFileIsAccessible() throws IOException {
        PrintDocument.Cover cover = new PrintDocument.Cover("", "Cámara", "Documento", List.of("Enero de 2027"));
        byte[] file = pdf.of(document(
                cover,
                List.of(
                        new Block.Heading(1, "summary", "Resumen", "", false),
                        new Block.Paragraph(Block.Style.QUOTE, "Una <b>visión</b> & más"),
                        new Block.Figures(List.of(
                                new Block.Figure("5,4", "billones de pesos", "Ventas"),
                                new Block.Figure("420", "", "Empresas"))),
                        new Block.Contents("Contenido"),
                        new Block.Heading(1, "cluster", "El cluster", "Aprobado", true),
                        new Block.Bullets(List.of("Uno", "Dos")),
                        new Block.Heading(2, "markets", "Mercados", "", true),
                        new Block.Table(COLUMNS, List.of(row(0, 3, 3))))));

        List<String> pages = pages(file);

        assertThat(pages).hasSize(5);
        assertThat(pages.get(1)).contains("Una <b>visión</b> & más");
        assertThat(pages.get(2)).containsPattern("El cluster\\h+4").containsPattern("Mercados\\h+5");
        PdfUa.assertConforms(file);
    }

    @Test
    void aChapterOfALongDocumentStartsAPageUnlessThePageBeforeIsMostlyEmpty() throws IOException {
        List<Block> blocks = List.of(
                new Block.Contents("Contenido"),
                new Block.Heading(1, "a", "Primero", "", true),
                new Block.Paragraph(Block.Style.BODY, words(10)),
                new Block.Heading(1, "b", "Segundo", "", false),
                new Block.Paragraph(Block.Style.BODY, words(230)),
                new Block.Heading(1, "c", "Tercero", "", false),
                new Block.Paragraph(Block.Style.BODY, words(10)));

        List<String> pages = pages(pdf.of(document(null, blocks)));

        assertThat(pages.get(pages.size() - 2)).startsWith("Primero").contains("Segundo");
        assertThat(pages.get(pages.size() - 1)).startsWith("Tercero");
    }

    @Test
    void aPictureTakesTheColourOfItsDocument() {
        Drawing.Shape box = Drawing.Shape.filled(Outline.box(0, 0, 9, 9, 0), Ink.BRAND);
        Drawing drawing = new Drawing(9, 9, "Caja", List.of(new Drawing.Group(List.of(box), List.of())));

        PrintDocument document = new PrintDocument(
                "Cacao", "", null, List.of(new Block.Picture(drawing)), FOOTER, "#8a1538", Locale.ROOT, Instant.EPOCH);

        assertThat(DrawingSvg.of(((Block.Picture) document.blocks().get(0)).drawing()))
                .contains("fill=\"#8a1538\"");
    }

    private static Block.Row row(int number, int inCell, int inDetail) {
        return new Block.Row(
                List.of("inicio" + number + ". " + words(inCell), "12"),
                List.of(new Block.Detail("Nota:", words(inDetail) + "fin" + number + ".")));
    }

    private static String words(int count) {
        return "palabra ".repeat(count);
    }

    private static PrintDocument document(PrintDocument.Cover cover, List<Block> blocks) {
        return new PrintDocument(
                "Energía", "Una idea", cover, blocks, FOOTER, "#0b5c62", Locale.forLanguageTag("es"), Instant.EPOCH);
    }

    /** The text of each page from top to bottom, without its footer. */
    private static List<String> pages(byte[] file) throws IOException {
        try (PDDocument document = Loader.loadPDF(file)) {
            List<String> pages = new ArrayList<>();
            PDFTextStripper text = new PDFTextStripper();
            text.setSortByPosition(true);
            for (int page = 1; page <= document.getNumberOfPages(); page++) {
                text.setStartPage(page);
                text.setEndPage(page);
                pages.add(text.getText(document)
                        .replaceAll(FOOTER + "\\s+\\d+\\s*$", "")
                        .strip());
            }
            return pages;
        }
    }
}
