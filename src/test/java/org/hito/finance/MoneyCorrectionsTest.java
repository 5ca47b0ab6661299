package org.hito.finance;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.audit.Difference;
import org.hito.creation.phase.CreationFixture;
import org.hito.organisation.register.ActorKind;
import org.hito.testing.Community;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.simple.JdbcClient;
import tools.jackson.databind.JsonNode;

/**
 * Tests correcting and annulling receipts, expenses, payments and pledges. Spending must stay within what was received
 * and what was released to a project.
 */
@HitoTest
class MoneyCorrectionsTest {

    @Autowired
    ApplicationContext context;

    private MoneyFixture money;

    @BeforeEach
    void anInitiative() {
        money = new MoneyFixture(context);
    }

    @Test
    void aCorrectionAnnulsTheEntryAndKeepsItsOtherFields() {
        String file = context.getBean(CreationFixture.class).upload(money.stage);
        String pledge = money.pledge(80_000_000);
        money.receive(pledge, 60_000_000);
        String wrong = money.spend(pledge, 45_000_000, "invoiceNumber", "FE-7", "evidence", List.of(file));

        String right = money.correct(200, "movement", wrong, "amount", 4_500_000)
                .path("id")
                .asString();

        JsonNode entry = money.get("/api/movements/" + right);
        assertThat(entry.path("amount").asLong()).isEqualTo(4_500_000);
        assertThat(entry.path("invoiceNumber").asString()).isEqualTo("FE-7");
        assertThat(entry.at("/evidence/0").asString()).isEqualTo(file);
        assertThat(entry.path("replaces").asString()).isEqualTo(wrong);
        assertThat(money.get(money.path() + "/movements?annulled=true").findValuesAsString("amount"))
                .containsExactly("45000000");
        assertThat(money.contribution(pledge).path("balance").asLong()).isEqualTo(55_500_000);
        assertThat(money.page("/movements/" + wrong)).contains(MoneyFixture.GROUNDS, "/movements/" + right);
        money.correct(409, "movement", wrong, "amount", 1);
        money.annul(409, "movement", wrong);
        money.correct(409, "movement", right, "amount", 4_500_000);
        money.correct(422, "movement", right, "amount", -1);
        money.correct(422, "movement", right, "colour", "red");
        money.post(422, "/api/records/movement/" + right + "/annul", Map.of("grounds", " "));
        assertThat(money.differences()).isEmpty();
    }

    @Test
    void aChangeThatLeavesExpensesAboveReceiptsNamesThem() {
        String pledge = money.pledge(100);
        String receipt = money.receive(pledge, 100);
        String expense = money.spend(pledge, 70, "concept", "Estudio");

        for (JsonNode refusal :
                List.of(money.annul(409, "movement", receipt), money.correct(409, "movement", receipt, "amount", 69))) {
            assertThat(refusal.path("records").findValuesAsString("id")).containsExactly(expense);
            assertThat(refusal.path("detail").asString()).contains("Estudio");
        }
        money.correct(409, "movement", expense, "amount", 101);
        assertThat(money.annul(409, "contribution", pledge).path("records")).hasSize(2);
        assertThat(money.send(409, "/records/movement/" + receipt + "/annul", "grounds", "No llegó nunca"))
                .contains("/movements/" + expense, "No llegó nunca");
        money.correct(200, "movement", receipt, "amount", 70);
    }

    @Test
    void anEndedProjectTakesCorrectionsUpToWhatItsGatesReleased() {
        String project = money.project();
        String pledge = money.pledge(90_000_000, "project", project);
        money.receive(pledge, 90_000_000);
        String direct = money.spend(pledge, 20_000_000);
        String shared = money.spendShared(project, 10_000_000);
        money.setProject(project, "status = 'KILLED', ended_at = past_change()");

        money.submit(409, "/api/projects/" + project + "/spendings", money.sharedData(1));
        assertThat(money.correct(409, "movement", shared, "amount", 30_000_001)
                        .path("records")
                        .findValuesAsString("id"))
                .containsExactly(direct);
        money.correct(409, "movement", direct, "amount", 40_000_001);
        money.correct(422, "movement", shared, "day", money.today.minusYears(4));
        money.correct(200, "movement", shared, "amount", 30_000_000, "spentOn", money.today.minusDays(3));
        money.annul(200, "movement", direct);

        assertThat(money.get("/api/projects/" + project).at("/budget/spent").asLong())
                .isEqualTo(30_000_000);
        assertThat(money.get("/api/projects/" + project + "/spendings").path("items"))
                .hasSize(1);
        assertThat(money.differences()).isEmpty();
    }

