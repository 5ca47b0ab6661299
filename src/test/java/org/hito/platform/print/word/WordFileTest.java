package org.hito.platform.print.word;

import static org.assertj.core.api.Assertions.assertThat;

import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.zip.ZipInputStream;
import javax.imageio.ImageIO;
import org.apache.poi.ooxml.POIXMLProperties;
import org.apache.poi.xwpf.usermodel.XWPFDocument;
import org.apache.poi.xwpf.usermodel.XWPFParagraph;
import org.apache.poi.xwpf.usermodel.XWPFPicture;
import org.apache.poi.xwpf.usermodel.XWPFStyles;
import org.apache.poi.xwpf.usermodel.XWPFTable;
import org.apache.poi.xwpf.usermodel.XWPFTableCell;
import org.apache.poi.xwpf.usermodel.XWPFTableRow;
import org.apache.xmlbeans.XmlError;
import org.apache.xmlbeans.XmlObject;
import org.apache.xmlbeans.XmlOptions;
import org.hito.platform.print.Block;
import org.hito.platform.print.Drawing;
import org.hito.platform.print.PrintDocument;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.openxmlformats.schemas.wordprocessingml.x2006.main.CTSdtContentBlock;

class WordFileTest {

    private static final List<Block.Column> COLUMNS = List.of(
            new Block.Column("Acción", 50, false),
            new Block.Column("Eje", 30, false),
            new Block.Column("Costo", 20, true));

    private static final List<Block> EVERY_KIND = List.of(
            new Block.Heading(1, "summary", "Resumen", "", true),
            new Block.Paragraph(Block.Style.QUOTE, "En 2035 el cacao de la región llega a veinte países."),
            new Block.Figures(List.of(
                    new Block.Figure("5,4", "billones de pesos", "Ventas"),
                    new Block.Figure("120", "", "Empresas"),
                    new Block.Figure("18", "%", "Exportaciones"),
                    new Block.Figure("3.400", "", "Empleos"))),
            new Block.Contents("Contenido"),
            new Block.Heading(1, "plan", "El plan", "Aprobado el 3 de marzo de 2027", true),
            new Block.Paragraph(Block.Style.BODY, "Primer párrafo.\r\n\r\nSegundo párrafo."),
            new Block.Heading(2, "actions", "Acciones", "", false),
            new Block.Bullets(List.of("Fermentar", "Secar\nAl sol")),
            new Block.Heading(3, "first-year", "Primer año", "", false),
            new Block.Paragraph(Block.Style.LABEL, "Prioridades"),
            new Block.Table(
                    COLUMNS,
                    List.of(
                            new Block.Row(
                                    List.of("Laboratorio", "Calidad", "1.200"),
                                    List.of(new Block.Detail("Entregable", "Un panel de cata"))),
                            new Block.Row(List.of("Feria", "", "80"), List.of()))),
            new Block.Paragraph(Block.Style.NOTE, "Cifras en millones de pesos."));

    @Test
    void theTextAndTheFooterFollowTheSchema() throws IOException {
        XWPFDocument file = read(document(cover(), EVERY_KIND));

        List<XmlObject> parts =
                List.of(file.getDocument(), file.getFooterList().get(0)._getHdrFtr());
        List<XmlError> errors = new ArrayList<>();
        parts.forEach(part -> part.validate(new XmlOptions().setErrorListener(errors)));
        assertThat(errors).isEmpty();
    }

    @Test
    void everyStyleIsDefined() throws IOException {
        XWPFStyles styles = read(document(null, List.of())).getStyles();

        assertThat(WordStyle.values()).isNotEmpty().allMatch(style -> styles.styleExist(style.id()));
        assertThat(styles.getStyle("Heading2").getName()).isEqualTo("heading 2");
        assertThat(styles.getStyle("Heading2")
                        .getCTStyle()
                        .getPPr()
                        .getOutlineLvl()
                        .getVal())
                .isOne();
        assertThat(styles.getCtStyles().xmlText())
                .contains("0B5C62", "\"es-CO\"")
                .doesNotContain("{");
    }

