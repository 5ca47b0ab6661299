package org.hito.operation.year;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.hito.audit.AuditStream;
import org.hito.finance.MoneyFixture;
import org.hito.finance.ledger.ExpenseActions;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.operation.year.action.ActionLinks;
import org.hito.operation.year.planning.PlanDraft;
import org.hito.platform.problem.StateConflict;
import org.hito.testing.Answer;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.web.servlet.request.MockMvcRequestBuilders;
import tools.jackson.databind.JsonNode;

/** Tests that expenses count towards the action that they name, and that actions pass on when their owner leaves. */
@HitoTest
@AtDepth(Depth.CI)
class PlanSpendingIT extends YearTestBase {

    @Autowired
    People people;

    private String pledge;
    private LocalDate today;

    @BeforeEach
    void receiveMoney() {
        today = LocalDate.of(year, 9, 1);
        moveTo(today);
        pledge = pledge(90, today);
        move(pledge, "receipts", 90, today, Map.of());
    }

    @Test
    void theCouncilSeesTheTotalOfAnActionOnlyFromItsSecondExpense() {
        move(pledge, "spendings", 7, today, Map.of("action", actionId(0)));
        assertThat(spent(year(year))).containsExactly("7000000", "0", "0");
        assertThat(spent(readByCouncil())).containsExactly("null", "0", "0");

        String other = new MoneyFixture(context, stage).spend(pledge, 5_000_000);
        send(
                200,
                "/records/movement/" + other + "/correct",
                Map.of("data", Map.of("action", actionId(0)), "grounds", "Era de la feria"));
        assertThat(spent(readByCouncil())).containsExactly("12000000", "0", "0");
        assertThat(page(home + "/years")).contains("12.000.000 COP");
        assertThat(records.in(Set.of(AuditStream.initiative(stage.initiative())), Set.of("expense")))
                .isEmpty();

        send(201, home + "/years", Map.of("year", year + 1));
        assertThat(context.getBean(PlanDraft.class)
                        .of(UUID.fromString(
                                read(home + "/years").at("/items/0/id").asString()))
                        .actions()
                        .get(0)
                        .money())
                .isEqualByComparingTo("48000000");
    }

    @Test
    void theCouncilSeesThePlansTotalOnceItGivesAwayNoSingleExpense() {
        MoneyFixture money = new MoneyFixture(context, stage);
        move(pledge, "spendings", 7, today, Map.of("action", actionId(0)));
        move(pledge, "spendings", 2, today, Map.of("action", actionId(1)));
        move(pledge, "spendings", 2, today, Map.of("action", actionId(1)));
        assertThat(money.api.page(creation.chair(stage), home + "/years")).doesNotContain(">11.000.000 COP");

        move(pledge, "spendings", 6, today, Map.of("action", actionId(2)));

        assertThat(spent(readByCouncil())).containsExactly("null", "4000000", "null");
        assertThat(money.api.page(creation.chair(stage), home + "/years"))
                .contains(">17.000.000 COP", "Los consejos no leen gastos individuales")
                .doesNotContain(">7.000.000 COP", ">6.000.000 COP");
    }

    @Test
    void anActionWithExpensesIsDroppedAndNotAnnulled() {
        String added = send(201, home + "/actions", Map.of("data", action("Taller", year, 1)))
                .path("id")
                .asString();
        move(pledge, "spendings", 1, today, Map.of("action", added));

        assertThat(send(409, "/records/action/" + added + "/annul", GROUNDS)
                        .path("detail")
                        .asString())
                .contains("Retírela");
        send(204, home + "/years/" + year + "/actions/" + added + "/drop", GROUNDS);
        assertThat(year(year).at("/dropped/0/spent").asLong()).isEqualTo(1_000_000);
    }

    @Test
    void anExpenseOnLastYearsActionGetsAQuestion() {
        LocalDate january = LocalDate.of(year + 1, 1, 12);
        moveTo(january);

        assertThat(move(pledge, "spendings", 1, january, Map.of("action", actionId(0)))
                        .path("warnings")
                        .findValuesAsString("code"))
                .containsExactly("ACTION_OF_OTHER_YEAR");
    }

    @Test
    void aFileNamesAnActionAsPeopleWriteIt() {
        ExpenseActions actions = context.getBean(ExpenseActions.class);

        assertThat(actions.named(stage.initiative(), " MISION", today)).hasToString(actionId(1));
        assertThatThrownBy(() -> actions.named(stage.initiative(), "Congreso", today))
                .isInstanceOf(StateConflict.class);
    }

