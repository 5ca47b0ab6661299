package org.hito.onboarding;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.springframework.security.test.web.servlet.request.SecurityMockMvcRequestPostProcessors.csrf;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.multipart;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.status;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.council.rule.Vote;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.onboarding.TestWorkbook.Formatted;
import org.hito.operation.year.report.ReportDraft;
import org.hito.platform.problem.InvalidData;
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
import org.springframework.test.web.servlet.RequestBuilder;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Tests importing an operating initiative from a workbook, the council's confirmation of the import, and undoing it.
 */
@HitoTest
@AtDepth(Depth.CI)
class WorkbookImportTest {

    private static final String PROJECT_HEADINGS =
            "Proyecto;Etapa;Tipo;Intervención;Inicio;Fin;Presupuesto;Desembolsado;Fecha de aprobación;Aprobado por";
    private static final String PLAN_HEADINGS =
            "Año;Fecha de aprobación;Aprobado por;Eje;Acción;Responsable;Inicio;Fin;Estado;Avance (%)";
    private static final String INDICATOR_HEADINGS =
            "Indicador;Unidad;Sentido;Periodicidad;Área;Qué evalúa;Nivel;Línea base;Fecha línea base;Meta;Fecha meta";

    @Autowired
    ApplicationContext context;

    private InitiativeImportFixture fixture;
    private LocalDate past;

    @BeforeEach
    void aDirectorWithACouncil() {
        fixture = new InitiativeImportFixture(context);
        past = LocalDate.of(fixture.today.getYear() - 2, 3, 1);
    }

    @AfterEach
    void restoreTheCouncil() {
        fixture.close();
    }

    @Test
    void sixYearClusterIsImportedCompletelyAndAnnulledCompletely() {
        SixYearCluster cluster = new SixYearCluster(fixture.today, fixture.mark, "Neira");
        JsonNode imported = cluster.importAndCompare(fixture.api, fixture.director);
        Stage stage = fixture.stage(imported);

        assertThat(fixture.creation.openSteps(stage))
                .contains("report-progress", "formulate-project", "report-results", "report-quarter")
                .doesNotContain("plan-year");
        assertThat(fixture.creation.openRound(stage).item().text())
                .contains("Marca de origen", "Plan de " + fixture.today.getYear(), "Línea base de «Indicador 7»");
        String project = project(stage, SixYearCluster.PROJECTS.get(0));
        assertThat(fixture.money.get("/api/projects/" + project).path("decisions"))
                .isEmpty();
        assertThat(fixture.money.page("/projects/" + project)).contains("Lo decidió Junta directiva", "Acta 41");
        String home = "/initiatives/" + stage.initiative();
        assertThat(fixture.money.page(home + "/years/" + past.getYear()))
                .contains("Plan importado", "Misión comercial");
        assertThat(fixture.money.get("/api" + home + "/years").path("items"))
                .filteredOn(it -> !it.hasNonNull("goal"))
                .extracting(it -> fixture.creation.as(
                        stage.director(),
                        () -> fixture.money
                                .bean(ReportDraft.class)
                                .of(UUID.fromString(it.path("id").asString()))))
                .as("the reports of years without a goal")
                .isNotEmpty()
                .noneMatch(it -> it.contains("null"));
        for (String page : List.of(
                "", "/arrival", "/history", "/results", "/funding", "/projects", "/years", "/arrival/workbook")) {
            assertThat(fixture.money.page(home + page)).as(page).doesNotContain("??");
        }
        assertThat(fixture.differences()).isEmpty();

        JsonNode annulled =
                fixture.money.annul(200, "import", imported.path("import").asString());

        assertThat(annulled.path("kept")).isEmpty();
        assertThat(fixture.money
                        .get("/api/records/initiative/" + stage.initiative())
                        .path("annulment")
                        .isObject())
                .isTrue();
        assertThat(fixture.money.get("/api/actors?q=" + fixture.mark).path("items"))
                .isEmpty();
        assertThat(fixture.money.page(home + "/history")).doesNotContain("??");
        assertThat(fixture.differences()).isEmpty();
    }

