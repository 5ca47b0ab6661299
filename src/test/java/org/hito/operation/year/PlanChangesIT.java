package org.hito.operation.year;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.hito.audit.AuditStream;
import org.hito.council.rule.Vote;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Tests that an approved plan can be changed, and that larger changes go to the council as an amendment. */
@HitoTest
@AtDepth(Depth.CI)
class PlanChangesIT extends YearTestBase {

    @Test
    void aMistypedActionGetsAQuestionAndCanBeCorrectedOrAnnulled() {
        Map<String, Object> typed = new HashMap<>(action("Tayer", year, 450));
        typed.put("grounds", "Lo pidieron las empresas");
        JsonNode added = send(201, home + "/actions", Map.of("data", typed));
        String record = "/records/action/" + added.path("id").asString();
        assertThat(added.at("/warnings/0/code").asString()).isEqualTo("ACTION_COST");
        assertThat(budget()).isEqualTo("100 550 NEEDED");
        assertThat(openTodos()).singleElement().asString().contains("modificación del plan");

        correct(record, Map.of("name", "Taller", "owner", "Beto", "money", 4_000_000));

        assertThat(budget()).isEqualTo("100 104 WITHIN_TOLERANCE");
        assertThat(openTodos()).isEmpty();
        assertThat(page(home + "/years")).contains("Taller", "Beto", "Agregada: Lo pidieron las empresas");
        assertThat(page(record + "/correct")).contains("Beto");
        recordsMatchTheAuditLog();
        send(409, "/records/action/" + actionId(0) + "/annul", GROUNDS);
        send(200, record + "/annul", GROUNDS);
        assertThat(budget()).isEqualTo("100 100 NONE");
        assertThat(page(home + "/history")).contains("corrigió la acción «Taller»", "anuló la acción «Taller»");
    }

    @Test
    void anActionOfAnotherYearGetsAQuestionWhenItIsAddedMovedOrPlanned() {
        JsonNode added = send(201, home + "/actions", Map.of("data", action("Congreso", year + 1, 1)));
        assertThat(questions(added)).singleElement().asString().contains("«Congreso»", "fuera del año " + year);

        String record = "/records/action/" + actionId(0);
        assertThat(questions(correct(record, Map.of("end", (year + 1) + "-02-01"))))
                .isEmpty();
        assertThat(questions(correct(record, Map.of("start", (year + 1) + "-01-10"))))
                .hasSize(1);
        assertThat(questions(correct(record, Map.of("owner", "Beto")))).isEmpty();

        reportYear();
        creation.council(stage, Vote.APPROVE);
        String task = creation.open(stage).stream()
                .filter(it -> it.definition().equals("plan-year"))
                .findFirst()
                .orElseThrow()
                .id();
        Map<String, Object> plan = Map.of(
                "goal",
                "Exportar",
                "actions",
                List.of(action("Antes", year, 1), action("A tiempo", year + 1, 1), action("Después", year + 2, 1)));
        assertThat(questions(send(200, "/tasks/" + task + "/complete", Map.of("data", plan))))
                .map(it -> it.substring(0, it.indexOf(" va ")))
                .containsExactly("«Antes»", "«Después»");
    }

    private static List<String> questions(JsonNode response) {
        return response.path("warnings")
                .valueStream()
                .filter(it -> it.path("code").asString().equals("ACTION_OUTSIDE_YEAR"))
                .map(it -> it.path("text").asString())
                .toList();
    }

    @Test
    void anApprovedAmendmentIsTheNewBasisAndLeavesTheYearAsItWas() {
        String amendments = home + "/years/" + year + "/amendments";
        send(409, amendments, GROUNDS);
        correct("/records/action/" + actionId(0), Map.of("money", 80_000_000));
        send(200, amendments, GROUNDS);
        send(409, amendments, GROUNDS);
        assertThat(creation.openRound(stage).item().text()).contains("Feria: de 60.000.000 COP a 80.000.000 COP");
        send(200, "/rounds/" + creation.openRound(stage).id() + "/recall", GROUNDS);
        assertThat(openTodos()).hasSize(1);
        send(200, amendments, GROUNDS);
        creation.council(stage, Vote.REJECT);
        assertThat(budget()).isEqualTo("100 120 NEEDED");
        assertThat(openTodos()).singleElement().asString().contains("no aprobó");
        send(200, amendments, Map.of("grounds", "Hay un aporte nuevo", "goal", "Exportar"));
        assertThat(budget()).isEqualTo("100 120 SUBMITTED");
        assertThat(page(creation.openRound(stage).item().papers().get(0).href()))
                .contains("120.000.000 COP");

        creation.council(stage, Vote.APPROVE);

        assertThat(budget()).isEqualTo("120 120 NONE");
        assertThat(year(year).path("goal").asString()).isEqualTo("Exportar");
        assertThat(read(home + "/years").at("/items/0/outcome").asString()).isEqualTo("APPROVED");
        assertThat(statuses()).containsExactly("0 APPROVED");
    }

    @Test
    void aReportThatWasBegunBeforeAnActionWasDroppedKeepsItsRows() {
        String first = home + "/years/" + year + "/actions/" + actionId(0);
        assertThat(page(first)).contains("/drop", "/correct").doesNotContain("/annul\"");
        send(204, first + "/drop", GROUNDS);

        creation.workOn(
                stage,
                "report-quarter",
                data -> data.set(
                        "actions",
                        JSON.valueToTree(
                                List.of(Map.of("progress", 10), Map.of("progress", 20), Map.of("progress", 30)))));

        assertThat(year(year).path("actions").findValuesAsString("progress")).containsExactly("20", "30");
        assertThat(year(year).path("dropped").findValuesAsString("name")).containsExactly("Feria");
        assertThat(read("/tasks/" + task("report-quarter").orElseThrow().id() + "/form")
                        .at("/data/actions")
                        .findValuesAsString("name"))
                .containsExactly("Misión", "Boletín");
        assertThat(page(home + "/years")).contains("<s>Feria</s>");

        send(200, home + "/years/" + year + "/amendments", GROUNDS);
        reportYear();
        assertThat(budget()).isEqualTo("100 40 NEEDED");
        assertThat(openTodos()).isEmpty();
    }

    @Test
    void anActionThatWasDroppedOutsideHitoIsReported() {
        String drop = "UPDATE operation_action SET dropped_on = ?::date WHERE id = ?::uuid";
        String action = actionId(0);
        jdbc.sql(drop).params(year + "-08-01", action).update();

        assertThat(records.in(Set.of(AuditStream.initiative(stage.initiative())), Set.of(PlanActionAudit.KIND)))
                .hasSize(1);

        jdbc.sql(drop).param(null).param(action).update();
    }

    private JsonNode correct(String record, Map<String, Object> data) {
        return send(200, record + "/correct", Map.of("data", data, "grounds", "Cambió el mercado"));
    }

    /** Approved and current, in millions, and the status of the amendment. */
    private String budget() {
        JsonNode plan = year(year);
        return "%d %d %s"
                .formatted(
                        plan.path("approvedBudget").asLong() / 1_000_000,
                        plan.path("currentBudget").asLong() / 1_000_000,
                        plan.path("amendment").asString());
    }
}
