package org.hito.statement.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.creation.phase.CreationFixture;
import org.hito.finance.MoneyFixture;
import org.hito.initiative.closure.ClosureOutcome;
import org.hito.platform.MovableClock;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationContext;
import tools.jackson.databind.JsonNode;

/** A statement has neither the money of a trial nor the cash that left at a closure. */
@HitoTest
class TrueMoneyTest {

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
    void aTrialIsNamedInAStatementAndIsInNoTotal() {
        UUID auditor = money.bean(CreationFixture.class).person("auditor", "AUDITOR");
        JsonNode funder = money.organisation("PUBLIC_LOCAL");
        String statement = "/actors/" + funder.path("id").asString() + "/statement";
        money.receive(money.pledge(50, "contributor", funder.path("id").asString()), 30);
        MoneyFixture trial = new MoneyFixture(context);
        String receipt = trial.receive(
                trial.pledge(999_000_000, "contributor", funder.path("id").asString()), 777_000_000);
        trial.charge();
        trial.post(201, "/api" + statement + "s", Map.of());

        trial.markAsTrial();

        JsonNode all = money.api.get(auditor, "/api" + statement);
        assertThat(all.at("/totals/0/pledged").asLong()).isEqualTo(50);
        assertThat(all.path("contributions")).hasSize(1);
        assertThat(all.at("/trials/0/totals/0/received").asLong()).isEqualTo(777_000_000);
        assertThat(all.path("differences").findValuesAsString("kind")).contains("PLEDGED", "RECEIPT");
        assertThat(money.api.page(auditor, statement)).containsSubsequence("Iniciativas de prueba", "999.000.000");
        assertThat(money.get("/api" + statement).path("trials"))
                .as("for somebody outside its team")
                .isEmpty();
        assertThat(trial.page("/inbox")).contains(statement);

        assertThat(trial.get("/api/movements").path("items")).isEmpty();
        assertThat(trial.page("/movements")).doesNotContain("777.000.000");
        assertThat(trial.get("/api/charges").path("items")).isEmpty();
        assertThat(trial.get("/api/charges?initiative=" + trial.stage.initiative())
                        .path("items"))
                .hasSize(1);
        assertThat(List.of("/api/movements?trials=true", trial.path() + "/movements"))
                .allSatisfy(path ->
                        assertThat(money.api.get(auditor, path).toString()).contains(receipt));

        trial.post(201, "/api" + statement + "s", Map.of());
        trial.post(409, "/api" + statement + "s", Map.of());
    }

    @Test
    void onlyATrialWithReceiptsIsARedFlag() {
        money.receive(money.pledge(50), 30);
        MoneyFixture unpaid = new MoneyFixture(context);
        unpaid.annul(200, "movement", unpaid.receive(unpaid.pledge(50), 30));

        money.markAsTrial();
        unpaid.markAsTrial();

        UUID auditor = money.bean(CreationFixture.class).person("auditor", "AUDITOR");
        assertThat(money.api
                        .get(auditor, "/api/audit/clues?clue=TRIAL_WITH_RECEIPTS")
                        .toString())
                .contains(money.stage.initiative().toString())
                .doesNotContain(unpaid.stage.initiative().toString());
    }

    @ParameterizedTest
    @CsvSource({"RETURNED_TO_GIVER, Devuelto al aportante", "HANDED_OVER, Transferido a otra entidad"})
    void cashThatLeftAtTheClosureIsInNoBalanceFromThatDay(ClosureOutcome.Fate fate, String words) {
        String pledge = money.pledge(50);
        money.receive(pledge, 30, "day", money.today.minusDays(5));
        money.spend(pledge, 18, "day", money.today.minusDays(4));
        String statement =
                "/actors/" + money.contribution(pledge).at("/organisation/id").asString() + "/statement";

        money.windUp(fate);

        assertThat(money.get("/api" + statement + "?to=" + money.today.minusDays(1))
                        .at("/totals/0/balance")
                        .asInt())
                .isEqualTo(12);
        assertThat(List.of(money.get("/api" + statement).at("/totals/0"), money.contribution(pledge)))
                .extracting(it -> "%s %s %s %s"
                        .formatted(
                                it.path("received"), it.path("spent"), it.path("settledAtClosure"), it.path("balance")))
                .containsOnly("30 18 12 0");
        assertThat(money.get("/api" + statement + "?from=" + money.today.plusDays(1))
                        .at("/totals/0/openingBalance")
                        .asInt())
                .isZero();
        assertThat(money.get(money.path() + "/movements").path("items")).hasSize(2);
        assertThat(money.page(statement))
                .containsSubsequence("Salió al cierre", "Saldos devueltos o entregados", words);
        assertThat(money.page("/initiatives/" + money.stage.initiative() + "/funding"))
                .contains("data-money=\"closing\">0<", "12 COP de ", words);
    }
}
