package org.hito.creation.map;

import static org.assertj.core.api.Assertions.assertThat;
import static org.hito.creation.map.MapCases.cacao;
import static org.hito.creation.map.MapCases.component;
import static org.hito.creation.map.MapCases.draw;
import static org.hito.creation.map.MapCases.link;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.text.PDFTextStripper;
import org.apache.pdfbox.text.TextPosition;
import org.hito.platform.print.Drawing;
import org.hito.platform.print.DrawingSvg;
import org.hito.platform.print.Ink;
import org.hito.platform.print.PdfPrinter;
import org.hito.platform.print.PdfSheet;
import org.hito.testing.PdfUa;
import org.junit.jupiter.api.Test;
import org.thymeleaf.spring6.SpringTemplateEngine;
import org.thymeleaf.templateresolver.ClassLoaderTemplateResolver;
import org.thymeleaf.templateresolver.StringTemplateResolver;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Tests what the drawing of a map says. */
class MapDrawingsTest {

    private final ObjectNode answers = JsonMapper.shared().createObjectNode();

    @Test
    void bothStatesHaveTheSamePositionsAndMarkWhatIsMissingDifferently() {
        Drawing today = draw(cacao(), MapState.AS_IS).drawing();
        Drawing desired = draw(cacao(), MapState.SHOULD_BE).drawing();
        assertThat(texts(today))
                .contains("Situación actual", "Aún no existe", "1.850")
                .doesNotContain("Por crear");
        assertThat(texts(desired)).contains("Situación deseada", "Por crear").doesNotContain("Aún no existe");
        assertThat(today.labels())
                .filteredOn(it -> it.ink() == Ink.ON_BRAND)
                .isNotEmpty()
                .isSubsetOf(desired.labels());
    }

    @Test
    void theLegendListsOnlyWhatOccurs() {
        component(answers, "Hilos", "INPUT").put("presence", "LOW").put("comment", "Reservado");
        assertThat(texts(draw(answers, MapState.AS_IS).drawing()))
                .containsExactly("Situación actual", "Insumos", "Productos", "Hilos", "Componentes", "Presencia baja");
    }

    @Test
    void namesWhatCannotBeDrawn() {
        component(answers, "Hilos", "INPUT");
        component(answers, "HILOS", "OUTPUT");
        component(answers, "Telas", "");
        component(answers, " ", "SUPPORT");
        link(answers, "Hilos", "Vestdos");
        link(answers, "Hilos", "hilos");
        link(answers, "", "Hilos");
        link(answers, "", "");
        assertThat(draw(answers, MapState.AS_IS).undrawn())
                .containsExactly(
                        "«HILOS» está repetido y se dibuja una sola vez.",
                        "«Telas» no se dibuja porque no se indicó si es insumo, producto o servicio de apoyo.",
                        "El componente 4 no se dibuja porque no tiene nombre.",
                        "La conexión de «Hilos» a «Vestdos» no se dibuja porque «Vestdos» no está en el mapa.",
                        "La conexión de «Hilos» consigo mismo no se dibuja.",
                        "Una conexión de «Hilos» no se dibuja porque le falta el otro extremo.");
    }

    @Test
    void namesTheComponentsBeyondTheLimit() {
        IntStream.rangeClosed(1, 61).forEach(it -> component(answers, "Parte " + it, "SUPPORT"));
        assertThat(draw(answers, MapState.AS_IS).undrawn())
                .containsExactly("«Parte 61» no se dibuja porque el mapa muestra hasta 60 componentes.");
    }

    @Test
    void choosingAComponentFadesWhatIsNotConnectedToIt() {
        List.of("Hilos", "Telas", "Botones").forEach(it -> component(answers, it, "INPUT"));
        link(answers, "Hilos", "Telas");
        link(answers, "Botones", "Telas");
        MapFocus focus = new MapFocus(1, number -> "/map/" + number);
        assertThat(draw(it -> it.of(answers, MapState.AS_IS, focus)).drawing().groups())
                .filteredOn(Drawing.Group::faded)
                .extracting(Drawing.Group::link)
                .containsExactly(null, new Drawing.Link("component-3", "/map/3", "Botones", false));
    }

    @Test
    void anSvgKeepsMarkupAndOtherScriptsAsText() throws Exception {
        component(answers, "<b>I+D</b> & \"más\"", "INPUT");
        component(answers, "可可 🍫 Ω\u0000\uE000", "OUTPUT");
        String svg = DrawingSvg.of(draw(answers, MapState.AS_IS).drawing());
        org.w3c.dom.Document parsed = DocumentBuilderFactory.newInstance()
                .newDocumentBuilder()
                .parse(new ByteArrayInputStream(svg.getBytes(StandardCharsets.UTF_8)));
        assertThat(parsed.getElementsByTagName("b").getLength()).isZero();
        assertThat(parsed.getDocumentElement().getTextContent())
                .contains("<b>I+D</b> & \"más\"", "可可 🍫 Ω \uFFFD", "data:font/ttf;base64,");
    }

    @Test
    void theCacaoMapIsAccessibleTextOfEightPointsInAPdf() throws IOException {
        Drawing drawing = draw(cacao(), MapState.SHOULD_BE).drawing();
        byte[] pdf = print(drawing);
        PdfUa.assertConforms(pdf);
        List<Float> sizes = new ArrayList<>();
        PDFTextStripper stripper = new PDFTextStripper() {
            @Override
            protected void processTextPosition(TextPosition text) {
                sizes.add(text.getXScale());
                super.processTextPosition(text);
            }
        };
        try (PDDocument document = Loader.loadPDF(pdf)) {
            assertThat(document.getNumberOfPages()).isEqualTo(2);
            stripper.setStartPage(2);
            assertThat(stripper.getText(document)).contains(texts(drawing));
        }
        assertThat(sizes).isNotEmpty().allMatch(it -> it >= 8);
    }

    /** The page has too little room left for the drawing. */
    private static byte[] print(Drawing drawing) {
        ClassLoaderTemplateResolver files = new ClassLoaderTemplateResolver();
        files.setPrefix("templates/");
        files.setSuffix(".html");
        files.setCheckExistence(true);
        SpringTemplateEngine templates = new SpringTemplateEngine();
        templates.addTemplateResolver(files);
        templates.addTemplateResolver(new StringTemplateResolver());
        String page = """
                <html lang="es"><head><title>Mapa</title><meta name="subject" content="Mapa"/>
                <style>@page { size: letter; margin: 76pt 56pt; } body { font-family: 'Figtree'; margin: 0; }</style></head>
                <body><h1 style="height: 400pt; font-weight: 600">Cacao</h1>
                <div th:replace="~{print/drawing-paper :: paper(${drawing})}"></div><p>Fin</p></body></html>
                """;
        PdfSheet sheet = new PdfSheet(page, Map.of("drawing", drawing), Locale.ROOT, new UUID(0, 1), Instant.EPOCH);
        return new PdfPrinter(templates).print(sheet);
    }

    private static List<String> texts(Drawing drawing) {
        return drawing.labels().stream().map(Drawing.Label::text).toList();
    }
}
