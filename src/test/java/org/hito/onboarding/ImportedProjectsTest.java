package org.hito.onboarding;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.time.LocalDate;
import java.util.Map;
import org.hito.council.rule.Vote;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationContext;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Tests projects that a workbook has brought in at each stage, together with gates, money and the workbook's annulment. */
@HitoTest
class ImportedProjectsTest {

    @Autowired
    ApplicationContext context;

    private InitiativeImportFixture fixture;
    private LocalDate start;
    private String firm;

    @BeforeEach
    void aDirectorWithACouncil() {
        fixture = new InitiativeImportFixture(context);
        start = fixture.today.minusYears(1);
        firm = "Chocolates " + fixture.mark;
    }

    @AfterEach
    void restoreTheCouncil() {
        fixture.close();
    }

    @Test
    void aProjectThatArrivesInFormulationReachesItsGateWithAMergedContributor() {
        Stage stage = fixture.stage(importAt("Formulación"));
        fixture.creation.council(stage, Vote.APPROVE);
        String survivor = fixture.money.organisation("FIRM").path("id").asString();
        fixture.money.post(
                200, "/api/actors/" + survivor + "/merge", Map.of("other", firmId(stage), "grounds", "Son la misma."));

        fixture.creation.workOn(
                stage,
                "formulate-project",
                data -> data.path("contributions").forEach(it -> ((ObjectNode) it).put("contributor", firm)));

        assertThat(fixture.creation.openSteps(stage)).contains("decide-gate");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Idea", "Ejecución"})
    void annullingTheWorkbookLeavesNothing(String projectStage) {
        JsonNode imported = importAt(projectStage);
        Stage stage = fixture.stage(imported);

        JsonNode annulment =
                fixture.money.annul(200, "import", imported.path("import").asString());

        assertThat(annulment.path("kept")).isEmpty();
        assertThat(fixture.get(stage, "").path("annulled").asBoolean()).isTrue();
        assertThat(fixture.differences()).isEmpty();
    }

    @Test
    void aProjectStaysWithItsPledgesIfOneWasChanged() {
        JsonNode imported = importAt("Ejecución");
        fixture.money.writeOff(200, pledge(fixture.stage(imported)).path("id").asString(), 10);

        JsonNode annulment =
                fixture.money.annul(200, "import", imported.path("import").asString());

        assertThat(annulment.path("kept").findValuesAsString("type")).contains("project", "contribution");
    }

    @Test
    void aRenamedProjectStaysWithWhatItsFirmHasPaid() {
        JsonNode imported = confirm(workbookAt("Ejecución")
                .sheet("Movimientos", "Fecha;Tipo;Valor;Aportante;Proyecto;Concepto")
                .row("Movimientos", start, "Ingreso", 300, firm, "Marca", "Contrapartida"));
        Stage stage = fixture.stage(imported);
        fixture.money.post(
                200,
                "/api/records/project/" + project(stage) + "/correct",
                Map.of("data", Map.of("name", "Marca regional"), "grounds", "Faltaba una palabra."));

        JsonNode annulment =
                fixture.money.annul(200, "import", imported.path("import").asString());

        assertThat(annulment.path("kept").findValuesAsString("type")).contains("project", "contribution", "movement");
        assertThat(pledge(stage).path("received").asInt()).isEqualTo(300);
        assertThat(fixture.money
                        .get("/api/projects/" + project(stage))
                        .path("status")
                        .asString())
                .isEqualTo("ACTIVE");
        assertThat(fixture.differences()).isEmpty();
    }

    @Test
    void anIdeaCanBeAnnulledOnceItsPledgeIs() {
        Stage stage = fixture.stage(importAt("Idea"));
        String project = project(stage);
        String pledge = pledge(stage).path("id").asString();
        assertThat(fixture.money.page("/records/project/" + project + "/annul")).contains("/contributions/" + pledge);

        fixture.money.annul(200, "contribution", pledge);

        assertThat(fixture.money.page("/projects/" + project)).contains(project + "/annul\"");
        fixture.money.annul(200, "project", project);
    }

    @Test
    void aStatementHasTheReleaseFromBeforeTheImport() {
        Stage stage = fixture.stage(importAt("Ejecución"));

        JsonNode releases =
                fixture.money.get("/api/actors/" + firmId(stage) + "/statement").at("/projects/0/releases");

        assertThat(releases)
                .extracting(
                        it -> it.path("gate").asString(),
                        it -> it.path("day").asString(),
                        it -> it.path("amount").asInt())
                .containsExactly(tuple("G2", start.toString(), 400));
    }

    private String project(Stage stage) {
        return fixture.money
                .get("/api/projects?initiative=" + stage.initiative())
                .at("/items/0/id")
                .asString();
    }

    private JsonNode importAt(String stage) {
        return confirm(workbookAt(stage));
    }

    private TestWorkbook workbookAt(String stage) {
        boolean idea = stage.equals("Idea");
        return fixture.operating()
                .sheet("Actores", "Nombre de la organización;Tipo de actor;Eslabón de la cadena;Tamaño;Municipio")
                .row("Actores", firm, "Empresa", "Productos o servicios finales", "Mediana", "Neira")
                .sheet(
                        "Proyectos",
                        "Proyecto;Etapa;Tipo;Intervención;Inicio;Fin;Presupuesto;Desembolsado;Fecha de aprobación;Aprobado por")
                .row(
                        "Proyectos",
                        "Marca",
                        stage,
                        "Red de empresas",
                        "Una a una",
                        start,
                        start.plusYears(2),
                        1000,
                        idea ? "" : 400,
                        idea ? "" : start,
                        idea ? "" : "Junta")
                .sheet("Aportes", "Aportante;Origen;Valor;Fecha del compromiso;Proyecto")
                .row("Aportes", firm, "Privado", 300, start, "Marca");
    }

    private JsonNode confirm(TestWorkbook workbook) {
        return TestWorkbook.confirm(
                fixture.api, 201, fixture.director, workbook.upload(fixture.api, fixture.director, ""));
    }

    private JsonNode pledge(Stage stage) {
        return fixture.get(stage, "/funding").at("/contributions/0");
    }

    private String firmId(Stage stage) {
        return pledge(stage).at("/organisation/id").asString();
    }
}