    @Test
    void annullingALaterWorkbookRestoresEveryFigureAndWithdrawsItsVote() {
        Stage stage = fixture.importedInitiative();
        List<JsonNode> before = figures(stage);
        String batch = fixture.add(stage, smallPast());
        String round = fixture.creation.openRound(stage).id().toString();
        assertThat(figures(stage)).doesNotContainAnyElementsOf(before);
        assertThat(fixture.preview(stage, smallPast()).at("/totals/records")).isEmpty();

        assertThat(fixture.money.annul(200, "import", batch).path("kept")).isEmpty();

        assertThat(figures(stage)).isEqualTo(before);
        assertThat(fixture.money.get("/api/rounds/" + round).path("status").asString())
                .isEqualTo("WITHDRAWN");
        assertThat(fixture.creation.openSteps(stage))
                .contains("plan-year")
                .doesNotContain("report-quarter", "report-progress");
        assertThat(fixture.differences()).isEmpty();
        fixture.add(stage, smallPast());
        assertThat(fixture.differences()).isEmpty();
    }

    @Test
    void noMoneyIsReleasedUntilTheCouncilConfirmsEvenIfTheImportIsAnnulled() {
        Stage stage = fixture.importedInitiative();
        String batch = fixture.add(stage, project(new TestWorkbook(), past, "En ejecución"));
        fixture.creation.workOn(
                stage,
                "report-progress",
                data -> ((ObjectNode) data.at("/deliverables/0")).put("status", "IN_PROGRESS"));
        theGateIsBlocked(stage);

        assertThat(fixture.money.annul(200, "import", batch).path("kept").findValuesAsString("title"))
                .containsExactly("Marca");
        fixture.creation.council(stage, Vote.RETURN);
        theGateIsBlocked(stage);

        fixture.money.post(200, "/api/initiatives/" + stage.initiative() + "/arrival/ask", Map.of());
        fixture.creation.council(stage, Vote.APPROVE);
        fixture.creation.workOn(stage, "decide-gate");
        assertThat(fixture.money
                        .get("/api/projects/" + project(stage, "Marca"))
                        .at("/decisions/0/released")
                        .asLong())
                .isEqualTo(600);
        assertThat(fixture.differences()).isEmpty();
    }

    @Test
    void annullingAnImportWithdrawsItsAdjournedConfirmation() {
        Stage stage = fixture.importedInitiative();
        String batch = fixture.add(stage, smallPast());
        String round = "/api/rounds/" + fixture.creation.openRound(stage).id();
        fixture.api.call(
                200,
                fixture.creation.chair(stage),
                "POST " + round + "/adjourn",
                Map.of("grounds", "Faltan las actas"));

        fixture.money.annul(200, "import", batch);

        assertThat(fixture.money.get(round).path("status").asString()).isEqualTo("WITHDRAWN");
        assertThat(fixture.get(stage, "/status").toString()).doesNotContain("Confirmar las decisiones");
        assertThat(fixture.differences()).isEmpty();
    }

    @Test
    void annullingAConfirmedImportRequiresACouncilVote() {
        Stage stage = fixture.importedInitiative();
        List<JsonNode> before = figures(stage);
        String batch = fixture.add(stage, smallPast());
        fixture.creation.council(stage, Vote.APPROVE);

        assertThat(fixture.money.annul(200, "import", batch).has("councilItem")).isTrue();
        assertThat(fixture.money.page("/confirmed-imports/" + batch))
                .contains("ya está votando")
                .doesNotContain(batch + "/annul");
        fixture.money.annul(409, "import", batch);
        fixture.creation.council(stage, Vote.RETURN);
        assertThat(figures(stage)).isNotEqualTo(before);

        fixture.money.annul(200, "import", batch);
        fixture.creation.council(stage, Vote.APPROVE);
        assertThat(figures(stage)).isEqualTo(before);
        assertThat(fixture.differences()).isEmpty();
    }

    @Test
    void importedWorkContinuesToItsEnd() {
        Stage stage = fixture.importedInitiative();
        fixture.add(
                stage,
                plan(project(new TestWorkbook(), past, "En cierre"), fixture.today.getYear(), past, "Terminada", ""));
        fixture.creation.council(stage, Vote.APPROVE);

        fixture.creation.workOn(stage, "report-results");
        fixture.creation.workOn(stage, "decide-gate");
        fixture.creation.workOn(stage, "report-quarter");

        assertThat(fixture.money
                        .get("/api/projects/" + project(stage, "Marca"))
                        .path("status")
                        .asString())
                .isEqualTo("CLOSED");
        assertThat(fixture.differences()).isEmpty();
    }

