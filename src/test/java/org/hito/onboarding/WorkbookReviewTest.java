package org.hito.onboarding;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.multipart;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Supplier;
import org.apache.commons.compress.archivers.zip.ZipFile;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.identity.community.CommunitySettings;
import org.hito.organisation.enrolment.RegionSetting;
import org.hito.spreadsheet.file.SheetReader;
import org.hito.testing.Answer;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.mock.web.MockMultipartFile;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Tests the questions and warnings of a workbook's preview. */
@HitoTest
@AtDepth(Depth.CI)
class WorkbookReviewTest {

    @Autowired
    ApplicationContext context;

    private InitiativeImportFixture fixture;
    private LocalDate day;

    @BeforeEach
    void aDirectorWithACouncil() {
        fixture = new InitiativeImportFixture(context);
        day = LocalDate.of(fixture.today.getYear() - 1, 2, 16);
    }

    @AfterEach
    void restoreTheCouncil() {
        fixture.close();
    }

    @ParameterizedTest
    @CsvSource({"Firmado,0", "RECEIVED,9000000"})
    void aPledgeOnThreeSheetsIsOnePledge(String status, long received) {
        JsonNode preview = preview(commitment(cash(pledged(), 9_000_000, status, day)), "");

        assertThat(total(preview)).isEqualTo(9_000_000);
        assertThat(preview.at("/totals/funders/0/received").asLong()).isEqualTo(received);
        assertThat(warnings(preview, "ROW_LEFT_OUT")).isNotEmpty();
    }

    @Test
    void aCommitmentThatIsAlsoADatedPledgeCountsOnce() {
        assertThat(total(preview(commitment(pledged()), ""))).isEqualTo(9_000_000);
    }

    @Test
    void cashThatIsLeftOutTakesOnlyOneCommitmentWithIt() {
        TestWorkbook workbook = secondCommitment(commitment(cash(pledged(), 9_000_000, "Firmado", day)));

        assertThat(total(preview(workbook, ""))).isEqualTo(11_000_000);
    }

    @Test
    void asksIfCashCouldReplaceSeveralCommitments() {
        TestWorkbook workbook = secondCommitment(commitment(cash(pledged(), 8_000_000, "Firmado", day)));

        JsonNode question = warnings(unanswered(workbook), "SEVERAL_PLEDGES").get(0);
        JsonNode preview = preview(workbook, firstOption(question));

        assertThat(total(preview))
                .as("9 dated, 8 in cash and the commitment of 2")
                .isEqualTo(19_000_000);
        assertThat(warnings(preview, "SEVERAL_PLEDGES")).hasSize(1);
    }

    @Test
    void asksAboutTheSameAmountWithOtherDates() {
        asks(cash(pledged(), 9_000_000, "Firmado", day.plusMonths(1)), "PLEDGE_ON_TWO_SHEETS", 18_000_000, 9_000_000);
    }

    @Test
    void asksAboutAnAgreementBesideItsInstalments() {
        asks(
                cash(pledge(pledged(), funder(), 4_000_000, 2), 13_000_000, "Firmado", day),
                "SUM_OF_PLEDGES",
                26_000_000,
                13_000_000);
    }

    @ParameterizedTest
    @CsvSource({
        "Convenio 9 cuota 1,Convenio 9 cuota 2,Convenio 9,0",
        "Convenio 9 A,Convenio 9 B,Total convenio 9,1",
        "Primer desembolso,Segundo desembolso,Convenio 9,1",
        "Feria,Marca,Convenio 9,0"
    })
    void asksAboutAPledgeThatIsTheSumOfOthersOnItsSheet(String first, String second, String whole, int daysApart) {
        asks(threePledges(first, second, whole, daysApart), "SUM_OF_PLEDGES", 22_000_000, 11_000_000);
    }

    @Test
    void unrelatedPledgesMayAddUp() {
        assertThat(total(preview(threePledges("Feria", "Marca", "Estudio", 30), "")))
                .isEqualTo(22_000_000);
    }

    private TestWorkbook threePledges(String first, String second, String third, int daysApart) {
        LocalDate due = day.plusYears(1);
        return pledges(fixture.operating())
                .row("Aportes", funder(), "Privado", 5_000_000, day, due, first)
                .row("Aportes", funder(), "Privado", 6_000_000, day.plusDays(daysApart), due, second)
                .row("Aportes", funder(), "Privado", 11_000_000, day.plusDays(2L * daysApart), due, third);
    }

