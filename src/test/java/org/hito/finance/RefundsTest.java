package org.hito.finance;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.simple.JdbcClient;
import tools.jackson.databind.JsonNode;

/** Tests that unspent cash can be refunded or moved, and that every figure follows. */
@HitoTest
class RefundsTest {

    @Autowired
    ApplicationContext context;

    private MoneyFixture money;
    private String pledge;

    @BeforeEach
    void receiveSixtyOfAHundred() {
        money = new MoneyFixture(context);
        pledge = money.pledge(100);
        money.receive(pledge, 60, "day", money.today.minusYears(1));
    }

    @AfterEach
    void recordsMatchTheAuditLog() {
        assertThat(money.differences()).isEmpty();
    }

    @Test
    void aRefundIsANegativeReceiptThatLeavesThePledgeAsItWas() {
        JsonNode refunded = refund(200, pledge, 17, money.today);

        assertThat(figures(pledge)).isEqualTo("received 43, outstanding 40, balance 43");
        assertThat(refunded.at("/movements/1").toString())
                .contains("\"kind\":\"RECEIVED\"", "\"amount\":-17", "\"refund\":true");
        String statement = "/actors/" + refunded.at("/organisation/id").asString() + "/statement";
        assertThat(money.get("/api" + statement).at("/totals/0").toString())
                .contains("\"outstanding\":40", "\"received\":43", "\"spent\":0");
        assertThat(money.page(statement)).contains("Reintegro: Sobró");
        assertThat(money.page("/initiatives/" + money.stage.initiative() + "/funding"))
                .contains("data-money=\"opening\">60<", "data-money=\"closing\">43<");

        String entry = refunded.at("/movements/1/id").asString();
        assertThat(money.page("/movements/" + entry)).contains("Reintegro de 17 COP");
        String corrected =
                money.correct(200, "movement", entry, "amount", 60).path("id").asString();
        assertThat(figures(pledge)).isEqualTo("received 0, outstanding 40, balance 0");
        money.post(409, "/api/contributions/" + pledge + "/withdraw", Map.of("grounds", "Ya no"));
        money.annul(200, "movement", corrected);
        assertThat(figures(pledge)).isEqualTo("received 60, outstanding 40, balance 60");
    }

    @Test
    void aRefundTakesOnlyWhatIsThereOnItsDayAndEveryLaterDay() {
        money.spend(pledge, 50, "day", money.today.minusDays(5));
        money.receive(pledge, 40);

        assertThat(refund(409, pledge, 11, money.today.minusDays(9))
                        .path("left")
                        .asInt())
                .isEqualTo(10);
        refund(409, pledge, 1, money.today.minusYears(2));
        refund(422, pledge, 1, money.today.plusDays(1));
        refund(422, pledge, 0, money.today);
        money.api.call(
                403, money.member("SECRETARY"), "POST /api/contributions/" + pledge + "/refunds", body(1, money.today));
        String entry = refund(200, pledge, 10, money.today.minusDays(9))
                .at("/movements/1/id")
                .asString();
        money.api.call(
                403,
                money.member("SECRETARY"),
                "POST /api/records/movement/" + entry + "/annul",
                Map.of("grounds", "No va"));
    }

    @Test
    void theHalvesOfATransferChangeTogether() {
        String next = money.pledge(30, "purpose", "Convenio nuevo");
        transfer(422, money.pledge(30, "currency", "USD"), 5);
        transfer(422, money.pledge(30, "contributor", "Otro " + pledge), 5);
        assertThat(money.page("/contributions/" + pledge + "/transfers")).contains("Convenio nuevo");

        transfer(200, next, 20);
        money.correct(200, "movement", lastEntry(next), "amount", 25);
        assertThat(figures(pledge)).isEqualTo("received 35, outstanding 40, balance 35");
        assertThat(figures(next)).isEqualTo("received 25, outstanding 5, balance 25");

        assertThat(money.correct(409, "contribution", next, "contributor", "Otro " + pledge)
                        .toString())
                .contains("mientras el aporte tenga traslados");
        String receipt = lastEntry(next);
        String expense = money.spend(next, 1);
        money.annul(409, "movement", lastEntry(pledge));
        money.annul(200, "movement", expense);
        money.annul(200, "movement", receipt);
        assertThat(figures(pledge)).isEqualTo("received 60, outstanding 40, balance 60");
        assertThat(figures(next)).isEqualTo("received 0, outstanding 30, balance 0");
    }

    @Test
    void aRefundThatWasChangedOutsideHitoIsReported() {
        String refund =
                refund(200, pledge, 17, money.today).at("/movements/1/id").asString();
        String link = "UPDATE contribution_movement SET transfer_receipt = ?::uuid WHERE id = ?::uuid";

        money.bean(JdbcClient.class).sql(link).params(refund, refund).update();
        assertThat(money.differences()).isNotEmpty();

        money.bean(JdbcClient.class).sql(link).param(null).param(refund).update();
    }

    @Test
    void aProjectThatEndsWithCashGivesTheDirectorATodoUntilItIsRefunded() {
        String project = money.project();
        assertThat(money.submit(201, "/api/projects/" + project + "/spendings", money.sharedData(13))
                        .at("/warnings/0/code")
                        .asString())
                .isEqualTo("ABOVE_PROJECT_CASH");
        assertThat(money.page("/projects/" + project)).contains("Hay gastos por 13 COP");
        String funds = money.pledge(30, "project", project);
        money.receive(funds, 30);

        money.post(200, "/api/projects/" + project + "/cancel", Map.of("grounds", "Terminó antes"));
        assertThat(openTodos()).singleElement().asString().contains("17 COP");

        refund(409, funds, 18, money.today);
        refund(200, funds, 17, money.today);
        assertThat(openTodos()).isEmpty();
    }

    private List<String> openTodos() {
        return money.bean(JdbcClient.class)
                .sql("SELECT details FROM inbox_todo WHERE initiative = ? AND NOT done")
                .param(money.stage.initiative())
                .query(String.class)
                .list();
    }

    private JsonNode refund(int status, String contribution, long amount, LocalDate day) {
        return money.post(status, "/api/contributions/" + contribution + "/refunds", body(amount, day));
    }

    private void transfer(int status, String to, long amount) {
        money.post(
                status,
                "/api/contributions/" + pledge + "/transfers",
                Map.of("to", to, "amount", amount, "day", money.today, "grounds", "Sobró"));
    }

    private static Map<String, Object> body(long amount, LocalDate day) {
        return Map.of("amount", amount, "day", day, "grounds", "Sobró");
    }

    private String lastEntry(String contribution) {
        JsonNode entries = money.contribution(contribution).path("movements");
        return entries.get(entries.size() - 1).path("id").asString();
    }

    private String figures(String contribution) {
        JsonNode it = money.contribution(contribution);
        return "received %s, outstanding %s, balance %s"
                .formatted(it.path("received"), it.path("outstanding"), it.path("balance"));
    }
}
