package org.hito.journey;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.put;

import com.jayway.jsonpath.JsonPath;
import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import org.assertj.core.api.AbstractStringAssert;
import org.hito.audit.Forgeries;
import org.hito.audit.RecordCheck;
import org.hito.council.rule.Vote;
import org.hito.creation.phase.CreationFixture;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.form.SchemaClient;
import org.hito.initiative.InitiativeStatus;
import org.hito.organisation.register.KnownFirm;
import org.hito.platform.community.CommunityCalendar;
import org.hito.testing.Answer;
import org.hito.testing.As;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.request.MockHttpServletRequestBuilder;
import org.springframework.transaction.support.TransactionTemplate;
import tools.jackson.databind.node.ObjectNode;

/**
 * Tests the page that answers the standard questions of the chamber's cluster method, such as how an initiative is
 * evaluated. After one closed year, an adviser must see there what the team recorded.
 */
@HitoTest
@TestInstance(Lifecycle.PER_CLASS)
class QuestionsOfTheMethodTest {

    private static final UUID NOBODY = new UUID(0, 0);

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Autowired
    CreationFixture fixture;

    @Autowired
    CommunityCalendar calendar;

    private Stage stage = new Stage(NOBODY, NOBODY, new SchemaClient(""));
    private UUID adviser = NOBODY;
    private String path = "";
    private int year;

    @BeforeAll
    void aYearGoesByAndAnotherBegins() {
        stage = fixture.registered();
        path = "/initiatives/" + stage.initiative();
        year = calendar.today().getYear();
        while (fixture.initiative(stage).status() != InitiativeStatus.OPERATING) {
            fixture.completeAllSteps(stage);
            fixture.council(stage, Vote.APPROVE);
        }
        fixture.workOn(stage, "plan-year", data -> {
            data.put("goal", "Que los talleres vendan fuera");
            ((ObjectNode) data.path("actions").get(0)).put("axis", "INNOVATION").put("name", "Abrir un laboratorio");
        });
        fixture.council(stage, Vote.APPROVE);
        fixture.workUntil(stage, "review-factors");
        fixture.workOn(
                stage,
                "review-factors",
                data -> ((ObjectNode) data.path("factors").get(3))
                        .put("rating", "POOR")
                        .put("evidence", "El programa se quedó sin presupuesto"));
        firmMeasured();
        fixture.workOn(
                stage, "evaluate-year", data -> data.put("results", "Doce talleres venden por primera vez fuera"));
        fixture.workOn(stage, "report-year");
        fixture.council(stage, Vote.APPROVE);
        adviser = fixture.advisers(stage, 9).get(0);
        fixture.workOn(stage, "plan-year");
    }

    @Test
    void yearPageListsEarlierClosedYears() {
        page(path + "/years/" + (year + 1)).contains("Todos los años", ">" + year + "<", "Finalizado");
    }

    @Test
    void continuityPagesShowPlansGovernmentsAndSupportingInstitutions() {
        record(
                path + "/continuity",
                "{\"kind\":\"PLAN\",\"name\":\"Plan de desarrollo regional\",\"ends\":\"%d-12-31\"}"
                        .formatted(year + 2));

        page(path + "/continuity").contains("Plan de desarrollo regional", "Gobierno nacional");
        page(path + "/drill?institution=Entidad 2").contains("Entidad 2");
    }

    @Test
    void yearPagesShowSustainabilityFactorsAndTheActionToStrengthenThem() {
        page(path + "/years/" + year)
                .contains("Factores de sostenibilidad", "El programa se quedó sin presupuesto", "Débil");
        page(path + "/years/" + (year + 1)).contains("Fortalecer");
    }

