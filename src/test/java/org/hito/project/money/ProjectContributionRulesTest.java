package org.hito.project.money;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import com.jayway.jsonpath.JsonPath;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import org.hito.creation.phase.CreationFixture;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.project.assessment.Assessment;
import org.hito.project.assessment.Assessments;
import org.hito.project.register.Budget;
import org.hito.project.register.BudgetPart;
import org.hito.project.register.BudgetPart.Purpose;
import org.hito.project.register.Deliverable;
import org.hito.project.register.ExpectedResult;
import org.hito.project.register.Formulation;
import org.hito.project.register.Gate;
import org.hito.project.register.GateOutcome;
import org.hito.project.register.Idea;
import org.hito.project.register.Intervention;
import org.hito.project.register.Project;
import org.hito.project.register.ProjectKind;
import org.hito.project.register.Projects;
import org.hito.project.register.Proposal;
import org.hito.testing.Answer;
import org.hito.testing.As;
import org.hito.testing.HitoTest;
import org.hito.testing.TestClock;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.request.MockHttpServletRequestBuilder;

/** Checks that contributions to a project are spent only up to its released budget, and that no money goes to firms. */
@HitoTest
class ProjectContributionRulesTest {

    private static final Instant NOW = Instant.parse("2026-03-04T15:00:00Z");

    private static final Assessment ASSESSED =
            new Assessment(Gate.G2, List.of(), 0, List.of(), "gate-criteria:1", List.of());

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Autowired
    CreationFixture fixture;

    @Autowired
    Projects projects;

    @Autowired
    Assessments assessments;

    private Stage stage;
    private UUID project;

    @BeforeEach
    void aProjectWhoseScreeningIsPaid() {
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
        pass(Gate.G0, Gate.G1);
    }

    @Test
    void spendingAcrossContributionsCannotExceedTheReleasedAmount() {
        String one = received("Fundación Uno", "ACADEMIA");
        String two = received("Fundación Dos", "ACADEMIA");
        spend(200, one, "6", null);

        String refused = spend(409, two, "5", null);

        assertThat(JsonPath.<String>read(refused, "$.type")).isEqualTo("urn:hito:problem:beyond-released");
        assertThat(new BigDecimal(JsonPath.read(refused, "$.left").toString())).isEqualByComparingTo("4");
        spend(200, two, "4", null);
        spend(409, one, "0.01", null);
    }

    @Test
    void heldOrKilledProjectRejectsMovementsAndKilledProjectRejectsContributions() {
        String given = received("Fundación Uno", "ACADEMIA");
        change(it -> it.decide(GateOutcome.HOLD, LocalDate.of(2199, 1, 1), true, NOW));
        assertThat(JsonPath.<String>read(spend(409, given, "1", null), "$.type"))
                .isEqualTo("urn:hito:problem:funds-frozen");
        send(409, "/api/contributions/" + given + "/receipts", movement("1", null));
        change(Project::resume);
        spend(200, given, "1", null);

        change(it -> it.decide(GateOutcome.KILL, null, true, NOW));
        spend(409, given, "1", null);
        send(409, "/api/contributions/" + given + "/receipts", movement("1", null));
        send(422, "/api/contributions", contribution("Fundación Tres", project.toString()));
        String form = by(200, get("/api/forms/record-contribution?initiative=" + stage.initiative()), null);
        assertThat(form).doesNotContain(project.toString());
    }

    @Test
    void expenseCannotPredateTheFirstFundsOfTheProject() {
        String spending =
                "{\"data\":{\"amount\":1,\"spentOn\":\"%s\",\"concept\":\"c\",\"payee\":\"Imprenta\",\"purpose\":\"EVENTS\"}}";
        String path = "/api/projects/" + project + "/spendings";

        String early = send(422, path, spending.formatted("2026-03-03"));

        assertThat(JsonPath.<String>read(early, "$.errors[0].field")).isEqualTo("spentOn");
        send(201, path, spending.formatted("2026-03-04"));
    }