    @Test
    void thePreviewAsksAboutARepeatedInvoice() throws Exception {
        TestWorkbook workbook = pledged()
                .sheet("Movimientos", "Fecha;Tipo;Valor;Aportante;Concepto;Pagado a;Factura")
                .row("Movimientos", day.plusDays(1), "Ingreso", 9_000_000, funder(), "Giro", "", "")
                .row("Movimientos", day.plusDays(2), "Gasto", 1_000_000, funder(), "Afiches", "Imprenta", "FE-12")
                .row("Movimientos", day.plusDays(40), "Gasto", 700_000, funder(), "Otra", "Imprenta", "FE-012");

        JsonNode open = workbook.upload(fixture.api, fixture.director, "");
        JsonNode question = warnings(open, "DUPLICATE_INVOICE").get(0);
        String id = open.path("id").asString();
        String key = question.path("question").asString();

        TestWorkbook.confirm(fixture.api, 409, fixture.director, open);
        assertThat(fixture.money.page("/imports/initiative/" + id))
                .contains("name=\"" + key + "\"", "value=\"ENTRY\"", "No importar");
        Answer.of(
                fixture.api.mvc(),
                302,
                post("/imports/columns/" + id)
                        .param("_add", "")
                        .param(key, "ENTRY")
                        .with(fixture.api.as().visitor(fixture.director)));
        assertThat(fixture.money.page("/imports/initiative/" + id)).doesNotContain("Preguntas pendientes");

        JsonNode leftOut = preview(workbook, option(question, "LEAVE_OUT"));
        assertThat(leftOut.at("/totals/years/0/spent").asLong()).isEqualTo(1_000_000);
        assertThat(warnings(leftOut, "UNKNOWN_ANSWER")).isEmpty();
        assertThat(preview(workbook, option(question, "ENTRY"))
                        .at("/totals/years/0/spent")
                        .asLong())
                .isEqualTo(1_700_000);
    }

    @Test
    void asksWhichCityAnIndicatorTakes() {
        TestWorkbook workbook = measured("Ciudad", "Cali", "Bogotá");

        JsonNode open = unanswered(workbook);
        JsonNode question = warnings(open, "QUESTION_OPEN").get(0);

        assertThat(question.path("options").toString()).isEqualTo("[\"Cali\",\"Bogotá\",\"ALL\"]");
        assertThat(fixture.money.page("/imports/columns/" + open.path("id").asString()))
                .contains(question.path("question").asString(), "varios grupos");
        JsonNode cali = preview(workbook, option(question, "Cali"));
        assertThat(measurements(cali)).isEqualTo(1);
        assertThat(warnings(cali, "ROW_LEFT_OUT")).singleElement().asString().contains("fila 3", "grupo elegido");
        assertThat(measurements(preview(workbook, option(question, "ALL")))).isEqualTo(2);
    }

    @ParameterizedTest
    @CsvSource({"Ciudad,Cali,Cali", "Observaciones,Provisional,Revisado"})
    void oneCityOrARemarkDividesNoIndicator(String heading, String first, String second) {
        assertThat(measurements(preview(measured(heading, first, second), ""))).isEqualTo(2);
    }

    private TestWorkbook measured(String heading, String first, String second) {
        return fixture.operating()
                .sheet(
                        "Indicadores",
                        "Indicador;Unidad;Sentido;Periodicidad;Área;Qué evalúa;Nivel;Línea base;Fecha línea base")
                .row(
                        "Indicadores",
                        "Café",
                        "sacos",
                        "Aumentar",
                        "Anual",
                        "Exportaciones",
                        "El cluster",
                        "Final",
                        100,
                        day)
                .sheet("Metas", "Indicador;Fecha;Meta")
                .row("Metas", "Café", day.plusYears(3), 170)
                .sheet("Mediciones", "Indicador;Fecha;Valor;" + heading)
                .row("Mediciones", "Café", day.plusMonths(1), 110, first)
                .row("Mediciones", "Café", day.plusMonths(2), 130, second);
    }

    private static int measurements(JsonNode preview) {
        return preview.at("/totals/records")
                .valueStream()
                .filter(it -> it.path("type").asString().equals("measurement"))
                .mapToInt(it -> it.path("count").asInt())
                .sum();
    }

    @Test
    void asksAboutAnIdenticalRow() {
        asks(pledge(pledged(), funder(), 9_000_000, 1), "REPEATED_ROW", 18_000_000, 9_000_000);
    }

    @Test
    void asksAboutAnAmountInMillions() {
        asks(pledge(pledged(), funder(), 35, 2), "SMALL_AMOUNT", 9_000_035, 9_000_000);
    }

