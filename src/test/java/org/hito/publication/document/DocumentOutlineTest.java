package org.hito.publication.document;

import static org.assertj.core.api.Assertions.assertThat;
import static org.hito.publication.document.AllowedAnswers.CHARACTERISE_CLUSTER;
import static org.hito.publication.document.AllowedAnswers.DEFINE_VISION;
import static org.hito.publication.document.AllowedAnswers.DESCRIBE_BACKGROUND;
import static org.hito.publication.document.AllowedAnswers.PLAN_ACTIONS;
import static org.hito.publication.document.AllowedAnswers.REGISTER_INITIATIVE;
import static org.hito.publication.document.AllowedAnswers.SECURE_RESOURCES;

import java.io.IOException;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.text.PDFTextStripper;
import org.hito.creation.map.MapDrawings;
import org.hito.finance.totals.PledgedTotal;
import org.hito.form.FormSchema;
import org.hito.initiative.SampleInitiative;
import org.hito.platform.i18n.MessageBundles;
import org.hito.platform.print.Block;
import org.hito.platform.print.Drawing;
import org.hito.platform.print.PrintDocument;
import org.hito.platform.print.PrintPdf;
import org.hito.platform.print.TemplatePrinter;
import org.hito.publication.page.PublicIndicator;
import org.hito.publication.page.PublicMetrics;
import org.hito.publication.page.PublicPage;
import org.hito.results.indicator.Direction;
import org.hito.results.indicator.IndicatorSubject;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.context.MessageSource;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Checks which parts the cluster's document has for given answers, and how it writes them. */
class DocumentOutlineTest {

    private static final LocalDate TODAY = LocalDate.of(2027, 3, 12);
    private static final Approval APPROVED = Approval.on(LocalDate.of(2026, 8, 4), false);
    private static final MessageSource MESSAGES = MessageBundles.of(
            "i18n/cluster-document",
            "i18n/creation",
            "i18n/form",
            "i18n/platform",
            "i18n/initiative",
            "i18n/organisation");
    private static final DocumentText SPANISH = new DocumentText(MESSAGES, Locale.forLanguageTag("es-CO"));

