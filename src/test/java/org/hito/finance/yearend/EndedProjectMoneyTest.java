package org.hito.finance.yearend;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.hito.finance.MoneyFixture;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationContext;
import org.springframework.test.web.servlet.assertj.MockMvcTester;
import tools.jackson.databind.JsonNode;

/** A project that has ended still settles what it owes. */
@HitoTest
class EndedProjectMoneyTest {

    private static final String REASON = "La factura llegó en enero";

    @Autowired
    ApplicationContext context;

    private MoneyFixture money;
    private String project;
    private String pledge;

    @BeforeEach
    void endAProjectWithCash() {
        money = new MoneyFixture(context);
        project = money.project();
        pledge = money.pledge(1000, "project", project);
        money.receive(pledge, 700);
        money.spendShared(project, 100);
        money.setProject(project, "status = 'CLOSED', ended_at = past_change()");
    }

    @Test
    void theDirectorRecordsItsLastEntriesWithAReasonAndItsReportStays() {
        byte[] report = report();
        money.receive(pledge, 200, "grounds", REASON);
        money.spend(pledge, 30, "grounds", REASON);
        money.correct(200, "movement", money.spendShared(project, 5, "grounds", REASON), "amount", 50);
        money.submit(
                201,
                money.path() + "/expenses",
                money.entryData(7, "payee", "Hotel", "source", "contribution:" + pledge, "grounds", REASON));

        assertThat(money.contribution(pledge).path("balance").asInt()).isEqualTo(713);
        assertThat(money.contribution(pledge).path("outstanding").asInt()).isZero();
        assertThat(money.page("/projects/" + project)).contains("ingresos por 200 COP y gastos por 87 COP");
        assertThat(money.get(money.path() + "/history").toString()).contains(REASON);
        assertThat(report()).isEqualTo(report);
        assertThat(money.differences()).isEmpty();
    }

    @Test
    void nothingIsRecordedWithoutAReasonByAnybodyElseOrBeyondWhatWasReleased() {
        String path = "/api/projects/" + project + "/spendings";
        assertThat(money.page("/projects/" + project + "/spendings/new")).contains("Motivo del registro tardío");
        assertThat(money.submit(409, path, money.sharedData(5)).path("detail").asString())
                .contains("Escriba por qué");
        money.submit(409, path, money.sharedData(MoneyFixture.RELEASED, "grounds", REASON));
        money.api.call(
                409,
                money.member("PROFESSIONAL"),
                "POST " + path,
                Map.of("data", money.sharedData(5, "grounds", REASON)));
        JsonNode imported =
                money.upload("Fecha;Tipo;Valor;Pagado a;Proyecto\n" + money.today + ";Gasto;5;Hotel;Marca\n");

        assertThat(imported.at("/rows/0/problem").asString()).contains("a mano, con un motivo");
        assertThat(money.contribution(pledge).path("balance").asInt()).isEqualTo(600);
    }

    private byte[] report() {
        return MockMvcTester.create(money.api.mvc())
                .get()
                .uri("/projects/" + project + "/report.pdf")
                .with(money.api.as().visitor(money.stage.director()))
                .assertThat()
                .hasStatusOk()
                .actual()
                .getResponse()
                .getContentAsByteArray();
    }
}
