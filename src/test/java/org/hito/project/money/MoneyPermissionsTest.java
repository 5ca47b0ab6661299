package org.hito.project.money;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import com.jayway.jsonpath.JsonPath;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.hito.creation.phase.CreationFixture;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.project.register.Budget;
import org.hito.project.register.ExpectedResult;
import org.hito.project.register.GateOutcome;
import org.hito.project.register.Idea;
import org.hito.project.register.Intervention;
import org.hito.project.register.Project;
import org.hito.project.register.ProjectKind;
import org.hito.project.register.Projects;
import org.hito.project.register.Proposal;
import org.hito.testing.Answer;
import org.hito.testing.As;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.hito.testing.HitoTest;
import org.hito.testing.TestClock;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.request.MockHttpServletRequestBuilder;

/** Checks that every money command that the pages and the REST API offer succeeds, and every other is rejected. */
@HitoTest
@AtDepth(Depth.CI)
class MoneyPermissionsTest {

    private static final Instant NOW = Instant.parse("2026-03-04T15:00:00Z");
    private static final String TODAY = TestClock.today().toString();

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Autowired
    CreationFixture fixture;

    @Autowired
    Projects projects;

    @Autowired
    JdbcClient jdbc;

    private Stage stage;
    private UUID project;

    @BeforeEach
    void aProjectWithTenPesosOfItsOwn() {
        stage = fixture.registered();
        project = fixture.as(
                stage.director(),
                () -> fixture.inTransaction(() -> projects.add(
                                new Proposal(
                                        stage.initiative(),
                                        null,
                                        new Idea("Marca", ProjectKind.TRADE, "s", "t", Intervention.ONE_TO_ONE, "b"),
                                        List.of(ExpectedResult.promised("r", "i", BigDecimal.ZERO, BigDecimal.ONE)),
                                        Budget.estimated(
                                                BigDecimal.TEN,
                                                BigDecimal.ONE,
                                                BigDecimal.valueOf(100),
                                                BigDecimal.ONE)),
                                stage.director())
                        .id()));
        change(it -> it.decide(GateOutcome.GO, null, true, NOW));
    }

    @Test
    void offeredActionsDependOnTheStateOfTheContribution() {
        assertThat(offered(promised("INITIATIVE"))).containsExactly("receive", "withdraw", "reschedule", "write-off");
        assertThat(offered(received("INITIATIVE")))
                .containsExactly("receive", "spend", "reschedule", "write-off", "refund");
        assertThat(offered(spent("INITIATIVE"))).containsExactly("receive", "reschedule", "write-off");
        assertThat(offered(inKindReceived())).containsExactly("spend");
        assertThat(offered(withdrawn())).isEmpty();
    }

    @Test
    void offeredActionsDependOnTheStateOfTheProject() {
        String given = received(project.toString());
        String expected = promised(project.toString());
        assertThat(offered(received(project.toString())))
                .containsExactly("receive", "spend", "reschedule", "write-off", "refund", "transfer");
        assertThat(spendsOfProject(stage.director())).isTrue();

        change(it -> it.decide(GateOutcome.HOLD, LocalDate.of(2199, 1, 1), true, NOW));
        assertThat(offered(given)).containsExactly("reschedule", "write-off", "refund", "transfer");
        assertThat(spendsOfProject(stage.director())).isFalse();

        change(Project::resume);
        send(201, "/api/projects/" + project + "/spendings", spending("8"));
        assertThat(offered(given))
                .as("all that was released is spent")
                .containsExactly("receive", "reschedule", "write-off", "refund", "transfer");
        assertThat(spendsOfProject(stage.director())).isFalse();

        change(it -> it.decide(GateOutcome.KILL, null, true, NOW));
        assertThat(offered(expected)).as("the director records a last receipt").containsExactly("receive", "withdraw");
        assertThat(spendsOfProject(stage.director())).isFalse();
    }

