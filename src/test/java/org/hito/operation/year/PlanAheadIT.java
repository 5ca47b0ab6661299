package org.hito.operation.year;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.hito.council.rule.Vote;
import org.hito.finance.MoneyFixture;
import org.hito.operation.year.planning.YearEndReminders;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.hito.testing.HitoTest;
import org.hito.testing.TestClock;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import tools.jackson.databind.JsonNode;

/** Tests that next year is planned while this one runs, and takes over on 1 January. */
@HitoTest
@AtDepth(Depth.CI)
class PlanAheadIT extends YearTestBase {

    @Autowired
    YearEndReminders reminders;

    @Autowired
    RunningYears running;

    @Test
    void aYearInPlanningLinksToItsTaskAndThenToItsVote() {
        moveTo(LocalDate.of(year, 11, 3));
        send(201, home + "/years", Map.of("year", year + 1));
        String next = home + "/years/" + (year + 1);
        String task = "btn-sm\" href=\"/tasks/";
        assertThat(page(next)).containsOnlyOnce(task).doesNotContain("Ver la votación del plan");

        plan(action("Feria", year + 1, 15));

        assertThat(page(next))
                .contains("/rounds/" + creation.openRound(stage).id() + "\">Ver la votación del plan")
                .doesNotContain(task);
    }

    @Test
    void anActionThatWasFinishedAfterThePlanWasApprovedGivesATodo() {
        moveTo(LocalDate.of(year, 11, 3));
        send(201, home + "/years", Map.of("year", year + 1));
        plan(action("Feria", year + 1, 15), action("Misión", year + 1, 40), action("Boletín", year + 1, 0));
        assertThat(creation.openRound(stage).item().text()).contains("El plan cuesta 55.000.000 COP");
        assertThat(page("/rounds/" + creation.openRound(stage).id()))
                .contains("Recursos de operación de " + (year + 1));
        creation.council(stage, Vote.APPROVE);
        send(200, home + "/years/" + year + "/actions/" + actionId(0), Map.of("progress", 100));

        moveTo(LocalDate.of(year + 1, 1, 2));
        reminders.remind();

        assertThat(openTodos())
                .singleElement()
                .asString()
                .contains("ya terminó", "• Feria")
                .doesNotContain("Misión");

        send(200, home + "/years/" + year + "/actions/" + actionId(1), Map.of("progress", 85));
        send(200, home + "/years/" + year + "/actions/" + actionId(2), Map.of("progress", 100));
        reminders.remind();

        assertThat(year(year + 1).path("actions").findValuesAsString("progress"))
                .containsExactly("0", "85", "0");
        assertThat(openTodos()).hasSize(2).anyMatch(it -> it.contains("• Boletín"));
    }

    @Test
    void anActionThatCostsMoreThanTheWholeLastPlanGetsAQuestion() {
        moveTo(LocalDate.of(year, 11, 3));
        send(201, home + "/years", Map.of("year", year + 1));
        String task = creation.open(stage).stream()
                .filter(it -> it.form().equals("plan-year"))
                .findFirst()
                .orElseThrow()
                .id();

        List<Object> fields = new ArrayList<>(List.of("goal", "Exportar"));
        action("Feria", year + 1, 730)
                .forEach((key, value) ->
                        fields.addAll(List.of("actions[0]." + key, key.equals("money") ? "730 millones" : value)));

        assertThat(new MoneyFixture(context, stage).send(200, "/tasks/" + task, fields.toArray()))
                .contains("«Feria» cuesta 730.000.000 COP");
        assertThat(year(year + 1).path("actions")).isEmpty();
    }

