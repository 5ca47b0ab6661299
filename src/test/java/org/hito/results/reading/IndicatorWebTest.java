package org.hito.results.reading;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import com.jayway.jsonpath.JsonPath;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import org.hito.council.rule.Vote;
import org.hito.creation.phase.CreationFixture;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.results.indicator.Indicators;
import org.hito.results.measurement.LateMeasurements;
import org.hito.testing.Answer;
import org.hito.testing.As;
import org.hito.testing.HitoTest;
import org.hito.testing.TestClock;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.request.MockHttpServletRequestBuilder;
import org.springframework.web.util.HtmlUtils;
import tools.jackson.databind.json.JsonMapper;

/** Tests an indicator from its definition to its status, through the pages and the REST API. */
@HitoTest
class IndicatorWebTest {

    private static final String TASK = "record-measurement";
    private static final LocalDate TODAY = TestClock.today().minusDays(1);

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Autowired
    CreationFixture fixture;

    @Autowired
    LateMeasurements late;

    @Autowired
    Indicators indicators;

    @Autowired
    RateIndicators rateIndicators;

    @Autowired
    JdbcClient jdbc;

    @Test
    void anIndicatorWithoutBaselineGetsOneIsMeasuredAndRead() {
        Stage stage = fixture.registered();
        UUID director = stage.director();
        String results = "/initiatives/" + stage.initiative() + "/results";
        assertThat(page(200, get(results), director)).contains("Todavía no hay indicadores", results + "/new");

        page(422, defined(results, director).param("known", "YES"), director);
        page(302, defined(results, director).param("known", "NO"), director);

        String list = api(200, get("/api" + results.replace("results", "indicators")), director);
        String id = JsonPath.read(list, "$.items[0].id");
        assertThat(JsonPath.<String>read(list, "$.items[0].reading")).isEqualTo("NO_DATA");
        assertThat(page(200, get("/indicators/" + id), director)).contains("falta la línea base", "/baseline\"");

        String frozen = api(200, baseline(id, 10), director);
        assertThat(JsonPath.<Integer>read(frozen, "$.baseline.value")).isEqualTo(10);
        assertThat(JsonPath.<List<String>>read(frozen, "$.may")).containsExactly("measure", "aim", "change");
        api(409, baseline(id, 50), director);
        page(409, get("/indicators/" + id + "/baseline"), director);

        String file = fixture.upload(stage);
        api(422, measurement(id, TODAY.minusYears(3), 20, file), director);
        api(422, measurement(id, TODAY.plusDays(9), 20, file), director);
        api(201, measurement(id, TODAY, 20, file), director);
        api(201, measurement(id, TODAY, 55, file), director);

        String read = api(200, get("/api/indicators/" + id), director);
        assertThat(JsonPath.<String>read(read, "$.reading")).isEqualTo("ON_COURSE");
        assertThat(JsonPath.<Integer>read(read, "$.last.value"))
                .as("the later of one day holds")
                .isEqualTo(55);
        String wrong = counting(id, director, 55);
        api(201, correction(id, TODAY.minusDays(9), 60, file, wrong), director);
        api(422, correction(id, TODAY.minusDays(9), 60, file, wrong), director);
        assertThat(counting(id, director, 60)).isNotEqualTo(wrong);
        assertThat(page(200, get("/indicators/" + id), director)).doesNotContain(">55<");
        page(422, defined(results, director).param("known", "NO"), director);
        String page = page(200, get("/indicators/" + id), director);
        assertThat(page).contains("En meta", "<polyline", "evidencia.pdf", "Firmas certificadas");
        assertThat(page(200, get(results), director))
                .contains("1 de 1 indicadores", "Todavía no hay indicadores del cluster");
        assertThat(fixture.auditEvents(stage))
                .contains(
                        "results.indicator-defined",
                        "results.baseline-frozen",
                        "results.measured",
                        "results.measurement-corrected");
    }

