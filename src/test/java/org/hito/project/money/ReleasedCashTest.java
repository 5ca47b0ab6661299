package org.hito.project.money;

import static org.assertj.core.api.Assertions.assertThat;
import static org.hito.finance.MoneyFixture.RELEASED;

import java.time.LocalDate;
import java.util.Map;
import java.util.UUID;
import org.hito.creation.phase.CreationFixture;
import org.hito.finance.MoneyFixture;
import org.hito.testing.HitoTest;
import org.hito.testing.Upgrades;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.simple.JdbcClient;
import tools.jackson.databind.JsonNode;

/** All cash counts against what was released, in any currency and on its own day. */
@HitoTest
class ReleasedCashTest {

    @Autowired
    ApplicationContext context;

    private MoneyFixture money;
    private String project;
    private String dollars;

    @BeforeEach
    void fundAProjectInDollars() {
        money = new MoneyFixture(context);
        project = money.project();
        dollars = money.pledge(1000, "project", project, "currency", "USD");
        money.receive(dollars, 1000);
    }

    @Test
    void theValueInPesosIsRequiredAndCountsAgainstTheRelease() {
        String path = "/api/contributions/" + dollars + "/spendings";
        money.submit(422, path, money.entryData(500));
        money.submit(409, path, money.entryData(500, "pesoValue", RELEASED + 1));
        String expense = money.spend(dollars, 500, "pesoValue", 2_000_000);
        assertThat(spent()).isEqualTo(2_000_000);
        assertThat(money.contribution(dollars).path("balance").asInt()).isEqualTo(500);
        assertThat(money.page("/projects/" + project)).contains("500 USD", "2.000.000 COP");

        money.correct(409, "movement", expense, "pesoValue", RELEASED + 1);
        JsonNode corrected = money.correct(200, "movement", expense, "amount", 600);
        assertThat(corrected.toString()).contains("PESO_VALUE_UNCHANGED");
        assertThat(spent()).isEqualTo(2_000_000);
        money.submit(409, "/api/projects/" + project + "/spendings", money.sharedData(RELEASED));
        assertThat(money.differences()).isEmpty();
        assertThat(flags()).doesNotContain(money.stage.initiative().toString());
    }

    @Test
    void aValueBelowTheAmountInDollarsIsAskedAbout() {
        JsonNode spent = money.submit(
                200, "/api/contributions/" + dollars + "/spendings", money.entryData(900, "pesoValue", 400));

        assertThat(spent.path("warnings").findValuesAsString("code")).containsExactly("PESO_VALUE_TOO_LOW");
        assertThat(money.get(money.path() + "/movements?kind=SPENT")
                        .at("/items/0/pesoValue")
                        .asInt())
                .isEqualTo(400);
    }

    @Test
    void theInitiativesFormAndAnImportAskForTheValue() {
        String path = money.path() + "/expenses";
        String source = "contribution:" + dollars;
        money.submit(422, path, money.entryData(5, "payee", "Hotel", "source", source));
        money.submit(201, path, money.entryData(5, "payee", "Hotel", "source", source, "pesoValue", 20_000));
        money.submit(
                201, path, money.entryData(1, "payee", "Taxi", "source", "project:" + project, "purpose", "EVENTS"));
        String row = money.today + ";Gasto;%s;USD;Alcaldía " + money.stage.initiative() + ";Feria %1$s;%s\n";
        JsonNode preview = money.upload("Fecha;Tipo;Valor;Moneda;Aportante;Concepto;Equivalente en pesos\n"
                + row.formatted(7, 28_000) + row.formatted(9, ""));

        assertThat(preview.at("/rows/0/problem").asString("")).as("%s", preview).isEmpty();
        assertThat(preview.at("/rows/1/problem").asString("")).contains("Equivalente en pesos");
        money.confirm(money.upload(
                "Fecha;Tipo;Valor;Moneda;Aportante;Concepto;Equivalente en pesos\n" + row.formatted(7, 28_000)));
        assertThat(spent()).isEqualTo(48_001);
    }