    private final Map<AllowedAnswers, Answers> steps = new EnumMap<>(AllowedAnswers.class);
    private PublicPage published;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    5400000000000 | COP | 5,4 billones de pesos    | 5.4 trillion pesos
                    1254900000    | COP | 1.254 millones de pesos  | 1.25 billion pesos
                    85390000      | USD | 85,3 millones de dólares | 85.3 million dollars
                    1000400       | EUR | 1 millón de euros        | 1 million euros
                    850000        | COP | 850.000 pesos            | 850,000 pesos
                    0             | COP | 0 pesos                  | 0 pesos
                    20000000      | MXN | 20 millones de MXN       | 20 million MXN
                    """)
    void anAmountIsWrittenAsPeopleSayIt(BigDecimal amount, String currency, String spanish, String english) {
        assertThat(SPANISH.money(amount, currency)).isEqualTo(spanish);
        assertThat(new DocumentText(MESSAGES, Locale.ENGLISH).money(amount, currency))
                .isEqualTo(english);
    }

    @Test
    void aSpanishListEndsWithTheRightConjunction() {
        assertThat(SPANISH.list(List.of("Bello", "Envigado", "Itagüí"))).isEqualTo("Bello, Envigado e Itagüí");
        assertThat(SPANISH.list(List.of("cobre", "hierro"))).isEqualTo("cobre y hierro");
    }

    @Test
    void withoutAnswersThereIsOnlyTheSummary() {
        assertThat(headings()).containsExactly("Resumen");
        assertThat(blocks()).hasSize(3).noneMatch(Block.Contents.class::isInstance);
    }

    @Test
    void aStudysSummaryStandsInForItsQuestionsAndKeepsItsBullets() {
        answer(
                DESCRIBE_BACKGROUND,
                APPROVED,
                Map.of("currentSituation", "Dos hechos:\n\uF0B7\tUno\n- Dos\n\n-5 % de ventas"));

        assertThat(headings()).containsExactly("Resumen", "El cluster", "Antecedentes");
        assertThat(blocks())
                .endsWith(
                        new Block.Paragraph(Block.Style.BODY, "Dos hechos:"),
                        new Block.Bullets(List.of("Uno", "Dos")),
                        new Block.Paragraph(Block.Style.BODY, "-5 % de ventas"));
    }

    @Test
    void aChapterNamesEachApprovalAndASectionItsLackOfOne() {
        answer(REGISTER_INITIATIVE, Approval.on(LocalDate.of(2026, 2, 3), true), Map.of("otherObjective", "Exportar"));
        answer(DESCRIBE_BACKGROUND, APPROVED, Map.of("currentSituation", "Hoy"));
        answer(CHARACTERISE_CLUSTER, Approval.PENDING, Map.of("economicReading", "Crece"));
        answer(DEFINE_VISION, Approval.PENDING, Map.of("vision", "Líderes", "horizonYear", 2036));

        assertThat(all(Block.Heading.class).map(it -> it.text() + ": " + it.note()))
                .containsExactly(
                        "Resumen: ",
                        "El cluster: Capítulo aprobado por el consejo promotor el 3 de febrero de 2026 (con condiciones) y el 4 de agosto de 2026",
                        "Propósito y territorio: ",
                        "Antecedentes: ",
                        "Tamaño y empresas: Aún sin aprobación del consejo",
                        "La estrategia: Aún sin aprobación del consejo",
                        "Visión a 2036: ");
    }

    @Test
    void findingsOfAnEarlierYearAreNotCalledThePresent() {
        answer(DESCRIBE_BACKGROUND, APPROVED, Map.of("regionHistory", "Ayer", "currentSituation", "Hoy"));
        answer(CHARACTERISE_CLUSTER, APPROVED, Map.of("jobs", 900, "dataYear", 2025));

        assertThat(all(Block.Paragraph.class).map(Block.Paragraph::text))
                .containsSubsequence("Ayer", "Situación en 2026", "Hoy");
        assertThat(all(Block.Figures.class).flatMap(it -> it.items().stream()))
                .contains(new Block.Figure("900", "", "Empleos en 2025"));
    }

    @Test
    void eachPublishedResultHasAChartAndItsTable() {
        publish("Exportaciones");

        assertThat(all(Block.Picture.class))
                .hasSize(3)
                .allMatch(
                        it -> it.drawing().description().startsWith("Exportaciones: de 312 millones de dólares a 358"));
        assertThat(all(Block.Table.class).toList().getLast().rows())
                .extracting(it -> it.cells().subList(1, 3))
                .containsExactly(
                        List.of("Línea base", "312 millones de dólares"),
                        List.of("Medición", "358 millones de dólares"));
    }

    @Test
    void aPublishedResultIsInTheSummaryWithItsBaseline() {
        publish("Exportaciones");

        assertThat(all(Block.Figures.class).findFirst().orElseThrow().items())
                .contains(new Block.Figure(
                        "358", "millones de dólares", "Exportaciones en 2027\nPartió de 312 millones de dólares"));
        assertThat(headings()).containsExactly("Resumen", "El plan", "Resultados");
    }

    @Test
    void aPhaseFromBeforeTheMoveIsNotAttributedToTheCouncil() {
        Approval imported = new Approval(Approval.State.IMPORTED, LocalDate.of(2021, 5, 3));

        assertThat(SPANISH.approval(List.of(imported, Approval.UNSTATED)))
                .isEqualTo("Fase cumplida el 3 de mayo de 2021, según el registro de la iniciativa");
    }

    @Test
    void aTotalThatLacksACurrencySaysSo() {
        answer(SECURE_RESOURCES, APPROVED, Map.of());

        assertThat(all(Block.Paragraph.class).map(Block.Paragraph::text))
                .anyMatch(it -> it.endsWith("Solo se incluyen los aportes en pesos."));
    }

    @Test
    void anExcerptKeepsItsLinesAndCountsTheRoomThatTheyTake() {
        assertThat(new Excerpt(250).of("Dos:\n• uno\n• dos")).isEqualTo("Dos:\n• uno\n• dos");
        assertThat(new Excerpt(250).of("• a\n".repeat(9))).isEqualTo("• a\n• a\n• a […]");
    }

    @Test
    void answersToAReleasedFormKeepTheirUnits() {
        answer(CHARACTERISE_CLUSTER, APPROVED, Map.of("sales", 5_400_000, "exports", 320));

        assertThat(all(Block.Figures.class).findFirst().orElseThrow().items())
                .extracting(it -> it.value() + " " + it.unit())
                .startsWith("5,4 billones de pesos", "320.000 dólares");
    }

    @Test
    void aQuestionThatAChamberTurnedIntoANameIsLeftOut() {
        ObjectNode form = AnswerFilter.shipped(DEFINE_VISION).json();
        form.findParents("key").stream()
                .filter(it -> it.path("key").asString().equals("meaning"))
                .forEach(it -> ((ObjectNode) it)
                        .put("type", "textfield")
                        .putObject("properties")
                        .put("holds", "person"));
        ObjectNode answers = JsonMapper.shared().valueToTree(Map.of("vision", "Líderes", "meaning", "Ana Ruiz"));

        assertThat(AnswerFilter.allowed(
                                DEFINE_VISION,
                                FormSchema.read("forms/creation/define-vision.form", form.toString()),
                                answers)
                        .propertyNames())
                .containsExactly("vision");
    }

    @Test
    void theSummaryOfTheLongestTextsFitsOnePageAndTheChaptersHaveThemWhole() throws IOException {
        String opportunity = "Una oportunidad muy grande. ".repeat(70) + "Fin de la oportunidad.";
        String vision = "Seremos mundialmente conocidos ".repeat(31) + "al final";
        publish("Proveedores con certificado internacional de calidad vigente");
        answer(REGISTER_INITIATIVE, Approval.PENDING, Map.of("opportunity", opportunity));
        answer(DEFINE_VISION, Approval.PENDING, Map.of("vision", vision));
        answer(SECURE_RESOURCES, Approval.PENDING, Map.of());
        answer(
                CHARACTERISE_CLUSTER,
                Approval.PENDING,
                Map.of(
                        "firmsMicro",
                        12,
                        "jobs",
                        5,
                        "yearlySales",
                        985_000_000_000L,
                        "yearlyExports",
                        123_400_000_000L,
                        "gdpShare",
                        2,
                        "dataSource",
                        "Una fuente de nombre largo. ".repeat(7)));

        byte[] file = new PrintPdf(TemplatePrinter.create())
                .of(new PrintDocument(
                        "Cacao",
                        "",
                        new PrintDocument.Cover("", "Cámara", "Documento", List.of()),
                        blocks(),
                        "Pie",
                        "#0b5c62",
                        SPANISH.locale(),
                        Instant.EPOCH));

        try (PDDocument pdf = Loader.loadPDF(file)) {
            PDFTextStripper text = new PDFTextStripper();
            text.setEndPage(2);
            assertThat(text.getText(pdf)).contains("grande. […]", "IV. Implementación");
            assertThat(new PDFTextStripper().getText(pdf).replaceAll("\\s+", " "))
                    .contains("Fin de la oportunidad.", "al final");
        }
    }

    @ParameterizedTest
    @CsvSource({"2027-03-01,2027-03-01", "2026-12-20,2027-12-31", "2027-02-01,2029-06-30", "1900-01-01,9999-12-31"})
    void theScheduleOfALongPlanStaysWithinItsPages(LocalDate start, LocalDate end) {
        String name = "Certificar cuarenta fincas en buenas prácticas agrícolas y ambientales";
        answer(
                PLAN_ACTIONS,
                APPROVED,
                Map.of(
                        "actions",
                        Collections.nCopies(
                                40, Map.of("action", name, "start", start.toString(), "end", end.toString()))));

        List<Drawing> charts =
                all(Block.Picture.class).map(Block.Picture::drawing).toList();

        assertThat(charts).hasSizeGreaterThan(1).allSatisfy(chart -> {
            assertThat(chart.height()).isLessThan(560);
            assertThat(chart.labels())
                    .isNotEmpty()
                    .allMatch(it -> it.x() >= 0 && it.x() + it.width() <= chart.width() + 0.1);
        });
        assertThat(charts.stream().flatMap(it -> it.labels().stream()))
                .filteredOn(it -> it.text().endsWith("ambientales"))
                .hasSize(40);
    }

    private void publish(String indicator) {
        PublicIndicator.Value first =
                new PublicIndicator.Value(BigDecimal.valueOf(312_000_000), TODAY.minusYears(3), "");
        PublicIndicator.Value last = new PublicIndicator.Value(BigDecimal.valueOf(358_000_000), TODAY, "");
        PublicIndicator measured = new PublicIndicator(
                UUID.randomUUID(),
                IndicatorSubject.CLUSTER,
                indicator,
                "USD",
                Direction.UP,
                first,
                List.of(last),
                List.of(),
                false);
        PublicMetrics figures =
                new PublicMetrics(List.of(), List.of(), List.of(), List.of(), List.of(measured, measured, measured));
        published = new PublicPage("Cacao", "", "", "", "", "", "", null, "", TODAY, figures, List.of());
    }

    private void answer(AllowedAnswers form, Approval approval, Map<String, Object> answers) {
        steps.put(
                form,
                Answers.of(form, AnswerFilter.shipped(form), JsonMapper.shared().valueToTree(answers), approval));
    }

    private List<Block> blocks() {
        ClusterFacts facts = new ClusterFacts(
                SampleInitiative.registered("Cacao", TODAY),
                steps,
                Map.of(),
                List.of(),
                published,
                null,
                Approval.UNSTATED,
                List.of(
                        new PledgedTotal(BigDecimal.valueOf(1_250_000_000), "COP", 2026),
                        new PledgedTotal(null, "USD", 2026)),
                List.of(),
                TODAY);
        return new DocumentOutline(facts, SPANISH, new MapDrawings(MESSAGES)).blocks();
    }

    private <T> Stream<T> all(Class<T> kind) {
        return blocks().stream().filter(kind::isInstance).map(kind::cast);
    }

    private List<String> headings() {
        return all(Block.Heading.class).map(Block.Heading::text).toList();
    }
}