    @Test
    void asksAboutAStruckOutRow() {
        asks(
                pledge(pledged(), funder(), new TestWorkbook.StruckOut(2_000_000), 2),
                "STRUCK_OUT_ROW",
                11_000_000,
                9_000_000);
    }

    @Test
    void asksAboutAnAbbreviatedFunder() {
        TestWorkbook workbook = pledge(pledged(), "Corp. " + fixture.mark, 3_000_000, 2);
        JsonNode question = warnings(unanswered(workbook), "QUESTION_OPEN").get(0);

        assertThat(preview(workbook, option(question, "NEW")).at("/totals/funders"))
                .hasSize(2);
        assertThat(preview(workbook, firstOption(question))
                        .at("/totals/funders")
                        .findValuesAsString("name"))
                .containsExactly(funder());
    }

    @Test
    void aSecondInstalmentIsNewAndRaisesNoQuestion() {
        Stage stage = fixture.stage(TestWorkbook.confirm(fixture.api, 201, fixture.director, preview(pledged(), "")));

        JsonNode preview = fixture.preview(stage, pledge(pledges(new TestWorkbook()), funder(), 9_000_000, 2));

        assertThat(total(preview)).isEqualTo(18_000_000);
        assertThat(preview.required("warnings"))
                .filteredOn(it -> it.hasNonNull("question"))
                .isEmpty();
        assertThat(total(fixture.preview(stage, pledge(pledges(new TestWorkbook()), funder(), 9_000_000, 1))))
                .isEqualTo(9_000_000);
    }

    @Test
    void anInstalmentBesideReceivedCashIsNotTakenForThatCash() {
        TestWorkbook workbook =
                pledge(pledge(pledges(fixture.operating()), funder(), 9_000_000, 0), funder(), 9_000_000, 1);

        assertThat(total(preview(cash(workbook, 9_000_000, "RECEIVED", day), "")))
                .isEqualTo(18_000_000);
    }

    @Test
    void namesFirmsThatAreNotAdmittedAndOrganisationsThatResembleKnownOnes() {
        TestWorkbook.confirm(fixture.api, 201, fixture.director, preview(pledged(), ""));

        TestWorkbook workbook = fixture.operating()
                .sheet("Actores", "name;kind;chainLink;size;constituted;municipality")
                .row("Actores", "Hilos " + fixture.mark, "FIRM", "FINAL_GOODS", "SMALL", "sí", "Soledad")
                .row("Actores", funder() + "s", "SUPPORT_PRIVATE", "", "", "", "Neira");

        JsonNode preview = previewInRegion(workbook, "Barranquilla");

        assertThat(warnings(preview, "FIRM_NOT_ADMITTED").toString())
                .contains("Hilos " + fixture.mark, "Soledad", "región");
        assertThat(warnings(preview, "SIMILAR_ORGANISATION").toString()).contains("«" + funder() + "»");
    }

    @Test
    void aPreviewUsesUpNoReference() {
        Supplier<List<Map<String, Object>>> counters = () -> context.getBean(JdbcClient.class)
                .sql("SELECT last_value FROM pg_sequences WHERE sequencename LIKE '%reference' ORDER BY sequencename")
                .query()
                .listOfRows();
        var before = counters.get();

        JsonNode preview = preview(
                fixture.operating()
                        .sheet("Proyectos", "Proyecto;Etapa;Tipo;Intervención;Inicio;Presupuesto")
                        .row("Proyectos", "Marca", "IDEA", "TRADE", "ONE_TO_ONE", day, 5_000_000),
                "");

        assertThat(counters.get()).isEqualTo(before);
        Stage stage = fixture.stage(TestWorkbook.confirm(fixture.api, 201, fixture.director, preview));
        assertThat(fixture.get(stage, "").path("reference").asString()).matches("IC-\\d{4}-\\d+");
        assertThat(counters.get()).isNotEqualTo(before);
    }

    @Test
    void theTemplateHasListsAndExamplesThatAreNotImported() throws Exception {
        byte[] template = fixture.api
                .mvc()
                .perform(get("/api/initiatives/brought-in/template.xlsx")
                        .with(fixture.api.as().person(fixture.director)))
                .andReturn()
                .getResponse()
                .getContentAsByteArray();

        JsonNode preview = JsonMapper.shared()
                .readTree(Answer.of(
                        fixture.api.mvc(),
                        201,
                        multipart("/api/workbook-imports")
                                .file(new MockMultipartFile("file", "hito.xlsx", null, template))
                                .with(fixture.api.as().person(fixture.director))));

        assertThat(new SheetReader().open("hito.xlsx", template).grids())
                .hasSize(12)
                .allMatch(it -> it.rows().size() > 1);
        assertThat(preview.path("faults")).isEmpty();
        assertThat(preview.at("/totals/records").findValuesAsString("type"))
                .isNotEmpty()
                .isSubsetOf("initiative", "new-organisation");
        try (ZipFile zip = ZipFile.builder().setByteArray(template).get()) {
            assertThat(zip.getInputStream(zip.getEntry("xl/worksheets/sheet3.xml")))
                    .asString(StandardCharsets.UTF_8)
                    .contains("type=\"list\"", "'Palabras para elegir'!$");
        }
    }