    @Test
    void textIsFormattedByStyles() throws IOException {
        XWPFDocument file = read(document(null, EVERY_KIND));

        assertThat(file.getParagraphs().stream().map(it -> it.getStyle() + ": " + it.getText()))
                .containsSubsequence(
                        "Title: Clúster de Cacao",
                        "Subtitle: Del grano a la barra",
                        "Heading1: El plan",
                        "ChapterNote: Aprobado el 3 de marzo de 2027",
                        "BodyText: Primer párrafo.",
                        "BodyText: Segundo párrafo.",
                        "Heading2: Acciones",
                        "ListBullet: Secar",
                        "ListContinue: Al sol",
                        "Heading3: Primer año");
    }

    @Test
    void propertiesNameTheTitleAndTheLanguage() throws IOException {
        XWPFDocument file = read(document(cover(), List.of()));

        POIXMLProperties.CoreProperties core = file.getProperties().getCoreProperties();
        assertThat(core.getTitle()).isEqualTo("Clúster de Cacao");
        assertThat(core.getUnderlyingProperties().getLanguageProperty()).contains("es-CO");
        assertThat(core.getCreated()).hasSameTimeAs("2027-03-03T15:00:00Z");
        assertThat(file.getSettings().getCTSettings().xmlText())
                .contains("compatibilityMode")
                .doesNotContain("updateFields");
    }

    @Test
    void contentsLinkToTheHeadingsThatFollow() throws IOException {
        XWPFDocument file = read(document(cover(), EVERY_KIND));

        CTSdtContentBlock contents = file.getDocument().getBody().getSdtArray(0).getSdtContent();
        List<String> targets = contents.getPList().stream()
                .flatMap(it -> it.getHyperlinkList().stream())
                .map(link -> textAtBookmark(file, link.getAnchor()))
                .toList();
        assertThat(targets).containsExactly("El plan", "Acciones");
        assertThat(contents.xmlText()).containsSubsequence("\"begin\"", " TOC ", "\"separate\"", "Acciones", "\"end\"");
        assertThat(contents.getPArray(0).getPPr().isSetPageBreakBefore()).isTrue();
    }

    @Test
    void aTableRepeatsItsHeaderAndKeepsDetailsWithTheirRow() throws IOException {
        XWPFTable table = read(document(null, EVERY_KIND)).getTables().get(1);

        assertThat(table.getRows()).extracting(XWPFTableRow::isRepeatHeader).containsExactly(true, false, false, false);
        assertThat(table.getRows()).isNotEmpty().allMatch(XWPFTableRow::isCantSplitRow);
        assertThat(table.getRow(1).getTableCells())
                .extracting(XWPFTableCell::getWidth)
                .containsExactly(5000, 3000, 2000);
        XWPFParagraph cost = table.getRow(1).getCell(2).getParagraphs().get(0);
        assertThat(cost.getStyle()).isEqualTo("TableNumber");
        assertThat(cost.getCTP().getPPr().isSetKeepNext()).isTrue();
        assertThat(table.getRow(2).getTableCells())
                .extracting(XWPFTableCell::getText)
                .containsExactly("Entregable: Un panel de cata");
        assertThat(table.getRow(3).getCell(1).getCTTc().getPList()).hasSize(1);
    }

    @Test
    void aRowThatIsLongerThanAPageMaySplit() throws IOException {
        String pages = "Una frase más. ".repeat(900);
        Block.Row row = new Block.Row(List.of("Feria", pages, "80"), List.of(new Block.Detail("", pages)));

        XWPFTable table = read(document(null, List.of(new Block.Table(COLUMNS, List.of(row)))))
                .getTables()
                .get(0);

        assertThat(table.getRows()).extracting(XWPFTableRow::isCantSplitRow).containsExactly(true, false, false);
    }

    @Test
    void neighbouringTablesStayApart() throws IOException {
        Block table = new Block.Table(COLUMNS, List.of());

        XWPFDocument file = read(document(null, List.of(table, table)));

        assertThat(file.getBodyElements().stream().map(it -> it.getElementType().name()))
                .endsWith("TABLE", "PARAGRAPH", "TABLE", "PARAGRAPH");
    }