    @Test
    void decisionsFromTheDayOfArrivalOnAreRefusedWithTheirCells() {
        Stage stage = fixture.importedInitiative();
        TestWorkbook late = indicator(
                plan(
                        project(new TestWorkbook(), fixture.today, "En ejecución"),
                        fixture.today.getYear(),
                        fixture.today,
                        "En curso",
                        0.5),
                fixture.today);

        JsonNode preview = fixture.preview(stage, late);

        assertThat(preview.path("faults"))
                .extracting(it -> it.path("sheet").asString() + " "
                        + it.path("row").asInt() + " " + it.path("column").asString())
                .containsExactlyInAnyOrder(
                        "Proyectos 2 Fecha de aprobación",
                        "Planes 2 Fecha de aprobación",
                        "Planes 2 Avance (%)",
                        "Indicadores 2 Fecha línea base");
        TestWorkbook.confirm(fixture.api, 409, fixture.director, preview);
        assertThat(projects(stage).path("items")).isEmpty();
    }

    @Test
    void onlyTheDirectorOfAnImportedInitiativeCanImportItsHistory() {
        Stage stage = fixture.importedInitiative();
        String batch = fixture.add(stage, smallPast());
        UUID stranger = fixture.creation.registered().director();

        upload(404, fixture.director, fixture.money.stage.initiative());
        upload(404, stranger, stage.initiative());
        upload(403, fixture.creation.chair(stage), stage.initiative());
        fixture.api.call(404, stranger, "POST /api/records/import/" + batch + "/annul", Map.of("grounds", "No"));
        fixture.api.call(404, fixture.creation.chair(stage), "GET /api/records/import/" + batch, null);
    }

    @Test
    void thePagesAskOnceForAMissingChoiceAndNameReplacedValues() throws Exception {
        Stage stage = fixture.importedInitiative();
        fixture.add(stage, measurement(indicator(new TestWorkbook(), past), 12));
        TestWorkbook workbook = measurement(new TestWorkbook(), 14)
                .sheet("Convenios", "Financiador;Valor;Fecha de firma")
                .row("Convenios", "Fondo " + fixture.mark, 900, past);

        String columns = redirect(multipart("/initiatives/" + stage.initiative() + "/arrival/workbook")
                .file(workbook.file())
                .with(csrf())
                .with(fixture.api.as().visitor(fixture.director)));
        assertThat(fixture.money.page(columns)).contains("all.pledges.source", "Origen de los recursos");
        String preview = submit(columns + "?all.pledges.source=COOPERATION");
        assertThat(fixture.money.page(preview))
                .contains("cambia de 12 a 14", "Recursos por año", "31 de diciembre")
                .doesNotContain("??", "Continuar en el formulario");

        assertThat(submit(preview + "/confirm")).endsWith("/arrival");
        assertThat(fixture.get(stage, "/status").at("/money/0/pledged").asLong())
                .isEqualTo(900);
    }

    @Test
    void aCurrencyInAFormatOrHeadingIsNeverReadAsPesos() {
        Stage stage = fixture.importedInitiative();
        String funder = "Fondo " + fixture.mark;
        TestWorkbook workbook = new TestWorkbook()
                .sheet("Aportes", "Aportante;Origen;Valor;Fecha del compromiso;Estado")
                .row("Aportes", funder, "Cooperación", new Formatted(25_000, "[$USD] #,##0"), past, "")
                .row(
                        "Aportes",
                        "Alcaldía " + fixture.mark,
                        "Público local",
                        new Formatted(900, "[$$-409]#,##0"),
                        past,
                        "")
                .row("Aportes", "Cámara " + fixture.mark, "Público local", 7_000, past, "ANULADO")
                .sheet("Convenios", "Aportante;Origen;Valor comprometido (EUR);Fecha del compromiso")
                .row("Convenios", "Agencia " + fixture.mark, "Cooperación", 18_000, past)
                .sheet("Movimientos", "Fecha;Tipo;Valor;Aportante;Estado")
                .row("Movimientos", past, "Ingreso", new Formatted(1_500, "[$USD] #,##0"), funder, "")
                .row("Movimientos", past, "Ingreso", 400, funder, "Anulado");

        JsonNode preview = fixture.preview(stage, workbook);

        assertThat(preview.at("/totals/funders"))
                .extracting(it -> it.path("currency").asString() + " "
                        + it.path("pledged").asInt() + " " + it.path("received").asInt())
                .containsExactlyInAnyOrder("USD 25000 1500", "COP 900 0", "EUR 18000 0");
        assertThat(preview.path("warnings").findValuesAsString("code")).contains("VOID_ROW", "NOT_AN_ENTRY");

        workbook.row("Movimientos", past, "Ingreso", new Formatted(30, "[$USD] #,##0"), "Alcaldía " + fixture.mark, "")
                .sheet("Indicadores", INDICATOR_HEADINGS)
                .row(
                        "Indicadores",
                        "Ventas",
                        "USD",
                        "Aumentar",
                        "Anual",
                        "Exportaciones",
                        "El cluster",
                        "Final",
                        1_000,
                        past,
                        new Formatted(0.15, "0%"),
                        fixture.today);
        assertThat(fixture.preview(stage, workbook).path("faults"))
                .extracting(
                        it -> it.path("sheet").asString() + " " + it.path("row").asInt())
                .containsExactlyInAnyOrder("Movimientos 4", "Indicadores 2");
    }