    @Test
    void servicePagesShowServicesAndDeliveryNotes() {
        String service = made("/services", """
                "initiative":"%s","name":"Primer envío al exterior","line":"MARKET_ACCESS","charging":"FREE","description":"Con quien ya exporta"
                """.formatted(stage.initiative()));
        String firm = made("/actors", "\"name\":\"Taller %s\",%s".formatted(UUID.randomUUID(), KnownFirm.JSON));
        made("/service-deliveries", """
                "service":"%s","firm":"%s","day":"%s","notes":"Vendió doce millones en Quito"
                """.formatted(service, firm, calendar.today()));

        page(path + "/services").contains("Primer envío al exterior");
        page("/services/" + service).contains("Vendió doce millones en Quito");
    }

    @Test
    void yearsAndIndicatorPagesShowProgressAndBaseline() {
        String exports = indicator("INITIATIVE", "Talleres que exportan");

        page(path + "/years").contains("Plan", "Talleres que exportan", "En meta", "van en meta");
        page("/indicators/" + exports).contains("Línea base", "Censo de talleres", "Final");
    }

    @Test
    void resultsAndYearPagesShowTheEvaluationDesign() {
        String design = """
                {"data":{"initiativeWhat":"La red de compras","initiativeCriteria":"Que dure","initiativeBaseline":"Censo de talleres",
                  "initiativeLevel":"FINAL","clusterWhat":"El empleo formal","clusterCriteria":"Que dure",
                  "clusterBaseline":"Censo de talleres","clusterLevel":"FINAL"}}
                """;
        Answer.of(
                mvc,
                200,
                put("/api" + path + "/evaluation-design")
                        .contentType("application/json")
                        .content(design)
                        .with(as.person(stage.director())));

        page(path + "/results").contains("hasta resultados finales");
        page(path + "/years/" + (year + 1))
                .contains("Diseño de la evaluación", "La red de compras", "El empleo formal");
    }

    @Test
    void yearPageAndReportSayWhenDataAreInsufficientToCompareFirms() {
        String told = "Datos insuficientes: hay datos de 0 que participaron y de 1 que no";

        page(path + "/years/" + year).contains("Ventas por taller", told);
        page(path + "/years/" + year + "/papers/2").contains("Informe al consejo", "Ventas por taller", told);
    }

    @Test
    void resultsPageSeparatesInitiativeAndClusterIndicators() {
        indicator("INITIATIVE", "Talleres certificados");
        indicator("CLUSTER", "Empleo de la cadena");

        String results = read(path + "/results");
        int cluster = results.indexOf("id=\"CLUSTER-title\"");
        assertThat(results.substring(0, cluster))
                .contains("Talleres certificados")
                .doesNotContain("Empleo de la cadena");
        assertThat(results.substring(cluster)).contains("Empleo de la cadena").doesNotContain("Talleres certificados");
    }

    @Test
    void yearPageShowsActionsWithTheirTheme() {
        page(path + "/years/" + year).contains("Abrir un laboratorio", "Innovación");
    }

    @Test
    void representationIsListedAndForgedVersionsAreDetected(
            @Autowired RecordCheck records, @Autowired JdbcTemplate jdbc, @Autowired TransactionTemplate transaction) {
        made(path + "/representation", """
                "topic":"Arancel del hilo","forum":"Ministerio de Comercio","mandate":"El Consejo Asesor",
                "generalInterest":"Toda la cadena compra más barato","position":"Bajarlo a la mitad","outcome":"UNDER_WAY"
                """);

        page(path + "/representation").contains("Arancel del hilo", "Ministerio de Comercio");
        String forged =
                "INSERT INTO operation_representation SELECT id, version + 1, initiative, 'Otro', forum, mandate,"
                        + " general_interest, position, meetings, outcome, result, evidence, person, at"
                        + " FROM operation_representation";
        List<String> missed = transaction.execute(status -> Forgeries.missed(records, jdbc, "representation", forged));
        assertThat(missed).as("forgeries that the audit does not find").isEmpty();
    }