    @Test
    void actionsAreOfferedOnlyToTheTeamAndToNobodyWhileTheInitiativeIsOnHold() {
        Map<String, UUID> people = new LinkedHashMap<>();
        people.put("director", stage.director());
        people.put("professional", member("PROFESSIONAL"));
        people.put("secretary", member("SECRETARY"));
        people.put("chair", fixture.chair(stage));
        people.put("adviser", fixture.adviser(stage));
        people.put("auditor", fixture.person("auditor", "AUDITOR"));
        people.put("administrator", fixture.person("administrator", "ADMINISTRATOR"));
        people.put("stranger", fixture.person("stranger", "DIRECTOR"));
        Map<String, Supplier<String>> contributions =
                Map.of("promised", () -> promised("INITIATIVE"), "received", () -> received(project.toString()));

        people.forEach((role, person) -> {
            boolean team = List.of("director", "professional", "secretary").contains(role);
            contributions.forEach(
                    (state, made) -> assertThat(offered(made.get(), person).isEmpty())
                            .as(role + " " + state)
                            .isEqualTo(!team));
            assertThat(spendsOfProject(person)).as(role).isEqualTo(team);
            assertThat(records(person)).as(role).isEqualTo(team && !role.equals("secretary"));
        });

        List<String> before = contributions.values().stream().map(Supplier::get).toList();
        send(200, "/api/initiatives/" + stage.initiative() + "/hold", "{\"grounds\":\"Cambio de gobierno\"}");
        people.forEach((role, person) -> {
            before.forEach(it -> assertThat(offered(it, person)).as(role).isEmpty());
            assertThat(spendsOfProject(person)).as(role).isFalse();
            assertThat(records(person)).as(role).isFalse();
        });
    }

    /** A page shows the rejection next to the fields, and its transaction rolls back what was written meanwhile. */
    @Test
    void ruleViolationsOnAPageAreAuditedButInputErrorsAreNot() {
        spend(422, "", "SUPPORT");
        assertThat(refusals()).isEmpty();
        spend(422, "1", "SUPPORT_TO_FIRM");
        assertThat(refusals())
                .containsExactlyInAnyOrder(
                        "project.spending-refused NO_MONEY_TO_FIRMS",
                        "access.refused form.error.option.no-money-to-firms");
        spend(409, "11", "EVENTS");
        assertThat(refusals())
                .hasSize(4)
                .contains("project.spending-refused BEYOND_RELEASED", "access.refused problem.beyond-released");

        UUID auditor = fixture.person("auditor", "AUDITOR");
        String refused = Answer.of(
                mvc,
                200,
                get("/api/audit/search?words=Imprenta estudio&about=" + project).with(as.person(auditor)));
        assertThat(JsonPath.<List<String>>read(refused, "$.items[*].event"))
                .as("found by whom the money was for, and for what")
                .containsExactly("project.spending-refused", "project.spending-refused");
        String reason = Answer.of(
                mvc,
                200,
                get("/api/audit/search?kind=access&words=supera los recursos autorizados&about=" + project)
                        .with(as.person(auditor)));
        assertThat(JsonPath.<List<String>>read(reason, "$.items[*].summary"))
                .singleElement()
                .asString()
                .contains("quedan 10 pesos por gastar");

        String found = Answer.of(
                mvc,
                200,
                get("/api/audit/search?kind=access&words=entrega dinero a las empresas&person="
                                + jdbc.sql("SELECT username FROM person WHERE id = ?")
                                        .param(stage.director())
                                        .query(String.class)
                                        .single())
                        .with(as.person(fixture.person("auditor", "AUDITOR"))));
        assertThat(JsonPath.<List<String>>read(found, "$.items[*].summary"))
                .singleElement()
                .asString()
                .contains("La iniciativa no entrega dinero a las empresas");
    }

    private void spend(int status, String amount, String purpose) {
        Answer.of(
                mvc,
                status,
                post("/projects/" + project + "/spendings/new")
                        .param("amount", amount)
                        .param("spentOn", TODAY)
                        .param("concept", "Estudio")
                        .param("payee", "Imprenta")
                        .param("purpose", purpose)
                        .param("_action", "complete")
                        .with(as.visitor(stage.director()))
                        .accept("text/html"));
    }

    private List<String> refusals() {
        return jdbc.sql("""
                        SELECT e.event || ' ' || coalesce(d.data ->> 'refusal', d.data ->> 'detail')
                        FROM audit_entry e JOIN audit_value v USING (stream, seq)
                        CROSS JOIN LATERAL (SELECT audit_readable(v.data)::jsonb AS data) d
                        WHERE e.actor = ? AND e.event LIKE '%refused'
                        """).param(stage.director()).query(String.class).list();
    }

    private List<String> offered(String contribution) {
        return offered(contribution, stage.director());
    }

    /** Returns the actions that the REST API offers, after checking that the page and the rejections agree. */
    private List<String> offered(String id, UUID person) {
        String path = "/api/contributions/" + id;
        MockHttpServletResponse told = ask(person, get(path));
        List<String> may = told.getStatus() == 200 ? JsonPath.read(body(told), "$.may") : List.of();
        String page = page(person, "/contributions/" + id);
        agree(may.contains("receive"), page.contains(id + "/receipts"), form(person, "record-receipt", id));
        agree(may.contains("spend"), page.contains(id + "/spendings"), form(person, "spend-contribution", id));
        agree(may.contains("withdraw"), page.contains(id + "/withdraw"), may.contains("withdraw"));
        done(may.contains("withdraw"), person, path + "/withdraw", "{\"grounds\":\"Ya no lo da\"}");
        if (!may.contains("withdraw")) {
            done(may.contains("spend"), person, path + "/spendings", movement("1"));
            done(may.contains("receive"), person, path + "/receipts", movement("1"));
        }
        return may;
    }