    @Test
    void firmIsRejectedAsPayeeRegardlessOfItsLegalForm() {
        promised("Telares del Valle S.A.S.", "FIRM");
        String ofProject = received("Fundación Uno", "ACADEMIA");
        String ofInitiative =
                JsonPath.read(send(201, "/api/contributions", contribution("Fundación Dos", "INITIATIVE")), "$.id");
        send(200, "/api/contributions/" + ofInitiative + "/receipts", movement("50", null));

        for (String given : List.of(ofProject, ofInitiative)) {
            for (String payee : List.of("Telares del Valle S.A.S.", "TELARES DEL VALLE", "Telares del Valle Ltda.")) {
                assertThat(JsonPath.<String>read(spend(422, given, "1", payee), "$.errors[0].field"))
                        .isEqualTo("payee");
            }
            spend(200, given, "1", "Imprenta Telares");
        }
    }

    @Test
    void lastFirmContributionCannotBeWithdrawnAfterTheAssessment() {
        String only = promised("Telares Uno", "FIRM");
        String other = promised("Universidad", "ACADEMIA");
        pass(Gate.G1, Gate.G2);
        change(it -> it.formulate(new Formulation(
                List.of(Deliverable.planned("d", "o", LocalDate.of(2030, 1, 1), LocalDate.of(2030, 2, 1))),
                List.of(BudgetPart.planned(Purpose.EXECUTION, "uno", BigDecimal.TEN)),
                List.of(),
                List.of(),
                List.of())));
        fixture.inTransaction(() -> {
            assessments.store(project, ASSESSED);
            return project;
        });

        withdraw(200, other);
        withdraw(409, only);
        pass(Gate.G2, Gate.G3);
        withdraw(409, only);
        promised("Telares Dos", "FIRM");
        withdraw(200, only);
    }

    private void pass(Gate gate, Gate next) {
        change(it -> it.decide(GateOutcome.GO, null, true, NOW));
        fixture.inTransaction(() -> projects.enter(project, next, gate));
    }

    private void change(Consumer<Project> change) {
        fixture.as(
                stage.director(),
                () -> fixture.inTransaction(() -> projects.change(project, it -> {
                    change.accept(it);
                    return it;
                })));
    }

    /** Creates an organisation with a pledged contribution, and returns the contribution's id. */
    private String promised(String name, String kind) {
        by(201, post("/api/actors"), "{\"data\":{\"name\":\"%s\",\"kind\":\"%s\"}}".formatted(name, kind));
        return JsonPath.read(send(201, "/api/contributions", contribution(name, project.toString())), "$.id");
    }

    private String received(String name, String kind) {
        String made = promised(name, kind);
        send(200, "/api/contributions/" + made + "/receipts", movement("50", null));
        return made;
    }

    private void withdraw(int status, String contribution) {
        send(status, "/api/contributions/" + contribution + "/withdraw", "{\"grounds\":\"Ya no lo da.\"}");
    }

    private String spend(int status, String contribution, String amount, String payee) {
        return send(status, "/api/contributions/" + contribution + "/spendings", movement(amount, payee));
    }

    private String contribution(String contributor, String project) {
        return """
               {"data":{"initiative":"%s","project":"%s","contributor":"%s","source":"PRIVATE","form":"CASH","amount":100,
                "currency":"COP","due":"2031-01-15","purpose":"Estudios","signed":true}}
               """.formatted(stage.initiative(), project, contributor);
    }

    private static String movement(String amount, String payee) {
        return "{\"data\":{\"day\":\"%s\",\"amount\":%s,\"concept\":\"Estudio\"%s}}"
                .formatted(TestClock.today(), amount, payee == null ? "" : ",\"payee\":\"" + payee + "\"");
    }

    private String send(int status, String path, String body) {
        return by(status, post(path), body);
    }

    private String by(int status, MockHttpServletRequestBuilder request, String body) {
        request.with(as.person(stage.director()));
        return Answer.of(
                mvc,
                status,
                body == null ? request : request.contentType("application/json").content(body));
    }
}