    @Test
    void thePlanWaitsForJanuaryAndTheOldYearEndsBesideIt() {
        send(409, home + "/years", Map.of("year", year + 1));
        moveTo(LocalDate.of(year, 9, 1));
        send(
                200,
                home + "/years/" + year + "/actions/"
                        + year(year).at("/actions/0/id").asString(),
                Map.of("progress", 75));
        send(409, home + "/years", Map.of("year", year + 2));
        assertThat(page(home + "/years")).contains("Planear " + (year + 1));

        send(201, home + "/years", Map.of("year", year + 1));

        send(409, home + "/years", Map.of("year", year + 1));
        JsonNode task = read("/tasks?initiative=" + stage.initiative())
                .path("items")
                .valueStream()
                .filter(it -> it.path("form").asString().equals("plan-year"))
                .findFirst()
                .orElseThrow();
        assertThat(Instant.parse(task.path("due").asString())
                        .atZone(TestClock.ZONE)
                        .toLocalDate())
                .isEqualTo(LocalDate.of(year, 12, 31));
        assertThat(read("/tasks/" + task.path("id").asString() + "/form")
                        .at("/data/actions/0/money")
                        .asLong())
                .isEqualTo(15_000_000);
        plan(action("Feria", year + 1, 15), action("Misión", year + 1, 40));
        creation.council(stage, Vote.APPROVE);
        assertThat(runningYear()).isEqualTo(year);
        assertThat(page(home + "/years/" + (year + 1))).contains("rige desde el 1 de enero");
        send(
                409,
                home + "/years/" + (year + 1) + "/actions/"
                        + year(year + 1).at("/actions/1/id").asString(),
                Map.of("progress", 5));
        send(201, home + "/actions", Map.of("data", action("Taller", year + 1, 1)));
        assertThat(year(year + 1).path("actions")).hasSize(3);

        moveTo(LocalDate.of(year + 1, 1, 2));
        reminders.remind();
        reminders.remind();

        assertThat(runningYear()).isEqualTo(year + 1);
        assertThat(running.in(List.of(stage.initiative()), year)
                        .get(stage.initiative())
                        .year()
                        .number())
                .isEqualTo(year);
        assertThat(openTodos()).singleElement().asString().contains("Boletín").doesNotContain("Feria");
        reportYear();
        creation.council(stage, Vote.RETURN);
        assertThat(statuses()).containsExactly("1 APPROVED", "0 CLOSED");
        assertThat(openTodos()).hasSize(2).anyMatch(it -> it.contains("informe de " + year));
    }

    @Test
    void aDiscardedYearBeginsWhenThisOneEndsAndTheDirectorIsRemindedOnce() {
        moveTo(LocalDate.of(year, 11, 2));
        reminders.remind();
        reminders.remind();
        assertThat(page("/inbox")).containsOnlyOnce("Ya puede planear");
        send(201, home + "/years", Map.of("year", year + 1));
        assertThat(page("/inbox")).doesNotContain("Ya puede planear");

        send(200, home + "/years/" + (year + 1) + "/discard", Map.of());

        assertThat(statuses()).containsExactly("0 APPROVED");
        assertThat(creation.openSteps(stage)).doesNotContain("plan-year");
        reportYear();
        creation.council(stage, Vote.APPROVE);
        assertThat(statuses()).containsExactly("1 PLANNING", "0 CLOSED");
        send(409, home + "/years/" + (year + 1) + "/discard", Map.of());
    }

    @Test
    void aHoldAndAClosureApplyToBothYears() {
        moveTo(LocalDate.of(year, 10, 1));
        send(201, home + "/years", Map.of("year", year + 1));
        send(200, home + "/hold", GROUNDS);
        assertThat(jdbc.sql("SELECT rests FROM operation_year WHERE initiative = ?")
                        .param(stage.initiative())
                        .query(Boolean.class)
                        .list())
                .containsExactly(true, true);
        recordsMatchTheAuditLog();
        send(200, home + "/resume", GROUNDS);
        reportYear();
        creation.council(stage, Vote.REJECT);

        creation.workOn(stage, "close-in-order");

        assertThat(statuses()).containsExactly("1 CLOSED", "0 CLOSED");
        assertThat(creation.openSteps(stage)).isEmpty();
    }

    private int runningYear() {
        return running.of(List.of(stage.initiative()))
                .get(stage.initiative())
                .year()
                .number();
    }
}
