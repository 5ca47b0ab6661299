package org.hito.operation.year;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import org.hito.audit.AuditLog;
import org.hito.command.Commands;
import org.hito.command.ReasonAndDateRequest;
import org.hito.command.Target;
import org.hito.council.rule.Outcome;
import org.hito.creation.phase.CreationFixture;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.creation.phase.WithdrawInitiative;
import org.hito.operation.plan.StrategicAxis;
import org.hito.operation.plan.YearAction;
import org.hito.operation.plan.YearActions;
import org.hito.testing.Answer;
import org.hito.testing.As;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.web.servlet.MockMvc;

/**
 * Tests the pages of an operating year: that the initiative's process diagram leads on to the year's diagram, and that
 * the annual plan shows the cost of each action.
 */
@HitoTest
class YearPagesTest {

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Autowired
    CreationFixture fixture;

    @Autowired
    BeginYear begin;

    @Autowired
    Commands commands;

    @Autowired
    OperatingYearRepository operatingYearRepository;

    @Autowired
    YearActions actions;

    @Autowired
    JdbcClient jdbc;

    @Autowired
    AuditLog auditLog;

    @Test
    void lifecycleDiagramLinksToItsYearsEvenAfterWithdrawal() {
        Stage stage = fixture.registered();
        OperatingYear operatingYear = begun(stage);
        String life = "/initiatives/" + stage.initiative() + "/diagram";
        String own = diagram(stage, life, operatingYear);
        assertThat(page(stage, own)).contains("UserTask_PlanYear");

        fixture.as(stage.director(), () -> {
            commands.run(
                    WithdrawInitiative.class,
                    Target.of(stage.initiative()),
                    ReasonAndDateRequest.of("Nadie la sostiene", null));
            return operatingYear;
        });

        assertThat(diagram(stage, life, operatingYear)).isEqualTo(own);
        assertThat(page(stage, own)).contains("UserTask_PlanYear");
    }

    @Test
    void actionShowsItsCostAndIndicator() {
        Stage stage = fixture.registered();
        OperatingYear operatingYear = begun(stage);
        YearAction mission = YearAction.planned(
                StrategicAxis.values()[0],
                "Misión a Panamá",
                "Diez contactos",
                "Ana",
                LocalDate.of(operatingYear.number(), 2, 1),
                LocalDate.of(operatingYear.number(), 3, 1),
                false,
                BigDecimal.valueOf(12_000_000),
                "Exportaciones");
        fixture.inTransaction(() -> {
            actions.plan(operatingYear.id(), List.of(mission));
            return mission;
        });
        String path = "/initiatives/" + stage.initiative() + "/years/" + operatingYear.number();

        for (String page : List.of(path, path + "/actions/" + mission.id())) {
            assertThat(page(stage, page)).contains("Presupuesto: 12.000.000 COP", "Se mide con «Exportaciones»");
        }
    }

    @Test
    void anActionIsAddedOnlyToARunningYear() {
        Stage stage = fixture.registered();
        OperatingYear operatingYear = begun(stage);
        String plan = "/initiatives/" + stage.initiative() + "/years";
        assertThat(page(stage, plan)).doesNotContain("/actions/new");
        addAction(stage, 409, "Antes de aprobar", operatingYear.first(), operatingYear.last());
        fixture.as(
                stage.director(),
                () -> fixture.inTransaction(() -> {
                    OperatingYear approved = operatingYearRepository.change(
                            operatingYear.id(), it -> it.decided(Outcome.APPROVED, null, it.begunAt()));
                    auditLog.record(YearAuditWriter.withState(approved, "operation.year-decided")
                            .with("outcome", "APPROVED"));
                    return approved;
                }));

        addAction(stage, 422, "Fechas invertidas", operatingYear.last(), operatingYear.first());
        addAction(stage, 302, "Rueda de negocios", operatingYear.first(), operatingYear.last());
        addAction(stage, 302, "Feria", operatingYear.first(), operatingYear.last());

        assertThat(actions.of(operatingYear.id()))
                .extracting(YearAction::name)
                .containsExactly("Rueda de negocios", "Feria");
        assertThat(page(stage, plan)).contains("/actions/new", "12.500.000 COP");
        assertThat(page(stage, "/initiatives/" + stage.initiative() + "/history"))
                .contains("agregó la acción «Feria»");
    }

    private void addAction(Stage stage, int status, String name, LocalDate start, LocalDate end) {
        Answer.of(
                mvc,
                status,
                post("/initiatives/" + stage.initiative() + "/actions/new")
                        .with(as.visitor(stage.director()))
                        .accept("text/html")
                        .param("name", name)
                        .param("axis", "INNOVATION")
                        .param("deliverable", "Informe")
                        .param("owner", "Ana")
                        .param("start", start.toString())
                        .param("end", end.toString())
                        .param("money", "12,5 millones"));
    }

    private OperatingYear begun(Stage stage) {
        jdbc.sql("UPDATE initiative SET status = 'OPERATING' WHERE id = ?")
                .param(stage.initiative())
                .update();
        return fixture.as(
                stage.director(),
                () -> fixture.inTransaction(() -> {
                    begin.execute(stage.initiative());
                    return operatingYearRepository.running(stage.initiative()).orElseThrow();
                }));
    }

    /** Returns the URL that the row of that year links to. */
    private String diagram(Stage stage, String life, OperatingYear operatingYear) {
        String page = page(stage, life);
        assertThat(page).contains("Año " + operatingYear.number());
        String before = page.substring(0, page.indexOf(">Año " + operatingYear.number()));
        return before.substring(before.lastIndexOf(life), before.lastIndexOf('"'));
    }

    private String page(Stage stage, String path) {
        return Answer.of(mvc, 200, get(path).with(as.visitor(stage.director())).accept("text/html"));
    }
}
