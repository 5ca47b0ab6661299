package org.hito.project.portfolio;

import static org.assertj.core.api.Assertions.assertThat;
import static org.hito.finance.MoneyFixture.GROUNDS;

import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import org.hito.audit.AuditStream;
import org.hito.audit.RecordCheck;
import org.hito.finance.MoneyFixture;
import org.hito.platform.sql.PageLimit;
import org.hito.project.assessment.Assessment;
import org.hito.project.assessment.Assessments;
import org.hito.project.assessment.GateBasisReader;
import org.hito.project.register.Gate;
import org.hito.project.register.Projects;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.simple.JdbcClient;
import tools.jackson.databind.JsonNode;

/** Checks the figures of the list of projects, and how summaries are shared. */
@HitoTest
class PortfolioTest {

    private static final long BUDGET = MoneyFixture.RELEASED + 12;

    @Autowired
    ApplicationContext context;

    private MoneyFixture money;
    private String project;

    @BeforeEach
    void aSharedProject() {
        money = new MoneyFixture(context);
        project = money.project();
        share(project, true);
    }

    @Test
    void onlyStandingPledgesInPesosFinanceAProject() {
        pledge(1_000_000);
        money.writeOff(200, pledge(5_000_000), 3_000_000);
        money.post(200, "/api/contributions/" + pledge(40_000) + "/withdraw", Map.of("grounds", GROUNDS));
        money.annul(200, "contribution", pledge(50_000));
        money.pledge(700, "project", project, "currency", "USD");
        money.pledge(60_000);
        money.application(9_000_000, "project", project);
        money.refuse(200, money.application(80_000, "project", project, "purpose", "Otra"), money.today);

        assertFigures(3_000_000, 9_000_000, BUDGET - 3_000_000);
        assertThat(money.page("/projects/" + project)).contains("47.000.012");
    }

    @Test
    void anOverfundedProjectLacksNothing() {
        pledge(BUDGET + 1);

        assertFigures(BUDGET + 1, 0, 0);
    }

    @ParameterizedTest
    @CsvSource({"KILLED", "CLOSED"})
    void anEndedProjectLacksNothingAndKeepsWhatItReceived(String status) {
        money.receive(pledge(1_000_000), 400_000);

        money.setProject(project, "ended_at = past_change(), status = '" + status + "'");

        assertFigures(400_000, 0, 0);
    }

    @Test
    void theScoreIsTheLatestAndAShortProjectHasNone() {
        assertThat(listed().path("score").isNumber()).isFalse();
        assess(Gate.G0, 40);
        assess(Gate.G1, 100);

        for (JsonNode shown : List.of(listed(), summary())) {
            assertThat(shown.path("score").asInt()).isEqualTo(100);
            assertThat(shown.path("scoreGate").asString()).isEqualTo("G1");
        }
        money.setProject(project, "path = 'SHORT'");
        assertThat(listed().path("path").asString()).isEqualTo("SHORT");
        assertThat(listed().path("score").isNumber()).isFalse();
        assertThat(summary().path("scoreGate").isString()).isFalse();
    }

    @Test
    void totalsCoverTheFilteredListAndATrialCountsOnlyInItsOwn() {
        String other = money.project();
        pledge(1_000_000);
        String own = "/initiatives/" + money.stage.initiative() + "/projects?view=table";

        assertThat(money.page("/projects")).contains("100.000.024", "99.000.024");
        assertThat(money.page("/projects?sort=-to-finance")).containsSubsequence(other, project);
        assertThat(money.page("/projects?sort=to-finance")).containsSubsequence(project, other);
        assertThat(money.page("/projects?shared=true")).contains(project).doesNotContain(other, "100.000.024");

        money.markAsTrial();
        assertThat(money.page("/projects")).contains(project, "De prueba").doesNotContain("100.000.024");
        assertThat(money.page(own)).contains("100.000.024");
    }

    @Test
    void totalsCoverAllPagesAndLeaveOutTrials() {
        IntStream.range(0, PageLimit.DEFAULT).forEach(it -> money.project());
        String total = String.format(Locale.of("es", "CO"), "%,d", (PageLimit.DEFAULT + 1) * BUDGET);
        assertThat(money.page("/projects")).contains(total);

        money.markAsTrial();

        assertThat(money.page("/projects"))
                .contains(PageLimit.DEFAULT + 1 + " registros")
                .doesNotContain(total);
    }

