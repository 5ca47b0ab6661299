package org.hito.operation.closing.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import java.util.function.Supplier;
import org.hito.creation.phase.CreationFixture;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.finance.contribution.ContributionSource;
import org.hito.finance.contribution.ContributionStatus;
import org.hito.finance.contribution.Contributions;
import org.hito.finance.contribution.PledgeTerms;
import org.hito.initiative.closure.ClosureOutcome.Fate;
import org.hito.operation.closing.process.CloseInOrderForm.Row;
import org.hito.organisation.register.Commitment;
import org.hito.organisation.register.CommitmentKind;
import org.hito.organisation.register.ParticipantRegister;
import org.hito.testing.Answer;
import org.hito.testing.As;
import org.hito.testing.HitoTest;
import org.hito.workflow.task.TaskFacts;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.web.servlet.MockMvc;
import tools.jackson.databind.JsonNode;

/**
 * Checks that closing an initiative requires a decision on everything still open, such as unspent money or commitments,
 * and that the page of each then shows that decision.
 */
@HitoTest
class CloseInOrderTest {

    private static final String LIBRARY = "Archivo de la Cámara";

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Autowired
    CreationFixture fixture;

    @Autowired
    CloseInOrderHandler handler;

    @Autowired
    ParticipantRegister register;

    @Autowired
    Contributions contributions;

    @Autowired
    JdbcClient jdbc;

    @Test
    void closingRecordsWhoTakesOverOpenCommitmentsAndFunds() {
        Stage stage = fixture.registered();
        TaskFacts task = closing(stage);
        String giver = "Fundición " + UUID.randomUUID();
        does(stage, () -> {
            register.commitments(
                    stage.initiative(),
                    List.of(
                            committed(giver, "Presta su taller.", LocalDate.of(2024, 2, 1)),
                            committed(giver, "Forma a dos técnicos.", LocalDate.of(2199, 2, 1))));
            UUID organisation = register.parts(stage.initiative(), List.of(giver))
                    .get(giver)
                    .organisation();
            return List.of(
                    contributions.pledge(
                            stage.initiative(), null, "secure-resources", given(organisation, "Salarios", true)),
                    contributions.pledge(
                            stage.initiative(), null, "secure-resources", given(organisation, "Equipos", false)));
        });

        JsonNode open = does(stage, () -> handler.prefill(task).data());
        assertThat(lines(open, "money")).singleElement().asString().contains("500 COP", giver);
        assertThat(lines(open, "matters"))
                .anyMatch(it -> it.startsWith("Un compromiso por verificar") && it.contains("Presta su taller"))
                .anyMatch(it -> it.startsWith("Un compromiso que sigue") && it.contains("Forma a dos técnicos"))
                .anyMatch(it -> it.startsWith("Aporte por recibir") && it.contains("Equipos"));
        int actors = participants(stage);
        String path = "/initiatives/" + stage.initiative();
        for (String page : List.of(path, path + "/years")) {
            assertThat(page(page, stage)).contains("en proceso de cierre por decisión del consejo");
        }
        does(
                stage,
                () -> handler.submitted(
                        task,
                        new CloseInOrderForm(
                                rows(open, "money", Fate.RETURNED_TO_GIVER),
                                rows(open, "matters", Fate.HANDED_OVER),
                                "Veinte talleres.",
                                true)));

        // The filter above the table names every status.
        assertThat(page(path + "/commitments", stage).replaceAll("(?s)<select.*?</select>", ""))
                .contains("Continúa a cargo de " + LIBRARY)
                .doesNotContain("Por verificar", "En plazo");
        assertThat(page(path + "/funding", stage))
                .contains(
                        "Saldo sin ejecutar",
                        "Devuelto al aportante; responsable: " + LIBRARY,
                        "Continúa a cargo de " + LIBRARY);
        assertThat(page(path, stage)).contains("La dirigió").doesNotContain("por verificar.", "en proceso de cierre");
        assertThat(page(path + "/agreement", stage)).contains("No se redactó un acuerdo");
        assertThat(participants(stage)).isEqualTo(actors);
    }

    private TaskFacts closing(Stage stage) {
        jdbc.sql("UPDATE initiative SET status = 'OPERATING' WHERE id = ?")
                .param(stage.initiative())
                .update();
        UUID year = UUID.randomUUID();
        jdbc.sql("INSERT INTO operation_year (id, initiative, year, status, outcome, first_quarter, goal,"
                        + " begun_at, approved_at) VALUES (?, ?, 2031, 'REPORTED', 'REJECTED', 1, 'Vender juntos',"
                        + " past_change(), past_change())")
                .params(year, stage.initiative())
                .update();
        return new TaskFacts(
                "task",
                "operating-year",
                year.toString(),
                "close-in-order",
                "close-in-order",
                stage.initiative(),
                null);
    }

    private static Commitment committed(String actor, String what, LocalDate until) {
        return new Commitment(actor, CommitmentKind.KNOW_HOW, what, null, null, null, "Gerencia", until);
    }

    private static PledgeTerms given(UUID organisation, String purpose, boolean received) {
        return new PledgeTerms(
                organisation,
                ContributionSource.PRIVATE,
                null,
                null,
                BigDecimal.valueOf(500),
                "COP",
                received ? ContributionStatus.RECEIVED : ContributionStatus.PROMISED,
                null,
                null,
                null,
                purpose,
                List.of(),
                null,
                null);
    }

    private static List<String> lines(JsonNode open, String list) {
        return open.path(list)
                .valueStream()
                .map(it -> it.path("matter").asString())
                .toList();
    }

    private static List<Row> rows(JsonNode open, String list, Fate fate) {
        return lines(open, list).stream().map(it -> new Row(it, fate, LIBRARY)).toList();
    }

    private int participants(Stage stage) {
        return (int) register.of(stage.initiative()).stream()
                .filter(it -> it.takesPart())
                .count();
    }

    private <T> T does(Stage stage, Supplier<T> act) {
        return fixture.as(stage.director(), () -> fixture.inTransaction(act));
    }

    private String page(String path, Stage stage) {
        return Answer.of(mvc, 200, get(path).with(as.visitor(stage.director())).accept("text/html"));
    }
}