    @Test
    void aProjectKeepsItsOnlyContributionFromAFirm() {
        String project = money.project();
        String name = "Textiles " + UUID.randomUUID();
        context.getBean(Community.class).addParticipant(money.stage.initiative(), name, ActorKind.FIRM);
        String pledge = money.pledge(100, "project", project, "contributor", name);
        money.setProject(project, "gate = 'G3'");

        money.annul(409, "contribution", pledge);
        money.writeOff(409, pledge, 100);
        money.correct(
                409,
                "contribution",
                pledge,
                "contributor",
                money.organisation("ACADEMIA").path("name").asString());
        money.writeOff(200, pledge, 99);
        money.pledge(5, "project", project, "contributor", name);
        money.annul(200, "contribution", pledge);
    }

    @Test
    void aPledgeIsCorrectedInPlaceAndAnnulledWithoutATrace() {
        JsonNode before = money.get(money.path() + "/status");
        String pledge = money.pledge(800, "due", money.today.minusDays(40));
        String receipt = money.receive(pledge, 10, "day", money.today.minusDays(7));

        money.correct(409, "contribution", pledge, "pledgedOn", money.today.minusDays(6));
        money.correct(409, "contribution", pledge, "pledgedOn", null);
        money.correct(409, "contribution", pledge, "currency", "USD");
        money.correct(200, "contribution", pledge, "amount", 80, "pledgedOn", "2021-03-01");

        JsonNode corrected = money.contribution(pledge);
        assertThat(corrected.path("outstanding").asLong()).isEqualTo(70);
        assertThat(corrected.path("pledgedOn").asString()).isEqualTo("2021-03-01");
        assertThat(corrected.at("/changes/0/fields"))
                .extracting(JsonNode::asString)
                .containsExactly("amount", "pledgedOn");
        assertThat(corrected.at("/changes/0/amountBefore").asLong()).isEqualTo(800);
        money.submit(422, "/api/contributions/" + pledge + "/receipts", money.entryData(1, "day", "2021-02-28"));
        money.annul(200, "movement", receipt);
        money.annul(200, "contribution", pledge);
        assertThat(money.get(money.path() + "/status")).isEqualTo(before);
        assertThat(money.get("/api/contributions?initiative=" + money.stage.initiative())
                        .path("items"))
                .isEmpty();
        assertThat(money.page("/contributions/" + pledge)).contains("Anulado", MoneyFixture.GROUNDS);
        assertThat(money.differences()).isEmpty();
    }

    @Test
    void aPledgeIsDatedTodayUnlessItSaysOtherwiseOrWasStoredWithoutADate() {
        String pledge = money.pledge(80, "pledgedOn", null);
        Map<String, Object> lastWeek = money.entryData(1, "day", money.today.minusDays(7));
        String receipts = "/api/contributions/" + pledge + "/receipts";

        assertThat(money.submit(422, receipts, lastWeek).at("/errors/0/message").asString())
                .contains("corrija primero la fecha del aporte");
        context.getBean(JdbcClient.class)
                .sql("UPDATE contribution SET pledged_on = NULL WHERE id = ?::uuid")
                .param(pledge)
                .update();
        money.submit(200, receipts, lastWeek);
        assertThat(money.contribution(pledge).path("pledgedOn").asString()).isEqualTo(money.today.toString());
    }

    @Test
    void aPaymentIsCorrectedAndAnnulled() {
        String charge = money.charge();
        List<String> file = List.of(context.getBean(CreationFixture.class).upload(money.stage));
        String wrong = money.submit(
                        200,
                        "/api/charges/" + charge + "/payments",
                        Map.of("day", money.today, "amount", 1000, "evidence", file))
                .at("/payments/0/id")
                .asString();

        money.correct(409, "payment", wrong, "amount", 1001);
        String right =
                money.correct(200, "payment", wrong, "amount", 100).path("id").asString();
        assertThat(money.get("/api/charges/" + charge).path("left").asLong()).isEqualTo(900);
        assertThat(table("payments").findValuesAsString("id")).containsExactly(right);
        assertThat(table("charges").at("/0/outstanding").asLong()).isEqualTo(900);
        assertThat(money.page("/charges?status=&initiative=" + money.stage.initiative()))
                .contains("900 COP", "100 COP");

        money.annul(200, "payment", right);
        assertThat(money.get(money.path() + "/funding").at("/services/0/paid").asLong())
                .isZero();
        assertThat(money.page("/charges/" + charge)).contains("Pagos anulados");
        assertThat(money.differences()).isEmpty();
    }