    @Test
    void theActionsOfSomebodyWhoLeavesGoToTheDirectorWhoIsAsked() {
        PersonView leaver = people.find(creation.member(stage, "PROFESSIONAL")).orElseThrow();
        String link = home + "/years/" + year + "/actions/" + actionId(1) + "/link";
        ActionLinks links = context.getBean(ActionLinks.class);
        send(201, link, Map.of());
        send(
                200,
                "/records/action/" + actionId(1) + "/correct",
                Map.of("data", Map.of("owner", leaver.displayName()), "grounds", "La asume"));
        assertThat(links.of(UUID.fromString(actionId(1)))).isEmpty();
        send(201, link, Map.of());

        Answer.of(
                mvc,
                204,
                MockMvcRequestBuilders.delete("/api" + home + "/team/" + leaver.username())
                        .with(as.person(stage.director())));

        assertThat(year(year).path("actions").findValuesAsString("owner"))
                .containsExactly(
                        "Ana", people.find(stage.director()).orElseThrow().displayName(), "Ana");
        assertThat(openTodos()).singleElement().asString().contains("• Misión");
        assertThat(links.of(UUID.fromString(actionId(1)))).isEmpty();
    }

    @Test
    void assigningKeepsTheEntriesAndTheComparisonWithTheAccounts() {
        MoneyFixture money = new MoneyFixture(context, stage);
        String file =
                "Fecha;Tipo;Valor;Concepto;Acción\n%1$s;Gasto;5;Taxi;%2$s\n%1$s;Gasto;7;Salón;%3$s\n%1$s;Gasto;9;Afiches;%4$s\n";
        String batch = money.confirm(money.upload(file.formatted(today, "", "", ""), "contribution:" + pledge))
                .path("import")
                .asString();
        List<String> ids = unassigned(money);
        assertThat(year(year).path("unassignedSpent").asInt()).isEqualTo(21);
        assertThat(readByCouncil().path("unassignedSpent").asInt()).isEqualTo(21);
        assertThat(page(home + "/years")).contains("Gastos sin acción", "movements?unassigned=true");
        String taxi =
                money.get(money.path() + "/movements?q=Taxi").at("/items/0/id").asString();

        assertThat(page(home + "/movements/assign?id=" + taxi)).contains(actionId(0), "Taxi");
        money.send(302, home + "/movements/assign", "movements", taxi, "action", actionId(0));
        assertThat(spent(year(year))).containsExactly("5", "0", "0");
        assertThat(readByCouncil().path("unassignedSpent").isNull())
                .as("the year's total would reveal the taxi")
                .isTrue();

        String second = year(year).at("/actions/1/name").asString();
        JsonNode report = money.confirm(money.upload(file.formatted(today, second, second, "Otra cosa")));
        assertThat(report.path("warnings").findValuesAsString("code"))
                .contains("ACTION_ASSIGNED", "ACTION_KEPT", "ACTION_UNKNOWN");
        assertThat(spent(year(year))).containsExactly("5", "7", "0");

        send(200, home + "/movements/assign", Map.of("movements", ids, "action", "NONE"));
        assertThat(unassigned(money)).isEqualTo(ids);
        assertThat(page(home + "/movements")).contains("Asignar a una acción", "no ha cambiado");
        assertThat(money.differences()).isEmpty();
        money.annul(200, "import", batch);
        assertThat(unassigned(money)).isEmpty();
    }

    @Test
    void expensesAreAssignedAllOrNoneAndInAClosedYearWithAReason() {
        MoneyFixture money = new MoneyFixture(context, stage);
        String expense = money.spend(pledge, 5);
        String receipt = money.receive(pledge, 5);
        String path = home + "/movements/assign";
        send(422, path, Map.of("movements", List.of(expense, receipt), "action", actionId(0)));
        send(422, path, Map.of("movements", List.of(expense), "action", UUID.randomUUID()));
        moveTo(LocalDate.of(year + 1, 1, 12));
        send(201, home + "/closed-years", Map.of("year", year));
        send(409, path, Map.of("movements", List.of(expense), "action", actionId(0)));
        assertThat(unassigned(money)).containsExactly(expense);

        send(200, path, Map.of("movements", List.of(expense), "action", actionId(0), "grounds", "Faltaba"));
        move(pledge, "spendings", 1, LocalDate.of(year + 1, 1, 12), Map.of("action", actionId(0)));
        assertThat(spent(year(year))).containsExactly("1000005", "0", "0");
        assertThat(year(year).path("otherSpent").toString()).contains("\"otherYears\":1000000", "\"total\":5");
    }

    private static List<String> unassigned(MoneyFixture money) {
        return money.get(money.path() + "/movements?unassigned=true")
                .path("items")
                .valueStream()
                .map(it -> it.path("id").asString())
                .toList();
    }

    private JsonNode readByCouncil() {
        UUID member = jdbc.sql(
                        "SELECT holder FROM council_tenure t JOIN council_seat s ON s.id = t.seat JOIN initiative i ON i.body = s.body WHERE i.id = ? AND until IS NULL LIMIT 1")
                .param(stage.initiative())
                .query(UUID.class)
                .single();
        return JSON.readTree(Answer.of(
                mvc,
                200,
                MockMvcRequestBuilders.get("/api" + home + "/years/" + year).with(as.person(member))));
    }

    private static List<String> spent(JsonNode plan) {
        return plan.path("actions")
                .valueStream()
                .map(it -> it.path("spent").toString())
                .toList();
    }
}