    @Test
    void baselineChangeNeedsCouncilApprovalAndStartsANewSeries() {
        Stage stage = fixture.registered();
        UUID director = stage.director();
        String results = "/initiatives/" + stage.initiative() + "/results";
        page(302, defined(results, director).param("known", "NO"), director);
        String id = JsonPath.read(
                api(200, get("/api" + results.replace("results", "indicators")), director), "$.items[0].id");
        api(409, change(id, TODAY, 5), director);
        api(200, baseline(id, 10), director);
        api(201, measurement(id, TODAY, 55, fixture.upload(stage)), director);

        api(422, change(id, TODAY.minusYears(2), 5), director);
        String asked = api(200, change(id, TODAY, 5), director);
        assertThat(JsonPath.<Integer>read(asked, "$.baseline.value")).isEqualTo(10);
        assertThat(JsonPath.<List<String>>read(asked, "$.may")).doesNotContain("change");
        api(409, change(id, TODAY, 5), director);
        assertThat(page(200, get("/indicators/" + id), director)).contains("está en estudio del consejo", "/rounds/");

        fixture.council(stage, Vote.APPROVE);

        String adopted = api(200, get("/api/indicators/" + id), director);
        assertThat(JsonPath.<Integer>read(adopted, "$.series")).isEqualTo(2);
        assertThat(JsonPath.<Integer>read(adopted, "$.baseline.value")).isEqualTo(5);
        assertThat(JsonPath.<Object>read(adopted, "$.last")).isNull();
        assertThat(rateIndicators.read(indicators.ofTask(UUID.fromString(id))).replacedSince(TODAY))
                .singleElement()
                .satisfies(it -> assertThat(it.reading()).isEqualTo(Reading.ON_COURSE))
                .satisfies(it -> assertThat(it.last().value()).isEqualByComparingTo("55"));
        assertThat(page(200, get("/indicators/" + id), director)).contains("course-break", "Nueva línea base");

        api(200, change(id, TODAY, 9), director);
        fixture.council(stage, Vote.REJECT);
        assertThat(JsonPath.<Integer>read(api(200, get("/api/indicators/" + id), director), "$.baseline.value"))
                .isEqualTo(5);
        assertThat(fixture.auditEvents(stage))
                .contains("results.baseline-change-adopted", "results.baseline-change-refused");
    }

    @Test
    void aVoteOnAnotherBaselineEndsWithItsInitiative() {
        Stage stage = fixture.registered();
        UUID director = stage.director();
        String initiative = "/initiatives/" + stage.initiative();
        page(302, defined(initiative + "/results", director).param("known", "NO"), director);
        String id = JsonPath.read(api(200, get("/api" + initiative + "/indicators"), director), "$.items[0].id");
        api(200, baseline(id, 10), director);
        api(200, change(id, TODAY, 5), director);
        MockHttpServletRequestBuilder tasks = get("/api/tasks?initiative=" + stage.initiative());
        UUID chair = fixture.chair(stage);
        assertThat(JsonPath.<List<Object>>read(api(200, tasks, chair), "$.items"))
                .hasSize(1);

        api(
                200,
                post("/api" + initiative + "/withdraw")
                        .contentType("application/json")
                        .content("{\"grounds\":\"Nadie la sostiene\"}"),
                director);

        assertThat(JsonPath.<List<Object>>read(api(200, tasks, chair), "$.items"))
                .isEmpty();
    }

    @Test
    void targetsAreAddedForLaterDaysOnly() {
        Stage stage = fixture.registered();
        UUID director = stage.director();
        String results = "/initiatives/" + stage.initiative() + "/results";
        page(302, defined(results, director).param("known", "NO"), director);
        String id = JsonPath.read(
                api(200, get("/api" + results.replace("results", "indicators")), director), "$.items[0].id");

        assertThat(api(422, targets(id, TODAY.plusMonths(3)), director)).contains("targets[0].by");
        assertThat(JsonPath.<List<Object>>read(api(200, targets(id, TODAY.plusYears(2)), director), "$.targets"))
                .hasSize(2);
    }