    private boolean spendsOfProject(UUID person) {
        boolean offered = form(person, "record-spending", project.toString());
        agree(offered, page(person, "/projects/" + project).contains("/spendings/new"), offered);
        done(offered, person, "/api/projects/" + project + "/spendings", spending("1"));
        return offered;
    }

    private boolean records(UUID person) {
        boolean offered = form(person, "record-contribution", stage.initiative().toString());
        agree(
                offered,
                page(person, "/initiatives/" + stage.initiative() + "/funding").contains("/funding/new"),
                offered);
        done(offered, person, "/api/contributions", contribution("INITIATIVE", "CASH"));
        return offered;
    }

    private static void agree(boolean told, boolean onPage, boolean form) {
        assertThat(List.of(onPage, form)).as("page, form").containsOnly(told);
    }

    private void done(boolean offered, UUID person, String path, String json) {
        MockHttpServletResponse answer =
                ask(person, post(path).contentType("application/json").content(json));
        assertThat(answer.getStatus())
                .as(path + " " + body(answer))
                .isIn(offered ? List.of(200, 201) : List.of(403, 404, 409));
    }

    private boolean form(UUID person, String form, String about) {
        return ask(person, get("/api/forms/" + form + "?about=" + about)).getStatus() == 200;
    }

    private String page(UUID person, String path) {
        try {
            return body(mvc.perform(get(path).with(as.visitor(person)).accept("text/html"))
                    .andReturn()
                    .getResponse());
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    private MockHttpServletResponse ask(UUID person, MockHttpServletRequestBuilder request) {
        try {
            return mvc.perform(request.with(as.person(person))).andReturn().getResponse();
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    private static String body(MockHttpServletResponse response) {
        return new String(response.getContentAsByteArray(), java.nio.charset.StandardCharsets.UTF_8);
    }

    private UUID member(String role) {
        UUID person = fixture.person(role.toLowerCase(java.util.Locale.ROOT), role);
        jdbc.sql("INSERT INTO initiative_member (initiative, person, role, since) VALUES (?, ?, ?, past_change())")
                .params(stage.initiative(), person, role)
                .update();
        return person;
    }

    private String promised(String project) {
        return id(send(201, "/api/contributions", contribution(project, "CASH")));
    }

    private String received(String project) {
        String id = promised(project);
        send(200, "/api/contributions/" + id + "/receipts", movement("50"));
        return id;
    }

    private String spent(String project) {
        String id = received(project);
        send(200, "/api/contributions/" + id + "/spendings", movement("50"));
        return id;
    }

    private String inKindReceived() {
        String id = id(send(
                201,
                "/api/contributions",
                contribution("INITIATIVE", "IN_KIND")
                        .replace(
                                "\"form\"",
                                "\"inKind\":\"STAFF\",\"valuation\":\"COST\",\"quantity\":1,\"unit\":\"h\",\"form\"")));
        send(200, "/api/contributions/" + id + "/receipts", movement("100"));
        return id;
    }

    private String withdrawn() {
        String id = promised("INITIATIVE");
        send(200, "/api/contributions/" + id + "/withdraw", "{\"grounds\":\"Ya no lo da\"}");
        return id;
    }

    private void change(Consumer<Project> change) {
        fixture.as(
                stage.director(),
                () -> fixture.inTransaction(() -> projects.change(project, it -> {
                    change.accept(it);
                    return it;
                })));
    }

    private String contribution(String project, String form) {
        return """
               {"data":{"initiative":"%s","project":"%s","contributor":"Fundación Semilla","source":"PRIVATE","form":"%s","amount":100,
                "currency":"COP","due":"2031-01-15","purpose":"Estudios"}}
               """.formatted(stage.initiative(), project, form);
    }

    private static String movement(String amount) {
        return "{\"data\":{\"day\":\"%s\",\"amount\":%s,\"concept\":\"Estudio\"}}".formatted(TODAY, amount);
    }

    private static String spending(String amount) {
        return "{\"data\":{\"amount\":%s,\"spentOn\":\"%s\",\"concept\":\"c\",\"payee\":\"Imprenta\",\"purpose\":\"EVENTS\"}}"
                .formatted(amount, TODAY);
    }

    private String send(int status, String path, String json) {
        return Answer.of(mvc, status, post(path).with(as.person(stage.director())), json);
    }

    private static String id(String json) {
        return JsonPath.read(json, "$.id");
    }
}