    @Test
    void communicationsPageShowsAudienceChannelMessageAndReach() {
        made(path + "/communications", """
                "audience":"ECONOMIC_PRESS","means":["INTERVIEWS"],"told":"Qué cambia para la región","day":"%s","reach":4200
                """.formatted(calendar.today()));

        page(path + "/communications")
                .contains("Prensa económica", "Entrevistas", "Qué cambia para la región", "4.200");
    }

    @Test
    void agreementPageShowsTheMembersRightsAndDuties() {
        Answer.of(
                mvc,
                200,
                sent(path + "/agreement", "\"text\":\"Nadie paga por entrar y todos aportan datos\"")
                        .with(as.person(stage.director())));

        page(path + "/agreement").contains("Derechos y deberes", "Nadie paga por entrar y todos aportan datos");
    }

    @Test
    void directionAndFoundingPagesShowTheTeamCouncilAndGroups() {
        page(path + "/direction").contains("Equipo", "Profesional", "Secretaría");
        page(path + "/founding")
                .contains("Consejo Promotor", "9 de 9 puestos tienen titular", "Dirección", "Grupos de trabajo");
    }

    @Test
    void foundingPageShowsTheDirectorAndTheRequiredProfile() {
        page(path + "/founding").contains("director, del", "Estudios relacionados con la actividad");
    }

    @Test
    void advisoryCouncilPageListsItsFirmsAndPosts() {
        String body = "/bodies/" + fixture.initiative(stage).advisoryBody();

        assertThat(read(body).split("Empresa asesora \\d", -1)).hasSizeGreaterThan(9);
        page(body).contains("Gerente");
    }

    @Test
    void yearPageShowsTheResultsForFirms() {
        page(path + "/years/" + year)
                .contains("Resultados para las empresas", "Doce talleres venden por primera vez fuera");
    }

    private void firmMeasured() {
        indicator("CLUSTER", "Ventas por taller");
        String firm = "Taller " + UUID.randomUUID();
        made("/actors", "\"name\":\"%s\",\"kind\":\"FIRM\"".formatted(firm));
        Answer.of(
                mvc,
                200,
                post("/api" + path + "/measurements")
                        .contentType("application/json")
                        .content("{\"text\":\"Ventas por taller;%s;40;;%s\"}".formatted(calendar.today(), firm))
                        .with(as.person(stage.director())));
    }

    /** Creates an indicator that has reached its target to date. */
    private String indicator(String subject, String name) {
        LocalDate today = calendar.today();
        String form = Answer.of(
                mvc,
                200,
                get("/api/forms/define-indicator?initiative=" + stage.initiative())
                        .with(as.person(stage.director())));
        String id = made(path + "/indicators", """
                "subject":"%s","name":"%s","unit":"talleres","direction":"UP","area":"EXPORTS","level":"FINAL","source":"Encuesta",
                "responsible":"%s","frequency":"YEARLY","known":"YES","baseline":10,"baselineDate":"%s",
                "baselineSource":"Censo de talleres","targets":[{"value":30,"by":"%s"}]
                """.formatted(
                        subject,
                        name,
                        JsonPath.<String>read(form, "$.data.responsible"),
                        today.minusYears(1),
                        today.plusYears(1)));
        made(
                "/indicators/" + id + "/measurements",
                "\"day\":\"%s\",\"value\":22,\"source\":\"Encuesta\"".formatted(today));
        return id;
    }

    private String made(String to, String data) {
        return JsonPath.read(Answer.of(mvc, 201, sent(to, data).with(as.person(stage.director()))), "$.id");
    }

    private void record(String to, String json) {
        Answer.of(mvc, 201, post("/api" + to).with(as.person(stage.director())), json);
    }

    private static MockHttpServletRequestBuilder sent(String to, String data) {
        return post("/api" + to).contentType("application/json").content("{\"data\":{" + data + "}}");
    }

    private AbstractStringAssert<?> page(String at) {
        return assertThat(read(at)).as(at);
    }

    private String read(String at) {
        return Answer.of(mvc, 200, get(at).with(as.visitor(adviser)).accept("text/html"));
    }
}