    @Test
    void aLateMeasurementIsATaskUntilSomebodyMeasures() {
        Stage stage = fixture.registered();
        UUID director = stage.director();
        String results = "/initiatives/" + stage.initiative() + "/results";
        page(302, defined(results, director).param("known", "NO"), director);
        page(302, defined(results, "Talleres en red", director).param("known", "NO"), director);
        jdbc.sql("UPDATE initiative SET status = 'OPERATING' WHERE id = ?")
                .param(stage.initiative())
                .update();
        late.openOverdueTasks();
        assertThat(fixture.openSteps(stage)).doesNotContain(TASK);

        jdbc.sql("UPDATE results_indicator SET defined_at = defined_at - interval '2 years' WHERE initiative = ?")
                .param(stage.initiative())
                .update();
        late.openOverdueTasks();
        late.openOverdueTasks();
        assertThat(fixture.openSteps(stage)).filteredOn(TASK::equals).hasSize(2);

        fixture.workOn(stage, TASK);
        assertThat(fixture.openSteps(stage)).containsOnlyOnce(TASK);

        String list = api(200, get("/api" + results.replace("results", "indicators")), director);
        for (String id : JsonPath.<List<String>>read(list, "$.items[*].id")) {
            api(201, measurement(id, TODAY, 20, fixture.upload(stage)), director);
        }
        assertThat(fixture.openSteps(stage)).doesNotContain(TASK);
    }

    @Test
    void anImplausibleMeasurementIsAskedAboutInFormsAndImports() {
        Stage stage = fixture.registered();
        UUID director = stage.director();
        String id = percentage(stage);
        String file = fixture.upload(stage);

        assertThat(page(200, typed("/indicators/" + id + "/measurements", "325,5 millones"), director))
                .contains("nunca ha pasado de 100", "_warned");
        assertThat(api(200, get("/api/indicators/" + id), director)).contains("NO_DATA");
        assertThat(api(201, measurement(id, TODAY, 100, file), director)).doesNotContain("warnings");
        assertThat(api(201, measurement(id, TODAY, 101, file), director)).contains("PERCENTAGE_ABOVE_100");
        assertThat(api(201, measurement(id, TODAY, 2, file), director)).contains("UNUSUAL_MEASUREMENT");
        MockHttpServletRequestBuilder lines = post("/api/initiatives/" + stage.initiative() + "/measurements")
                .contentType("application/json")
                .content("{\"text\":\"Cobertura;%s;120\"}".formatted(TODAY.minusDays(1)));
        assertThat(api(200, lines, director)).contains("OUTLIER");
        assertThat(api(201, measurement(id, TODAY, 130, file), director))
                .as("the series has been above 100")
                .doesNotContain("warnings");
    }

    @Test
    void aTaskRecordsAnImplausibleMeasurementOnlyAfterConfirmation() {
        Stage stage = fixture.registered();
        String id = percentage(stage);
        jdbc.sql("UPDATE initiative SET status = 'OPERATING' WHERE id = ?")
                .param(stage.initiative())
                .update();
        jdbc.sql("UPDATE results_indicator SET defined_at = defined_at - interval '2 years' WHERE initiative = ?")
                .param(stage.initiative())
                .update();
        late.openOverdueTasks();
        String task = "/tasks/"
                + fixture.open(stage)
                        .get(fixture.openSteps(stage).indexOf(TASK))
                        .id();

        String asked = page(200, typed(task, "325"), stage.director());
        assertThat(fixture.openSteps(stage)).contains(TASK);
        String doubt = HtmlUtils.htmlUnescape(
                asked.split("name=\"_warned\" value=\"")[1].split("\"")[0]);
        page(200, typed(task, "325").param("_warned", doubt), stage.director());
        page(200, typed(task, "326").param("_warned", doubt).param("_action", "anyway"), stage.director());
        page(302, typed(task, "325").param("_warned", doubt).param("_action", "anyway"), stage.director());

        assertThat(JsonPath.<Integer>read(api(200, get("/api/indicators/" + id), stage.director()), "$.last.value"))
                .isEqualTo(325);
    }