    @Test
    void anEarlierExpenseIsValuedOnceAndFlaggedAboveTheRelease() {
        String expense = money.spend(dollars, 500, "pesoValue", 1);
        UUID earlier = UUID.fromString(expense);
        money.bean(JdbcClient.class)
                .sql("DELETE FROM finance_peso_value WHERE entry = ?")
                .param(earlier)
                .update();
        Upgrades.repeat(context, UnvaluedExpenses.class);
        String path = "/movements/" + expense + "/peso-value";
        assertThat(money.page("/projects/" + project)).contains("Sin valorar", path);
        assertThat(money.page(path)).contains("Equivalente en pesos");
        assertThat(todoIsDone()).isFalse();
        money.correct(422, "movement", expense, "amount", 501);

        money.submit(200, "/api" + path, Map.of("pesoValue", RELEASED + 1));

        money.submit(409, "/api" + path, Map.of("pesoValue", 5));
        assertThat(spent()).isEqualTo(RELEASED + 1);
        assertThat(money.page("/projects/" + project)).doesNotContain("Sin valorar");
        assertThat(todoIsDone()).isTrue();
        assertThat(flags()).contains(money.stage.initiative().toString());
    }

    @Test
    void anExpenseBeforeItsReleaseNeedsTheDirectorAndAReason() {
        money.bean(JdbcClient.class)
                .sql(
                        "UPDATE project_part SET released_at = (SELECT proposed_at FROM project WHERE id = project) WHERE project = ?::uuid AND purpose = 'EXECUTION'")
                .param(project)
                .update();
        String path = "/api/projects/" + project + "/spendings";
        LocalDate before = money.today.minusDays(4);
        money.spendShared(project, RELEASED, "spentOn", before.plusDays(2));
        String today = money.spendShared(project, 2);

        money.submit(409, path, money.sharedData(3, "spentOn", before));
        money.submit(
                409, "/api/contributions/" + dollars + "/spendings", money.entryData(1, "day", before, "pesoValue", 3));
        UUID professional = money.member("PROFESSIONAL");
        money.api.call(
                403,
                professional,
                "POST " + path,
                Map.of("data", money.sharedData(3, "spentOn", before, "grounds", "Urgente")));
        money.api.call(
                403,
                professional,
                "POST /api/records/movement/" + today + "/correct",
                Map.of("data", Map.of("spentOn", before), "grounds", "Otra fecha"));
        assertThat(money.upload("Fecha;Tipo;Valor;Pagado a;Proyecto\n" + before + ";Gasto;5;Hotel;Marca\n")
                        .at("/rows/0/problem")
                        .asString())
                .contains("a mano, con un motivo");
        assertThat(flags()).doesNotContain(money.stage.initiative().toString());

        money.submit(
                201,
                money.path() + "/expenses",
                money.entryData(
                        3,
                        "day",
                        before,
                        "payee",
                        "Taxi",
                        "source",
                        "project:" + project,
                        "purpose",
                        "EVENTS",
                        "grounds",
                        "Urgente"));

        assertThat(flags()).contains(money.stage.initiative().toString(), "Urgente");
        assertThat(money.differences()).isEmpty();
    }

    private long spent() {
        return money.get("/api/projects/" + project).at("/budget/spent").asLong();
    }

    private boolean todoIsDone() {
        return money.bean(JdbcClient.class)
                .sql("SELECT done FROM inbox_todo WHERE initiative = ? AND title LIKE 'Valorar%'")
                .param(money.stage.initiative())
                .query(Boolean.class)
                .single();
    }

    private String flags() {
        UUID auditor = money.bean(CreationFixture.class).person("auditor", "AUDITOR");
        return money.api.get(auditor, "/api/audit/clues?clue=BEYOND_RELEASE").toString();
    }
}
