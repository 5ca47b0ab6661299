package org.hito.finance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.hito.testing.Answer;
import org.hito.testing.As;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationContext;
import org.springframework.test.web.servlet.MockMvc;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Tests the warnings about implausible amounts: a page asks for confirmation first, while the REST API stores the entry
 * and returns a warning.
 */
@HitoTest
class MoneyDoubtsTest {

    @Autowired
    ApplicationContext context;

    private MoneyFixture money;

    @BeforeEach
    void anInitiative() {
        money = new MoneyFixture(context);
    }

    @Test
    void aPageStoresAReceiptAboveThePledgeOnlyAfterConfirmation() {
        String pledge = money.pledge(80);
        String path = "/contributions/" + pledge + "/receipts?concept=Giro&day=" + money.today;

        String asked = money.send(200, path, "amount", 800, "_action", "complete");
        Matcher question = Pattern.compile("name=\"_warned\" value=\"([^\"]*800 COP[^\"]*)\"")
                .matcher(asked);

        assertThat(question.find()).isTrue();
        money.send(200, path, "amount", 8000, "_action", "anyway", "_warned", question.group(1));
        assertThat(money.contribution(pledge).path("received").asLong()).isZero();
        money.send(302, path, "amount", 800, "_action", "anyway", "_warned", question.group(1));
        assertThat(money.contribution(pledge).path("received").asLong()).isEqualTo(800);
    }

    @Test
    void theApiWarnsOfEachKindOfImplausibleEntry() {
        String pledge = money.pledge(1000);
        String path = "/api/contributions/" + pledge;
        assertThat(codes(200, path + "/receipts", money.entryData(1000))).isEmpty();
        assertThat(codes(200, path + "/receipts", money.entryData(1))).containsExactly("ABOVE_PLEDGE");
        money.spend(pledge, 4, "payee", "Imprenta Sur S.A.S.", "invoiceNumber", "FE-12");
        money.spend(pledge, 5);

        assertThat(codes(
                        200,
                        path + "/spendings?confirm=DUPLICATE_INVOICE",
                        money.entryData(5, "payee", "IMPRENTA SUR", "invoiceNumber", "fe 12")))
                .containsExactly("DUPLICATE_INVOICE");
        money.post(
                409,
                path + "/spendings",
                Map.of("data", money.entryData(5, "payee", "Imprenta Sur", "invoiceNumber", "FE-012")));
        assertThat(codes(200, path + "/spendings", money.entryData(49, "payee", "Otra", "invoiceNumber", "FE-12")))
                .isEmpty();
        assertThat(codes(200, path + "/spendings", money.entryData(50))).containsExactly("UNUSUAL_AMOUNT");
        assertThat(codes(201, "/api/contributions", money.pledgeData(1000, "due", money.today.plusYears(20))))
                .containsExactly("DISTANT_DATE");
        assertThat(codes(201, "/api/contributions", money.pledgeData(1000, "due", money.today.minusYears(4))))
                .containsExactly("DUE_BEFORE_PLEDGE");
        assertThat(codes(200, path + "/spendings", money.entryData(5, "day", money.today.minusDays(1))))
                .containsExactly("BEFORE_RECEIPTS");
        assertThat(codes(201, "/api/contributions", money.pledgeData(10_000))).containsExactly("UNUSUAL_AMOUNT");
    }

    @Test
    void theApiStoresAnInvoiceASecondTimeOnlyAfterConfirmation() {
        String pledge = money.pledge(1000);
        money.receive(pledge, 1000);
        money.spend(pledge, 4, "payee", "Imprenta Sur", "invoiceNumber", "FE-12");
        String path = "/api/contributions/" + pledge + "/spendings";
        Map<String, Object> again = money.entryData(4, "payee", "Imprenta Sur", "invoiceNumber", "FE-12");
        String key = UUID.randomUUID().toString();

        JsonNode asked = withKey(409, path, key, again);
        withKey(409, path + "?confirm=SEVERAL_PLEDGES", key, again);

        assertThat(asked.path("type").asString()).isEqualTo("urn:hito:problem:confirmation-required");
        assertThat(asked.path("codes").toString()).isEqualTo("[\"DUPLICATE_INVOICE\"]");
        assertThat(asked.at("/warnings/0/text").asString()).startsWith("La factura FE-12 de Imprenta Sur");
        assertThat(asked.path("detail").asString()).endsWith("confirm=DUPLICATE_INVOICE.");
        assertThat(money.contribution(pledge).path("balance").asLong()).isEqualTo(996);

        JsonNode saved = withKey(200, path + "?confirm=SEVERAL_PLEDGES,DUPLICATE_INVOICE", key, again);

        assertThat(saved.path("warnings")).isEqualTo(asked.path("warnings"));
        assertThat(withKey(200, path, key, again).path("warnings")).isEqualTo(asked.path("warnings"));
        assertThat(money.contribution(pledge).path("balance").asLong()).isEqualTo(992);
    }

    @Test
    void theExpenseFormOffersTheBalanceAfterSharedExpenses() {
        String project = money.project();
        String first = money.pledge(600, "project", project);
        money.receive(first, 600);
        money.receive(money.pledge(400, "project", project, "purpose", "Ferias"), 400);
        money.spendShared(project, 500);

        assertThat(money.contribution(first).path("balance").asLong()).isEqualTo(300);
        assertThat(money.get("/api/forms/spend-contribution?about=" + first)
                        .at("/data/amount")
                        .asLong())
                .isEqualTo(300);
        assertThat(money.page("/initiatives/" + money.stage.initiative() + "/expenses/new"))
                .contains("300 COP")
                .doesNotContain("600 COP");
        assertThat(codes(
                        201,
                        money.path() + "/expenses",
                        money.entryData(301, "payee", "Imprenta", "source", "contribution:" + first)))
                .containsExactly("ABOVE_BALANCE");
        assertThat(codes(201, "/api/projects/" + project + "/spendings", money.sharedData(200)))
                .containsExactly("ABOVE_PROJECT_CASH");
        money.submit(409, "/api/contributions/" + first + "/spendings", money.entryData(300));
    }

    private JsonNode withKey(int status, String path, String key, Map<String, Object> data) {
        var request = post(path)
                .header("Idempotency-Key", key)
                .with(context.getBean(As.class).person(money.stage.director()));
        String body = JsonMapper.shared().writeValueAsString(Map.of("data", data));
        return JsonMapper.shared().readTree(Answer.of(context.getBean(MockMvc.class), status, request, body));
    }

    private List<String> codes(int status, String path, Map<String, Object> data) {
        return money.submit(status, path, data).path("warnings").findValuesAsString("code");
    }
}