    @ParameterizedTest
    @CsvSource({
        "Valor (millones de pesos),'',MILLIONS,45000000",
        "Valor,Cifras en miles de pesos,THOUSANDS,45000",
        "Valor,Cifras en miles de pesos,AS_WRITTEN,45"
    })
    void aScaleInAHeadingOrTitleIsAskedAbout(String heading, String title, String answer, long expected) {
        Stage stage = fixture.importedInitiative();
        TestWorkbook workbook = new TestWorkbook()
                .sheet("Aportes", title)
                .row("Aportes", "Aportante", "Origen", heading, "Fecha del compromiso")
                .row("Aportes", "Fondo " + fixture.mark, "Cooperación", 45, past);

        assertThat(fixture.preview(stage, workbook).path("warnings"))
                .filteredOn(it -> it.path("code").asString().equals("QUESTION_OPEN"))
                .extracting(it -> it.path("question").asString())
                .containsExactly("scale.1.C");
        JsonNode answered = workbook.upload(
                fixture.api, fixture.director, "?initiative=" + stage.initiative() + "&answer=scale.1.C:" + answer);
        assertThat(answered.at("/totals/funders/0/pledged").asLong()).isEqualTo(expected);
        assertThat(answered.path("warnings").findValuesAsString("code"))
                .doesNotContain("QUESTION_OPEN", "UNKNOWN_ANSWER");
    }

    @Test
    void annulmentKeepsTheInitiativeAndAProjectThatWasWorkedOn() {
        JsonNode imported = TestWorkbook.confirm(
                fixture.api,
                201,
                fixture.director,
                project(fixture.operating(), past, "En ejecución").upload(fixture.api, fixture.director, ""));
        Stage stage = fixture.stage(imported);
        String batch = imported.path("import").asString();
        fixture.creation.workOn(stage, "report-progress");
        assertThat(fixture.money.page("/records/import/" + batch + "/annul"))
                .contains("también se anulará la iniciativa");

        assertThat(fixture.money.annul(200, "import", batch).path("kept").findValuesAsString("type"))
                .containsExactly("initiative", "project");

        assertThat(fixture.get(stage, "").path("status").asString()).isEqualTo("OPERATING");
        assertThat(fixture.creation.openRound(stage).item().text()).contains("Marca");
    }

    @Test
    void rowsWithAConflictingUnitOrMeaningGetErrorsOrWarnings() {
        TestWorkbook workbook = indicator(new TestWorkbook(), past)
                .row(
                        "Indicadores",
                        "Empleos",
                        "personas",
                        "Aumentar",
                        "Anual",
                        "Empleo",
                        "El cluster",
                        "Final",
                        "",
                        past,
                        20,
                        fixture.today)
                .sheet("Mediciones", "Indicador;Fecha;Valor;Unidad")
                .row("Mediciones", "Sacos", past.plusDays(1), 8.4, "miles de sacos")
                .row("Mediciones", "Sacos", past.plusDays(2), 12, "bultos")
                .row("Mediciones", "Sacos", past.plusDays(3), 9_000, "Sacos")
                .sheet("Aportes", "Aportante;Origen;Valor;Fecha del compromiso;Modalidad")
                .row("Aportes", "Fondo " + fixture.mark, "Cooperación", 900, past, "Especie");

        Stage stage = fixture.importedInitiative();

        assertThat(fixture.preview(stage, workbook).path("warnings"))
                .filteredOn(it -> it.hasNonNull("question"))
                .extracting(it -> it.path("code").asString()
                        + it.path("rows")
                        + it.path("question").asString())
                .containsExactly("OTHER_UNIT[3]unit.2.3");
        JsonNode preview = workbook.upload(
                fixture.api, fixture.director, "?initiative=" + stage.initiative() + "&answer=unit.2.3:ENTRY");

        assertThat(preview.path("faults"))
                .extracting(
                        it -> it.path("sheet").asString() + " " + it.path("row").asInt())
                .containsExactlyInAnyOrder("Indicadores 3", "Mediciones 2", "Aportes 2");
        assertThat(preview.path("warnings"))
                .extracting(it -> it.path("code").asString() + it.path("rows"))
                .contains("UNUSUAL_MEASUREMENT[4]");
    }