    private JsonNode previewInRegion(TestWorkbook workbook, String region) {
        UUID administrator = fixture.creation.person("admin", "ADMINISTRATOR");
        String before = context.getBean(CommunitySettings.class).value(context.getBean(RegionSetting.class));
        fixture.api.setting(administrator, RegionSetting.NAME, region);
        try {
            return preview(workbook, "");
        } finally {
            fixture.api.setting(administrator, RegionSetting.NAME, before);
        }
    }

    private void asks(TestWorkbook workbook, String code, long withRow, long withoutRow) {
        JsonNode open = unanswered(workbook);
        assertThat(warnings(open, code)).hasSize(1);
        JsonNode question = warnings(open, code).get(0);
        assertThat(fixture.money.page("/imports/columns/" + open.path("id").asString()))
                .contains(question.path("question").asString(), "¿Se importa?");
        assertThat(total(preview(workbook, firstOption(question)))).isEqualTo(withoutRow);
        assertThat(total(preview(workbook, option(question, "ENTRY")))).isEqualTo(withRow);
    }

    private JsonNode unanswered(TestWorkbook workbook) {
        JsonNode open = workbook.upload(fixture.api, fixture.director, "");
        assertThat(open.path("faults").findValuesAsString("message"))
                .singleElement()
                .asString()
                .startsWith("Responda primero");
        Answer.of(
                fixture.api.mvc(),
                409,
                post("/api/workbook-imports/" + open.path("id").asString() + "/confirm")
                        .with(fixture.api.as().person(fixture.director)));
        return open;
    }

    private static String firstOption(JsonNode question) {
        return option(question, question.at("/options/0").asString());
    }

    private static String option(JsonNode question, String option) {
        return "?answer=" + question.path("question").asString() + ":" + option;
    }

    private String funder() {
        return "Corporación " + fixture.mark;
    }

    private TestWorkbook pledged() {
        return pledge(pledges(fixture.operating()), funder(), 9_000_000, 1);
    }

    private static TestWorkbook pledges(TestWorkbook workbook) {
        return workbook.sheet(
                "Aportes",
                "Aportante;Origen de los recursos;Valor comprometido;Fecha del compromiso;Fecha de pago prevista;Propósito del aporte");
    }

    private TestWorkbook pledge(TestWorkbook workbook, String funder, Object amount, int dueInYears) {
        return workbook.row("Aportes", funder, "Privado", amount, day, day.plusYears(dueInYears), "Convenio 7");
    }

    private TestWorkbook cash(TestWorkbook workbook, long amount, String status, LocalDate from) {
        return workbook.sheet("Efectivo", "contributor;source;amount;currency;status;from;until;purpose")
                .row("Efectivo", funder(), "PRIVATE", amount, "COP", status, from, day.plusYears(1), "Operación");
    }

    private TestWorkbook commitment(TestWorkbook workbook) {
        return workbook.sheet("Compromisos", "actor;kindOfCommitment;description;amount;currency;signatory;until")
                .row("Compromisos", funder(), "Dinero", "Convenio 7", 9_000_000, "COP", "Luz", day.plusYears(2));
    }

    private TestWorkbook secondCommitment(TestWorkbook workbook) {
        return workbook.row("Compromisos", funder(), "Dinero", "Feria", 2_000_000, "COP", "Luz", day.plusYears(2));
    }

    private JsonNode preview(TestWorkbook workbook, String query) {
        JsonNode preview = workbook.upload(fixture.api, fixture.director, query);
        assertThat(preview.path("faults")).isEmpty();
        return preview;
    }

    private static long total(JsonNode preview) {
        return preview.at("/totals/funders")
                .valueStream()
                .mapToLong(it -> it.path("pledged").asLong())
                .sum();
    }

    private static List<JsonNode> warnings(JsonNode preview, String code) {
        return preview.path("warnings")
                .valueStream()
                .filter(it -> it.path("code").asString().equals(code))
                .toList();
    }
}
