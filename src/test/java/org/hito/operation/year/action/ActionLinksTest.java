package org.hito.operation.year.action;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.delete;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import com.jayway.jsonpath.JsonPath;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import org.hito.creation.phase.CreationFixture;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.operation.plan.StrategicAxis;
import org.hito.operation.plan.YearAction;
import org.hito.operation.plan.YearActions;
import org.hito.platform.MovableClock;
import org.hito.results.start.StartingPoint;
import org.hito.results.start.StartingPoints;
import org.hito.testing.Answer;
import org.hito.testing.As;
import org.hito.testing.HitoTest;
import org.hito.testing.SendsTwice;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.request.MockHttpServletRequestBuilder;

/**
 * Tests reporting progress on an annual plan's actions: an action needs a starting value for its indicator, and its
 * owner can report through a secret link without an account.
 */
@HitoTest
@ExtendWith(SendsTwice.class)
class ActionLinksTest {

    private static final int YEAR = 2031;

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Autowired
    CreationFixture fixture;

    @Autowired
    YearActions actions;

    @Autowired
    StartingPoints points;

    @Autowired
    JdbcClient jdbc;

    @Autowired
    MovableClock clock;

    @Test
    void actionNeedsABaselineToStartAndThePageLinksToItsForm() {
        Stage stage = fixture.registered();
        YearAction network = planned("Crear la red", "Talleres en red");
        YearAction fair = planned("Ir a la feria", "Contactos").startingFrom(BigDecimal.valueOf(4));
        String year = begun(stage, List.of(network, fair.waitingFor(List.of(network.id()))));
        String page = year + "/actions/" + network.id();

        assertThat(page(422, post(page).param("progress", "10"), stage))
                .contains("falta la línea base de «Talleres en red»", "/results/new");
        String results = "/initiatives/" + stage.initiative() + "/results";
        assertThat(page(200, get(results), stage)).contains("Indicadores del plan sin definir", "Talleres en red");
        assertThat(page(200, get(results + "/new").param("name", "Talleres en red (talleres)"), stage))
                .contains("value=\"Talleres en red (talleres)\"", "value=\"talleres\"");
        page(302, post(page).param("progress", "0").param("note", "Hay local"), stage);
        assertThat(page(200, get(year), stage)).contains("Empieza cuando termina: Crear la red", "Hay local");

        page(302, post(year + "/actions/" + fair.id()).param("progress", "10"), stage);
        assertThat(points.of(fair.id()))
                .singleElement()
                .satisfies(it -> assertThat(it.value()).isEqualByComparingTo("4"))
                .extracting(StartingPoint::source)
                .isEqualTo("Plan del año 2031");

        measured(stage, "Talleres en red");
        page(302, post(page).param("progress", "10"), stage);
        assertThat(points.of(network.id())).extracting(StartingPoint::source).containsExactly("Censo");
        assertThat(page(200, get(page), stage)).contains("»: 7");

        jdbc.sql("UPDATE operation_year SET status = 'REPORTED' WHERE initiative = ?")
                .param(stage.initiative())
                .update();
        assertThat(page(200, get(page), stage))
                .contains("El informe del año 2031 ya se presentó al consejo", "Crear la red")
                .doesNotContain("Guardar el avance");
    }

    @Test
    void ownerWithoutAnAccountReportsOneActionByLinkUntilTheLinkIsRevoked() {
        Stage stage = fixture.registered();
        YearAction study = planned("Hacer el estudio", null);
        YearAction other = planned("Otra cosa secreta", null);
        String api = "/api" + begun(stage, List.of(study, other)) + "/actions/" + study.id();
        Answer.of(
                mvc,
                404,
                post(api + "/link").with(as.person(fixture.registered().director())));

        String first = made(api, stage);
        String link = made(api, stage);
        assertThat(jdbc.sql("SELECT encode(hash, 'escape') FROM operation_action_link WHERE action = ?")
                        .param(study.id())
                        .query(String.class)
                        .single())
                .doesNotContain(link.substring(link.lastIndexOf('/') + 1));
        Answer.of(mvc, 404, get(first).accept("text/html"));

        String shown = Answer.of(mvc, 200, get(link).accept("text/html"));
        assertThat(shown).contains("Hacer el estudio", "Ana Ruiz").doesNotContain("Otra cosa secreta");
        assertThat(actions.of(year(stage))).isNotEmpty().allMatch(YearAction::ahead);

        Answer.of(mvc, 422, post(link).param("progress", "120").accept("text/html"));
        Answer.of(
                mvc,
                200,
                post(link)
                        .param("progress", "40")
                        .param("note", "Van doce visitas")
                        .accept("text/html"));
        assertThat(actions.of(year(stage)))
                .extracting(YearAction::progress, YearAction::note)
                .containsExactly(
                        org.assertj.core.api.Assertions.tuple(40, "Van doce visitas"),
                        org.assertj.core.api.Assertions.tuple(0, null));
        String history = Answer.of(
                mvc,
                200,
                get("/api/initiatives/" + stage.initiative() + "/history?limit=200")
                        .with(as.person(stage.director())));
        assertThat(history).contains("Ana Ruiz reportó con su enlace el avance de «Hacer el estudio»: 40 %.");

        Answer.of(mvc, 204, delete(api + "/link").with(as.person(stage.director())));
        Answer.of(mvc, 404, post(link).param("progress", "50").accept("text/html"));
        String last = made(api, stage);
        Answer.of(mvc, 200, post(last).param("progress", "100").accept("text/html"));
        assertThat(Answer.of(mvc, 200, get(last).accept("text/html")))
                .as("a slip can be put right")
                .contains("100");
    }