    @ParameterizedTest
    @CsvSource({
        "FULL, G1, ACTIVE, false",
        "FULL, G2, ACTIVE, true",
        "FULL, G3, HELD, true",
        "FULL, G3, KILLED, false",
        "FULL, G4, CLOSED, true",
        "SHORT, G2, ACTIVE, false",
        "SHORT, G4, ACTIVE, true"
    })
    void theDocumentNamesProjectsThatPassedTheirFirstRealGate(String path, String gate, String status, boolean named) {
        money.setProject(
                project,
                "name = 'Sello propio', path = '%s', gate = '%s', status = '%s'".formatted(path, gate, status));
        money.setProject(money.project(), "name = 'Plan reservado', gate = 'G3'");

        String document = money.page("/initiatives/" + money.stage.initiative() + "/document");

        assertThat(document.contains("Sello propio")).isEqualTo(named);
        assertThat(document).doesNotContain("Plan reservado");
    }

    @Test
    void theDirectorSharesExistingProjectsButNotOneThatWasKeptBack() {
        String existing = money.project();
        share(project, false);
        String tab = "/initiatives/" + money.stage.initiative() + "/projects";
        assertThat(money.api.status(money.member("PROFESSIONAL"), "POST /api" + tab + "/sharing", Map.of()))
                .isEqualTo(403);
        assertThat(money.page(tab)).contains(tab + "/sharing");

        money.send(302, tab + "/sharing");

        assertThat(money.get(money.path() + "/project-summaries").path("items").findValuesAsString("id"))
                .containsExactly(existing);
        assertThat(money.page(tab)).doesNotContain(tab + "/sharing");
    }

    @Test
    void anotherTeamsDirectorLearnsNothing() {
        MoneyFixture other = new MoneyFixture(context);

        other.api.call(404, other.stage.director(), "GET /api/projects/" + project + "/summary", null);
        other.api.call(404, other.stage.director(), "GET " + money.path() + "/project-summaries", null);
        assertThat(other.page("/projects"))
                .contains("Sus iniciativas todavía no tienen proyectos")
                .doesNotContain(project, "que usted no ve");
    }

    @Test
    void theDirectorAndTheProfessionalChangeTheAnswer() {
        String route = "POST /api/projects/" + project + "/sharing";
        money.api.call(403, money.member("SECRETARY"), route, Map.of("shared", false));
        money.api.call(422, money.stage.director(), route, Map.of());
        money.api.call(200, money.member("PROFESSIONAL"), route, Map.of("shared", false));
        assertThat(listed().path("shared").asBoolean()).isFalse();

        money.send(302, "/projects/" + project + "/sharing", "shared", true);

        assertThat(listed().path("shared").asBoolean()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"UPDATE project_sharing SET shared = false", "DELETE FROM project_sharing"})
    void aChangeThatBypassesTheLogIsFound(String change) {
        assertThat(differencesOfSharing()).isZero();

        money.bean(JdbcClient.class)
                .sql(change + " WHERE project = ?::uuid")
                .param(project)
                .update();

        assertThat(differencesOfSharing()).isOne();
    }

    /** The fixture's projects have no audit entries of their own, so their other fields differ anyway. */
    private long differencesOfSharing() {
        return money
                .bean(RecordCheck.class)
                .in(Set.of(AuditStream.initiative(money.stage.initiative())), Set.of("project"))
                .stream()
                .filter(it -> it.toString().contains("shared"))
                .count();
    }

    private void assertFigures(long pledged, long applied, long toFinance) {
        for (JsonNode shown : List.of(listed(), summary())) {
            assertThat(List.of("pledged", "applied", "toFinance"))
                    .map(it -> shown.path(it).decimalValue().longValueExact())
                    .containsExactly(pledged, applied, toFinance);
        }
        money.asDirector(() -> assertThat(money.bean(GateBasisReader.class)
                        .of(money.bean(Projects.class).get(UUID.fromString(project)))
                        .facts()
                        .pledged())
                .isEqualByComparingTo(BigDecimal.valueOf(pledged)));
    }

    private void assess(Gate gate, int score) {
        money.asDirector(() -> money.bean(Assessments.class)
                .store(UUID.fromString(project), new Assessment(gate, List.of(), score, List.of(), "", List.of())));
    }

    private String pledge(long amount) {
        return money.pledge(amount, "project", project, "purpose", "Parte de " + amount);
    }

    private void share(String id, boolean shared) {
        money.post(200, "/api/projects/" + id + "/sharing", Map.of("shared", shared));
    }

    private JsonNode listed() {
        return money.get("/api/projects?initiative=" + money.stage.initiative()).at("/items/0");
    }

    private JsonNode summary() {
        return money.get("/api/projects/" + project + "/summary");
    }
}