    /** An indicator in per cent with a target of 100 and a baseline of 40, which is older than any record may be. */
    private String percentage(Stage stage) {
        String results = "/initiatives/" + stage.initiative() + "/results";
        page(302, defined(results, "Cobertura", "%", stage.director()).param("known", "NO"), stage.director());
        String id = JsonPath.read(
                api(200, get("/api" + results.replace("results", "indicators")), stage.director()), "$.items[0].id");
        String baseline = "\"baseline\":40,\"baselineDate\":\"1973-10-24\",\"baselineSource\":\"Censo\"";
        assertThat(api(200, sent("/api/indicators/" + id + "/baseline", baseline), stage.director()))
                .doesNotContain("warnings");
        return id;
    }

    private static MockHttpServletRequestBuilder typed(String path, String value) {
        return post(path).param("day", TODAY.toString()).param("value", value).param("source", "Encuesta");
    }

    @Test
    void measurementsComeFromASpreadsheetAllOrNone() {
        Stage stage = fixture.registered();
        UUID director = stage.director();
        String results = "/initiatives/" + stage.initiative() + "/results";
        page(302, defined(results, director).param("known", "NO"), director);
        String path = "/api/initiatives/" + stage.initiative() + "/measurements";
        Function<String, MockHttpServletRequestBuilder> lines = text -> post(path)
                .contentType("application/json")
                .content(JsonMapper.shared().writeValueAsString(Map.of("text", text)));
        String good = "Indicador\tFecha\tValor\tFuente\nfirmas certificadas\t" + TODAY + "\t1.250,5\n";

        String refused = api(422, lines.apply(good + "Otro\t31/02/2026\tmucho\n"), director);
        assertThat(refused).contains("lines[2].indicator", "lines[2].day", "lines[2].value");
        api(422, lines.apply(" "), director);
        assertThat(api(200, lines.apply(good), director)).startsWith("{\"recorded\":1,\"import\":");

        String list = api(200, get("/api" + results.replace("results", "indicators")), director);
        assertThat(JsonPath.<Double>read(list, "$.items[0].last.value")).isEqualTo(1250.5);
        String sent = "{\"text\":\"Firmas certificadas;%s;7;Censo\"}".formatted(TODAY);
        assertThat(api(200, post(path).contentType("application/json").content(sent), director))
                .contains("\"recorded\":1", "OUTLIER");
        api(403, post(path).contentType("application/json").content(sent), fixture.chair(stage));
    }

    @Test
    void advisersAndCouncilCanReadAnIndicatorAndItsEvidenceButOutsidersCannot() {
        Stage stage = fixture.registered();
        UUID adviser = fixture.adviser(stage);
        String results = "/initiatives/" + stage.initiative() + "/results";
        page(302, defined(results, stage.director()).param("known", "NO"), stage.director());
        String id = JsonPath.read(
                api(200, get("/api" + results.replace("results", "indicators")), adviser), "$.items[0].id");
        String file = fixture.upload(stage);
        api(404, get("/api/documents/" + file), adviser);
        api(201, measurement(id, TODAY, 20, file), stage.director());

        for (UUID reader : List.of(adviser, fixture.chair(stage))) {
            assertThat(page(200, get("/indicators/" + id), reader))
                    .contains("Firmas certificadas", "evidencia.pdf")
                    .doesNotContain("Registrar una medición", "Fijar la línea base");
            api(200, get("/api/documents/" + file), reader);
            api(403, measurement(id, TODAY, 20, file), reader);
            api(403, get("/api/forms/define-indicator?initiative=" + stage.initiative()), reader);
        }
        UUID stranger = fixture.registered().director();
        page(404, get("/indicators/" + id), stranger);
        api(404, measurement(id, TODAY, 20, file), stranger);
        api(404, get("/api/forms/record-measurement?about=" + id), stranger);
    }