    @Test
    void onlyACompletedActionCanHaveAPastEndDate() {
        Stage stage = fixture.registered();
        YearAction study = planned("Hacer el estudio", null);
        String path = "/api" + begun(stage, List.of(study)) + "/actions/" + study.id();
        clock.moveTo(Instant.parse(YEAR + "-05-10T15:00:00Z"));
        String told = "{\"progress\":%d,\"end\":\"" + YEAR + "-05-02\",\"grounds\":\"Faltó el proveedor\"}";

        Answer.of(mvc, 422, post(path).with(as.person(stage.director())), told.formatted(50));
        Answer.of(mvc, 200, post(path).with(as.person(stage.director())), told.formatted(100));

        assertThat(actions.of(year(stage))).extracting(YearAction::end).containsExactly(LocalDate.of(YEAR, 5, 2));
    }

    @Test
    void startingBeforeAPredecessorEndsIsAllowedAndAudited() {
        Stage stage = fixture.registered();
        YearAction study = planned("Hacer el estudio", null);
        YearAction byPage = planned("Abrir el local", null).waitingFor(List.of(study.id()));
        YearAction byLink = planned("Contratar", null).waitingFor(List.of(study.id()));
        YearAction byApi = planned("Comprar", null).waitingFor(List.of(study.id()));
        String year = begun(stage, List.of(study, byPage, byLink, byApi));
        String link = made("/api" + year + "/actions/" + byLink.id(), stage);

        String warned = "Según el plan, empieza cuando termine: Hacer el estudio";
        assertThat(page(200, get(year + "/actions/" + byPage.id()), stage)).contains(warned);
        assertThat(Answer.of(mvc, 200, get(link).accept("text/html"))).contains(warned);

        page(302, post(year + "/actions/" + byPage.id()).param("progress", "10"), stage);
        Answer.of(mvc, 200, post(link).param("progress", "20").accept("text/html"));
        Answer.of(
                mvc,
                200,
                post("/api" + year + "/actions/" + byApi.id()).with(as.person(stage.director())),
                "{\"progress\":30}");

        assertThat(page(200, get(year), stage)).contains("Empezó antes de que terminara: Hacer el estudio");
        String told = Answer.of(
                mvc,
                200,
                get("/api/initiatives/" + stage.initiative() + "/years").with(as.person(stage.director())));
        assertThat(JsonPath.<List<List<String>>>read(told, "$.items[0].actions[1:].notAwaited"))
                .hasSize(3)
                .allMatch(it -> it.equals(List.of(study.id().toString())));
        assertThat(fixture.auditEvents(stage))
                .filteredOn("operation.action-did-not-wait"::equals)
                .hasSize(3);
    }

    private String made(String api, Stage stage) {
        String address =
                JsonPath.read(Answer.of(mvc, 201, post(api + "/link").with(as.person(stage.director()))), "$.address");
        return address.substring(address.indexOf("/progress/"));
    }

    private static YearAction planned(String name, String indicator) {
        return YearAction.planned(
                StrategicAxis.INNOVATION,
                name,
                "Acta",
                "Ana Ruiz",
                LocalDate.of(YEAR, 2, 1),
                LocalDate.of(YEAR, 6, 30),
                false,
                null,
                indicator);
    }

    /** Makes the initiative operating, with this plan approved by the council. Returns the year's path. */
    private String begun(Stage stage, List<YearAction> plan) {
        jdbc.sql("UPDATE initiative SET status = 'OPERATING' WHERE id = ?")
                .param(stage.initiative())
                .update();
        UUID year = UUID.randomUUID();
        jdbc.sql("INSERT INTO operation_year (id, initiative, year, status, first_quarter, goal, begun_at, approved_at)"
                        + " VALUES (?, ?, ?, 'APPROVED', 1, 'Vender juntos', past_change(), past_change())")
                .params(year, stage.initiative(), YEAR)
                .update();
        actions.plan(year, plan);
        return "/initiatives/" + stage.initiative() + "/years/" + YEAR;
    }

    private UUID year(Stage stage) {
        return jdbc.sql("SELECT id FROM operation_year WHERE initiative = ?")
                .param(stage.initiative())
                .query(UUID.class)
                .single();
    }

    private void measured(Stage stage, String name) {
        String form = Answer.of(
                mvc,
                200,
                get("/api/forms/define-indicator?initiative=" + stage.initiative())
                        .with(as.person(stage.director())));
        Answer.of(
                mvc,
                201,
                post("/api/initiatives/" + stage.initiative() + "/indicators")
                        .contentType("application/json")
                        .content("""
                                {"data":{"subject":"INITIATIVE","name":"%s","unit":"talleres","direction":"UP","area":"FIRMS",
                                "level":"FINAL","source":"Censo","responsible":"%s","frequency":"YEARLY","known":"YES",
                                "baseline":7,"baselineDate":"2025-12-31","baselineSource":"Censo",
                                "targets":[{"value":90,"by":"2199-01-01"}]}}
                                """.formatted(name, JsonPath.<String>read(form, "$.data.responsible")))
                        .with(as.person(stage.director())));
    }

    private String page(int status, MockHttpServletRequestBuilder request, Stage stage) {
        return Answer.of(mvc, status, request.with(as.visitor(stage.director())).accept("text/html"));
    }
}
