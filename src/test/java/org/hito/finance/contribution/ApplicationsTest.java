package org.hito.finance.contribution;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.finance.MoneyFixture;
import org.hito.platform.MovableClock;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationContext;
import tools.jackson.databind.JsonNode;

/** An application is in no total and takes no money, until its award makes it a pledge. */
@HitoTest
class ApplicationsTest {

    @Autowired
    ApplicationContext context;

    @Autowired
    MovableClock clock;

    private MoneyFixture money;

    @BeforeEach
    void register() {
        money = new MoneyFixture(context);
    }

    @AfterEach
    void theRecordsAgreeWithTheAuditLog() {
        assertThat(money.differences()).isEmpty();
    }

    @Test
    void anApplicationIsShownApartAndCountsNowhere() {
        String pledge = money.pledge(50_000_000);
        String application = money.application(1_234_000_000);
        String initiative = "?initiative=" + money.stage.initiative();
        String funder =
                "/actors/" + money.contribution(pledge).at("/organisation/id").asString();

        assertThat(money.contribution(application).path("status").asString()).isEqualTo("APPLIED");
        assertThat(money.contribution(application).path("may").valueStream().map(JsonNode::asString))
                .containsExactly("award", "refuse");
        assertThat(List.of(
                        "/api/contributions" + initiative,
                        "/api" + funder + "/contributions",
                        "/api" + funder + "/statement",
                        "/api/tables/contributions.json" + initiative,
                        "/api/tables/funding.json" + initiative,
                        money.path() + "/status"))
                .allSatisfy(path -> assertThat(money.get(path).toString())
                        .as(path)
                        .contains("50000000")
                        .doesNotContain("1234000000", "1284000000"));
        assertThat(money.get("/api/contributions" + initiative + "&status=APPLIED")
                        .at("/items/0/id")
                        .asString())
                .isEqualTo(application);
        assertThat(money.get(money.path() + "/funding").path("applications")).hasSize(1);
        assertThat(money.page("/initiatives/" + money.stage.initiative() + "/funding"))
                .containsOnlyOnce("1.234.000.000")
                .contains("Solicitado, sin adjudicar")
                .doesNotContain("1.284.000.000");
        assertThat(money.page("/contributions/" + application))
                .contains("Solicitud a ", "Registrar la adjudicación")
                .doesNotContain("Por recibir");
        money.submit(409, "/api/contributions/" + application + "/receipts", money.entryData(1));
        money.writeOff(409, application, 1);
    }

    @Test
    void itsDayIsInTheInboxAndTheCalendarUntilItIsDecided() {
        String application = money.application(500, "decisionDue", money.today.plusDays(2));
        String calendar = "/api/calendar?from=" + money.today + "&to=" + money.today.plusDays(5);

        assertThat(money.get(calendar).toString()).contains("APPLICATION", application);
        assertThat(money.page("/inbox")).contains("/contributions/" + application);

        money.refuse(200, application, money.today);

        assertThat(money.get(calendar).toString()).doesNotContain(application);
        assertThat(money.page("/inbox")).doesNotContain(application);
    }

    @Test
    void anAwardIsAPledgeFromItsDayForItsAmount() {
        String application = money.application(1200);
        LocalDate day = money.today.minusDays(3);
        money.award(422, application, money.today.plusDays(1), 900);

        JsonNode pledge = money.award(200, application, day, 900);

        assertThat(pledge.path("status").asString()).isEqualTo("PROMISED");
        assertThat(pledge.path("pledgedOn").asString()).isEqualTo(day.toString());
        assertThat(pledge.path("due").asString())
                .isEqualTo(money.today.plusMonths(1).toString());
        assertThat(pledged(application, day.minusDays(1))).isZero();
        assertThat(pledged(application, day)).isEqualTo(900);
        assertThat(money.page("/contributions/" + application)).contains("Se habían solicitado 1.200 COP");
        money.award(409, application, day, 900);
        money.refuse(409, application, day);
        money.receive(application, 100);
    }

    @Test
    void anAwardAfterTheExpectedDayIsNotOverdueAndOneAboveTheApplicationIsAskedAbout() {
        String application = money.application(1200, "due", money.today.minusDays(30));

        JsonNode pledge = money.award(200, application, money.today.minusDays(3), 12_000);

        assertThat(pledge.path("late").asBoolean()).isFalse();
        assertThat(pledge.path("warnings").findValuesAsString("code")).containsExactly("ABOVE_APPLICATION");
    }