    @Test
    void thePagesCorrectAndAnnul() {
        String pledge = money.pledge(100);
        money.receive(pledge, 100);
        String expense = money.spend(pledge, 45, "payee", "Imprenta");
        String path = "/records/movement/" + expense + "/correct";
        assertThat(money.page(path)).contains("value=\"45\"", "Imprenta");
        assertThat(money.page("/records/contribution/" + pledge + "/correct")).contains("Estudios");
        Object[] answers = {"day", money.today, "amount", "4,5", "concept", "Giro", "_action", "complete"};

        assertThat(money.send(422, path, answers)).contains("correctionGrounds", "4,5");
        money.send(302, path + "?correctionGrounds=Sobraba", answers);

        JsonNode entry = money.get(money.path() + "/movements?kind=SPENT").at("/items/0");
        assertThat(entry.path("amount").asDouble()).isEqualTo(4.5);
        assertThat(entry.path("payee").isNull()).isTrue();
        money.send(302, "/records/movement/" + entry.path("id").asString() + "/annul", "grounds", "Duplicado");
        assertThat(money.contribution(pledge).path("spent").asLong()).isZero();
    }

    @Test
    void theTeamCorrectsAndTheDirectorIsNotified() {
        CreationFixture fixture = context.getBean(CreationFixture.class);
        String pledge = money.pledge(100);
        String receipt = money.receive(pledge, 100, "concept", "Reservado");
        String annul = "POST /api/records/movement/" + receipt + "/annul";
        Map<String, String> body = Map.of("grounds", MoneyFixture.GROUNDS);
        UUID chair = fixture.chair(money.stage);
        UUID secretary = money.member("SECRETARY");

        for (UUID outsider : List.of(chair, fixture.person("other", "DIRECTOR"))) {
            money.api.call(404, outsider, annul, body);
            money.api.call(404, outsider, "GET /api/movements/" + receipt, null);
            assertThat(money.api.get(outsider, "/api/movements").toString()).doesNotContain(receipt);
        }
        money.api.call(403, chair, "GET " + money.path() + "/movements", null);
        money.api.call(403, fixture.person("auditor", "AUDITOR"), annul, body);
        money.api.call(403, secretary, "POST /api/records/contribution/" + pledge + "/annul", body);
        money.api.call(200, secretary, annul, body);

        assertThat(money.page("/")).contains("anuló un registro", "/movements/" + receipt);
        assertThat(money.api.get(chair, money.path() + "/history?limit=200").toString())
                .doesNotContain("Reservado", MoneyFixture.GROUNDS);
    }

    @Test
    void aForgedAnnulmentOrWriteOffIsDetected() {
        String pledge = money.pledge(100);
        money.receive(pledge, 50);
        String kept = money.spend(pledge, 10);
        String annulled = money.spend(pledge, 5);
        money.writeOff(200, pledge, 20);
        money.annul(200, "movement", annulled);

        forge("UPDATE annulment SET record = '%2$s' WHERE record = '%1$s'", annulled, kept);
        forge("UPDATE annulment SET type = '%2$s' WHERE record = '" + annulled + "'", "movement", "payment");
        forge("UPDATE contribution_change SET written_off = %2$s WHERE contribution = '" + pledge + "'", 20, 1);
        forge(
                "UPDATE contribution SET pledged_on = '%2$s' WHERE id = '" + pledge + "'",
                money.today.minusYears(3),
                "2020-01-01");
    }

    /** The statement changes its first argument into its second. It is run again with both exchanged, to undo it. */
    private void forge(String statement, Object real, Object forged) {
        JdbcClient jdbc = context.getBean(JdbcClient.class);
        jdbc.sql(statement.formatted(real, forged)).update();
        List<Difference> found = money.differences();
        jdbc.sql(statement.formatted(forged, real)).update();

        assertThat(found).as(statement).isNotEmpty();
        assertThat(money.differences()).isEmpty();
    }

    private JsonNode table(String name) {
        return money.get("/api/tables/" + name + ".json?initiative=" + money.stage.initiative())
                .path("items");
    }
}