    /** Returns the id of the only measurement that counts. */
    private String counting(String id, UUID director, int value) {
        String all = api(200, get("/api/indicators/" + id + "/measurements"), director);
        assertThat(JsonPath.<List<Integer>>read(all, "$.items[*].value")).containsExactly(value);
        return JsonPath.read(all, "$.items[0].id");
    }

    private MockHttpServletRequestBuilder defined(String results, UUID director) {
        return defined(results, "Firmas certificadas", director);
    }

    private MockHttpServletRequestBuilder defined(String results, String name, UUID director) {
        return defined(results, name, "empresas", director);
    }

    private MockHttpServletRequestBuilder defined(String results, String name, String unit, UUID director) {
        String form = api(200, get("/api/forms/define-indicator?initiative=" + results.split("/")[2]), director);
        return post(results + "/new")
                .param("subject", "INITIATIVE")
                .param("name", name)
                .param("unit", unit)
                .param("direction", "UP")
                .param("area", "FIRMS")
                .param("level", "FINAL")
                .param("source", "Encuesta anual")
                .param("responsible", JsonPath.<String>read(form, "$.data.responsible"))
                .param("frequency", "YEARLY")
                .param("targets[0].value", "100")
                .param("targets[0].by", TODAY.plusYears(1).toString())
                .param("_action", "complete");
    }

    private static MockHttpServletRequestBuilder baseline(String id, int value) {
        return sent(
                "/api/indicators/" + id + "/baseline",
                "\"baseline\":%d,\"baselineDate\":\"%s\",\"baselineSource\":\"Encuesta\""
                        .formatted(value, TODAY.minusYears(1)));
    }

    private static MockHttpServletRequestBuilder change(String id, LocalDate day, int value) {
        return sent(
                "/api/indicators/" + id + "/baseline-changes",
                "\"baseline\":%d,\"baselineDate\":\"%s\",\"baselineSource\":\"Censo\",\"grounds\":\"La fuente cambió\",%s"
                        .formatted(value, day, target(TODAY.plusYears(1))));
    }

    private static MockHttpServletRequestBuilder targets(String id, LocalDate by) {
        return sent("/api/indicators/" + id + "/targets", target(by));
    }

    private static String target(LocalDate by) {
        return "\"targets\":[{\"value\":200,\"by\":\"%s\"}]".formatted(by);
    }

    private static MockHttpServletRequestBuilder measurement(String id, LocalDate day, int value, String file) {
        return sent(
                "/api/indicators/" + id + "/measurements",
                "\"day\":\"%s\",\"value\":%d,\"source\":\"Encuesta\",\"evidence\":[\"%s\"]"
                        .formatted(day, value, file));
    }

    private static MockHttpServletRequestBuilder correction(
            String id, LocalDate day, int value, String file, String wrong) {
        return sent(
                "/api/indicators/" + id + "/measurements",
                "\"day\":\"%s\",\"value\":%d,\"source\":\"Encuesta\",\"evidence\":[\"%s\"],\"corrects\":\"%s\""
                        .formatted(day, value, file, wrong));
    }

    private static MockHttpServletRequestBuilder sent(String path, String data) {
        return post(path).contentType("application/json").content("{\"data\":{" + data + "}}");
    }

    private String api(int status, MockHttpServletRequestBuilder request, UUID person) {
        return Answer.of(mvc, status, request.with(as.person(person)));
    }

    private String page(int status, MockHttpServletRequestBuilder request, UUID person) {
        return Answer.of(mvc, status, request.with(as.visitor(person)).accept("text/html"));
    }
}