    @Test
    void aMistakenDecisionCanBeCorrected() {
        String application = money.application(1200);
        assertThat(money.refuse(200, application, money.today).path("status").asString())
                .isEqualTo("REFUSED");

        money.correct(200, "contribution", application, "purpose", "Regalías de 2027");
        assertThat(status(application)).isEqualTo("REFUSED");
        money.correct(200, "contribution", application, "decisionDue", money.today.plusDays(40));
        assertThat(status(application)).isEqualTo("APPLIED");

        money.award(200, application, money.today, 900);
        money.correct(200, "contribution", application, "applied", true, "decisionDue", money.today.plusDays(40));
        assertThat(status(application)).isEqualTo("APPLIED");
        money.correct(200, "contribution", application, "applied", false);
        assertThat(status(application)).isEqualTo("PROMISED");
    }

    @Test
    void onlyAnUnpaidPledgeCanBeCorrectedIntoAnApplication() {
        String unpaid = money.pledge(1200);
        String paid = money.pledge(30);
        money.receive(paid, 10);

        money.correct(200, "contribution", unpaid, "applied", true, "decisionDue", money.today);
        JsonNode refusal = money.correct(409, "contribution", paid, "applied", true, "decisionDue", money.today);

        assertThat(refusal.path("detail").asString()).contains("tiene ingresos");
        assertThat(pledged(unpaid, money.today.minusYears(1))).isEqualTo(30);
    }

    @Test
    void submittingItsFormAgainUndoesNeitherAnAwardNorARefusal() {
        UUID project = UUID.fromString(money.project());
        UUID funder =
                UUID.fromString(money.organisation("PUBLIC_REGIONAL").path("id").asString());
        formulate(project, applied(funder, 1200, "Regalías"), applied(funder, 300, "Feria"));
        Map<String, String> ids = money.bean(Contributions.class).appliedFor(project).stream()
                .collect(Collectors.toMap(Contribution::purpose, it -> it.id().toString()));
        money.award(200, ids.get("Regalías"), money.today, 900);
        money.refuse(200, ids.get("Feria"), money.today);

        for (PledgeTerms[] rows : List.of(
                new PledgeTerms[] {applied(funder, 1200, "Regalías"), applied(funder, 300, "Feria")},
                new PledgeTerms[] {applied(funder, 1000, "Regalías de ciencia"), applied(funder, 350, "Feria")},
                new PledgeTerms[] {row(funder, 900, "Regalías"), row(funder, 300, "Feria")},
                new PledgeTerms[0])) {
            formulate(project, rows);

            assertThat(money.bean(Contributions.class).appliedFor(project)).isEmpty();
            assertThat(money.bean(Contributions.class).ofProject(project))
                    .extracting(it -> it.pledged().intValue())
                    .containsExactly(900);
            assertThat(money.contribution(ids.get("Regalías")).path("changes")).hasSize(1);
            assertThat(status(ids.get("Feria"))).isEqualTo("REFUSED");
        }
    }

    @Test
    void reformulatingCountsFromItsDayAndARewordedRowKeepsItsPaidPledge() {
        UUID project = UUID.fromString(money.project());
        UUID funder =
                UUID.fromString(money.organisation("PUBLIC_REGIONAL").path("id").asString());
        formulate(project, row(funder, 120, "Ensayos"), row(funder, 1200, "Regalías"));
        String paid = money.bean(Contributions.class)
                .ofProject(project)
                .getFirst()
                .id()
                .toString();
        money.receive(paid, 40);
        clock.advance(Duration.ofDays(2));

        formulate(project, row(funder, 150, "Ensayos de laboratorio"), applied(funder, 1200, "Regalías"));

        assertThat(pledged(paid, money.today.plusDays(1)))
                .as("the application was never pledged")
                .isEqualTo(120);
        assertThat(pledged(paid, money.today.plusDays(2))).isEqualTo(150);

        money.award(
                200,
                money.bean(Contributions.class)
                        .appliedFor(project)
                        .getFirst()
                        .id()
                        .toString(),
                money.today,
                900);
        assertThat(pledged(paid, money.today.plusDays(1))).isEqualTo(1020);
    }

    private void formulate(UUID project, PledgeTerms... rows) {
        money.asDirector(() -> money.bean(FormContributions.class)
                .sync(
                        money.stage.initiative(),
                        project,
                        "formulate-project",
                        List.of(rows),
                        FormContributions.Effect.AMENDMENT));
    }

    private static PledgeTerms row(UUID funder, long amount, String purpose) {
        return PledgeTerms.cash(funder, ContributionSource.REGIONAL, BigDecimal.valueOf(amount), "COP", null, purpose);
    }

    private PledgeTerms applied(UUID funder, long amount, String purpose) {
        return row(funder, amount, purpose).appliedFor(money.today.plusDays(20));
    }

    private String status(String contribution) {
        return money.contribution(contribution).path("status").asString();
    }

    /** What the statement of this contribution's funder has as pledged by that day. */
    private long pledged(String contribution, LocalDate day) {
        String funder = money.contribution(contribution).at("/organisation/id").asString();
        return money.get("/api/actors/" + funder + "/statement?to=" + day)
                .at("/totals/0/pledged")
                .asLong(0);
    }
}