    private void theGateIsBlocked(Stage stage) {
        assertThatThrownBy(() -> fixture.creation.workOn(stage, "decide-gate"))
                .isInstanceOfSatisfying(
                        InvalidData.class,
                        it -> assertThat(it.errors())
                                .extracting(InvalidData.Error::message)
                                .singleElement()
                                .asString()
                                .contains("autorizaría dinero"));
    }

    private TestWorkbook smallPast() {
        TestWorkbook workbook = measurement(indicator(project(new TestWorkbook(), past, "En ejecución"), past), 12);
        String funder = "Fondo " + fixture.mark;
        return plan(workbook, fixture.today.getYear(), past, "Terminada", "")
                .row("Planes", past.getYear(), past, "Junta", "Innovación", "Feria", "Ana", past, past, "Terminada", "")
                .sheet("Aportes", "Aportante;Origen;Valor;Fecha del compromiso;Proyecto")
                .row("Aportes", funder, "Cooperación", 300, past, "Marca")
                .row("Aportes", funder, "Cooperación", 500, past, "")
                .sheet("Movimientos", "Fecha;Tipo;Valor;Aportante;Proyecto;Concepto;Pagado a")
                .row("Movimientos", past, "Ingreso", 300, funder, "Marca", "Giro", "")
                .row("Movimientos", past, "Gasto", 100, funder, "Marca", "Diseño", "Estudio")
                .row("Movimientos", past, "Gasto", 50, "", "Marca", "Fotos", "Taller");
    }

    private TestWorkbook project(TestWorkbook workbook, LocalDate decided, String stage) {
        return workbook.sheet("Proyectos", PROJECT_HEADINGS)
                .row(
                        "Proyectos",
                        "Marca",
                        stage,
                        "Red de empresas",
                        "Una a una",
                        past,
                        fixture.today.plusYears(1),
                        1000,
                        400,
                        decided,
                        "Junta");
    }

    private static TestWorkbook plan(
            TestWorkbook workbook, int year, LocalDate approved, String status, Object progress) {
        LocalDate start = LocalDate.of(year, 1, 1);
        return workbook.sheet("Planes", PLAN_HEADINGS)
                .row("Planes", year, approved, "Junta", "Innovación", "Rueda", "Ana", start, start, status, progress);
    }

    private TestWorkbook indicator(TestWorkbook workbook, LocalDate baselineDay) {
        return workbook.sheet("Indicadores", INDICATOR_HEADINGS)
                .row(
                        "Indicadores",
                        "Sacos",
                        "sacos",
                        "Aumentar",
                        "Anual",
                        "Exportaciones",
                        "El cluster",
                        "Final",
                        10,
                        baselineDay,
                        20,
                        fixture.today.plusYears(1));
    }

    private TestWorkbook measurement(TestWorkbook workbook, int value) {
        return workbook.sheet("Mediciones", "Indicador;Fecha;Valor")
                .row("Mediciones", "Sacos", past.plusYears(1), value);
    }

    private String project(Stage stage, String name) {
        return projects(stage)
                .path("items")
                .valueStream()
                .filter(it -> it.path("name").asString().equals(name))
                .findFirst()
                .orElseThrow()
                .path("id")
                .asString();
    }

    private List<JsonNode> figures(Stage stage) {
        return Stream.concat(
                        Stream.of(projects(stage)),
                        Stream.of("/status", "/indicators", "/years", "/movements", "/actors")
                                .map(it -> fixture.get(stage, it)))
                .toList();
    }

    private JsonNode projects(Stage stage) {
        return fixture.money.get("/api/projects?initiative=" + stage.initiative());
    }

    private void upload(int status, UUID user, UUID initiative) {
        Answer.of(
                fixture.api.mvc(),
                status,
                multipart("/api/workbook-imports?initiative=" + initiative)
                        .file(smallPast().file())
                        .with(fixture.api.as().person(user)));
    }

    private String submit(String path) throws Exception {
        return redirect(post(path).with(csrf()).with(fixture.api.as().visitor(fixture.director)));
    }

    private String redirect(RequestBuilder request) throws Exception {
        return fixture.api
                .mvc()
                .perform(request)
                .andExpect(status().is3xxRedirection())
                .andReturn()
                .getResponse()
                .getRedirectedUrl();
    }
}