    @Test
    void theCoverHasTheLogoAndNoFooter() throws IOException {
        XWPFDocument file = read(document(cover(), EVERY_KIND));

        XWPFPicture logo = file.getTables()
                .get(0)
                .getRow(0)
                .getCell(0)
                .getParagraphs()
                .get(0)
                .getRuns()
                .get(0)
                .getEmbeddedPictures()
                .get(0);
        assertThat(List.of(logo.getWidth(), logo.getDepth())).containsExactly(200.0, 50.0);
        assertThat(file.getDocument().xmlText()).contains("descr=\"Cámara de Comercio\"");
        assertThat(file.getParagraphs().get(0).getCTP().getPPr().getSectPr().getFooterReferenceList())
                .isEmpty();
        assertThat(file.getFooterList().get(0)._getHdrFtr().xmlText()).contains("Cacao · 2027", " PAGE ");
    }

    @Test
    void picturesFitTheTextAndHaveAnAlternative() throws IOException {
        List<Block> pictures = List.of(
                new Block.Picture(new Drawing(625, 100, "Un mapa ancho", List.of())),
                new Block.Picture(new Drawing(100, 700, "Un mapa alto", List.of())));

        XWPFDocument file = read(document(cover(), pictures));

        assertThat(file.getParagraphs().stream()
                        .flatMap(it -> it.getRuns().stream())
                        .flatMap(it -> it.getEmbeddedPictures().stream())
                        .map(it -> it.getWidth() + " x " + it.getDepth()))
                .containsExactly("500.0 x 80.0", "80.0 x 560.0");
        String xml = file.getDocument().xmlText();
        assertThat(xml).contains("descr=\"Un mapa ancho\"", "descr=\"Un mapa alto\"");
        assertThat(Pattern.compile("docPr id=\"\\d+").matcher(xml).results().map(it -> it.group()))
                .hasSize(3)
                .doesNotHaveDuplicates();
    }

    @Test
    void noCharacterBreaksTheFileOrDisappears() throws IOException {
        String markup = "<w:p> <<<<<< &amp; ]]> {colour} \"ñ\" 漢字 🍫";
        String text = "\uF0B7\tuno \u0001 \uE123 \uD800 \uFFFF " + markup;
        PrintDocument document = new PrintDocument(
                text,
                "",
                null,
                List.of(new Block.Paragraph(Block.Style.BODY, text)),
                text,
                "#0b5c62",
                Locale.ENGLISH,
                Instant.EPOCH);

        XWPFDocument file = read(document);

        String expected = "uno \uFFFD \uFFFD \uFFFD \uFFFD " + markup;
        assertThat(file.getParagraphs().get(1).getText()).isEqualTo("•\t" + expected);
        assertThat(file.getProperties().getCoreProperties().getTitle()).isEqualTo("• " + expected);
        assertThat(file.getFooterList().get(0).getText()).contains(expected);
    }

    @Test
    void theSameDocumentGivesTheSameBytes() throws IOException {
        byte[] first = WordFile.of(document(cover(), EVERY_KIND));

        assertThat(WordFile.write(document(cover(), EVERY_KIND))).isEqualTo(first);
        try (ZipInputStream archive = new ZipInputStream(new ByteArrayInputStream(first))) {
            assertThat(archive.getNextEntry().getTimeLocal()).hasYear(2000);
        }
    }

    private static String textAtBookmark(XWPFDocument file, String name) {
        return file.getParagraphs().stream()
                .filter(it -> it.getCTP().getBookmarkStartList().stream()
                        .anyMatch(start -> start.getName().equals(name)))
                .map(XWPFParagraph::getText)
                .collect(Collectors.joining());
    }

    private static PrintDocument.Cover cover() throws IOException {
        ByteArrayOutputStream logo = new ByteArrayOutputStream();
        ImageIO.write(new BufferedImage(400, 100, BufferedImage.TYPE_INT_RGB), "png", logo);
        return new PrintDocument.Cover(
                Base64.getEncoder().encodeToString(logo.toByteArray()),
                "Cámara de Comercio",
                "Iniciativa clúster",
                List.of("Santander", "Marzo de 2027"));
    }

    private static PrintDocument document(PrintDocument.@Nullable Cover cover, List<Block> blocks) {
        return new PrintDocument(
                "Clúster de Cacao",
                "Del grano a la barra",
                cover,
                blocks,
                "Cacao · 2027",
                "#0b5c62",
                Locale.forLanguageTag("es"),
                Instant.parse("2027-03-03T15:00:00Z"));
    }

    private static XWPFDocument read(PrintDocument document) throws IOException {
        return new XWPFDocument(new ByteArrayInputStream(WordFile.of(document)));
    }
}
