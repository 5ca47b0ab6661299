package org.hito.dashboard.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;

import java.io.ByteArrayInputStream;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Pattern;
import org.dhatim.fastexcel.reader.ReadableWorkbook;
import org.dhatim.fastexcel.reader.Row;
import org.dhatim.fastexcel.reader.Sheet;
import org.hito.council.item.MatterType;
import org.hito.council.item.Question;
import org.hito.council.round.matter.PutToVote;
import org.hito.creation.phase.CreationFixture;
import org.hito.finance.MoneyFixture;
import org.hito.journey.DownloadedText;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.simple.JdbcClient;
import tools.jackson.databind.JsonNode;

/** Tests the current year's budget that an initiative's overview and the management report show. */
@HitoTest
class YearFundsTest {

    @Autowired
    ApplicationContext context;

    @Autowired
    JdbcClient jdbc;

    private MoneyFixture money;
    private String overview;

    @BeforeEach
    void needSixHundredAYearForThreeYears() {
        money = new MoneyFixture(context);
        overview = "/initiatives/" + money.stage.initiative();
        jdbc.sql(
                        "INSERT INTO resource_plan (initiative, yearly_budget, currency, years, told_at) VALUES (?, 600, 'COP', 3, past_change())")
                .param(money.stage.initiative())
                .update();
        money.pledge(100, "due", money.today);
        money.pledge(400, "due", money.today.plusYears(1));
    }

    @Test
    void theBudgetIsThatOfTheApprovedPlanOrElseOfPhaseThree() {
        String levels = money.get(money.path() + "/status").path("dimensions").toString();
        assertThat(levels).contains("500 COP", "del presupuesto de " + money.today.getYear());
        assertBudget("600", "500");

        UUID plan = plan(150, 100);
        assertBudget("600", "500");

        jdbc.sql(
                        "UPDATE operation_year SET status = 'CLOSED', approved_at = past_change(), closed_at = past_change() WHERE id = ?")
                .param(plan)
                .update();
        assertBudget("250", "150");
        JsonNode nextYear = money.get(money.path() + "/status?year=" + (money.today.getYear() + 1));
        assertThat(nextYear.at("/money/0/needed").asInt()).isEqualTo(600);
        assertThat(nextYear.path("dimensions").toString())
                .contains("150 COP")
                .isEqualTo(
                        money.get(money.path() + "/status").path("dimensions").toString());
        assertThat(money.get("/api/portfolio")
                        .at("/items/0/health/money/0/needed")
                        .asInt())
                .isEqualTo(1800);
    }

    /** The budget is 600, and 100 are due this year. With 600 in the bank, nothing is lacking. */
    @ParameterizedTest
    @CsvSource({"170, 330", "600, 0"})
    void everyPageFileAndCallShowsOneGap(int inBank, int gap) throws Exception {
        LocalDate lastYear = money.today.minusYears(1);
        money.receive(money.pledge(inBank, "due", lastYear, "purpose", "Arranque"), inBank, "day", lastYear);
        JsonNode status = money.get(money.path() + "/status");
        JsonNode row = money.get("/api/tables/funding.json").at("/items/0");

        assertThat(List.of(
                        status.at("/money/0/gap"),
                        money.get(money.path() + "/status?year=" + money.today.getYear())
                                .at("/money/0/gap"),
                        money.get(money.path() + "/funding").at("/coverage/stillToFinance"),
                        money.get("/api/portfolio").at("/items/0/health/money/0/gap"),
                        row.path("gap")))
                .extracting(JsonNode::intValue)
                .containsOnly(gap);
        assertThat(List.of(status.at("/money/0/missing"), row.path("missing")))
                .extracting(JsonNode::intValue)
                .containsOnly(1300 - inBank);
        for (String page : List.of(overview, overview + "/funding", "/reports")) {
            assertThat(found(money.page(page), "data-money=\"gap\">([^<]+)"))
                    .as(page)
                    .containsOnly(gap);
        }
        assertThat(money.page(overview + "/funding?year=all"))
                .contains("Sin comprometer")
                .doesNotContain("Por financiar");
        List<Integer> unlessZero = gap == 0 ? List.of() : List.of(gap);
        assertThat(found(status.toString(), "Falta financiar (\\d+)")).isEqualTo(unlessZero);
        assertThat(found(brief(), "Por financiar en el año en curso: (\\d+)")).isEqualTo(unlessZero);
        assertThat(gapsInWorkbook()).containsExactly(gap, gap);
        assertThat(DownloadedText.of(report("pdf")).replaceAll("\\s+", " "))
                .contains("Por financiar COP 600 100 0 0 " + gap);
    }

    private static List<Integer> found(String text, String pattern) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .map(it -> Integer.valueOf(it.group(1)))
                .toList();
    }

    private byte[] report(String format) throws Exception {
        return money.api
                .mvc()
                .perform(get("/api/portfolio/report?format=" + format)
                        .with(money.api.as().person(money.stage.director())))
                .andReturn()
                .getResponse()
                .getContentAsByteArray();
    }

    /** The first figure under each heading of the gap. */
    private List<Integer> gapsInWorkbook() throws Exception {
        List<Integer> gaps = new ArrayList<>();
        try (ReadableWorkbook workbook = new ReadableWorkbook(new ByteArrayInputStream(report("xlsx")))) {
            for (Sheet sheet : workbook.getSheets().toList()) {
                List<Row> rows = sheet.read();
                rows.stream()
                        .limit(1)
                        .flatMap(Row::stream)
                        .filter(it -> it != null && it.getText().equals("Por financiar"))
                        .forEach(it -> gaps.add(rows.get(1)
                                .getCell(it.getColumnIndex())
                                .asNumber()
                                .intValue()));
            }
        }
        return gaps;
    }

    /** The page of a vote on a motion, which has the council's brief. */
    private String brief() {
        CreationFixture fixture = money.bean(CreationFixture.class);
        Question motion = new Question(
                fixture.initiative(money.stage).body(),
                MatterType.MOTION,
                money.stage.initiative(),
                null,
                1,
                "Feria",
                "Ir a la feria.",
                List.of(),
                List.of(),
                money.stage.director());
        fixture.as(
                money.stage.director(),
                () -> fixture.inTransaction(() -> money.bean(PutToVote.class).execute(motion)));
        return money.api.page(
                fixture.chair(money.stage),
                "/rounds/" + fixture.openRound(money.stage).id());
    }

    @Test
    void anEndedInitiativeLeadsWithAllYearsAndAddsNoBudgetToTheReport() {
        money.post(200, money.path() + "/withdraw", Map.of("grounds", "Cambiaron las prioridades"));

        assertThat(money.page(overview))
                .contains("Recursos de operación de todos los años", "data-money=\"needed\">1.800<");
        assertThat(money.page("/reports").split("data-period=\"all\"", 2)[0])
                .contains("data-money=\"pledged\"")
                .doesNotContain("data-money=\"needed\"");
    }

    @Test
    void theWriteOffFieldShowsItsAmountInWords() {
        String pledge = money.pledge(45_000_000);

        assertThat(money.page("/contributions/" + pledge))
                .contains("aria-describedby=\"write-off-amount-words\"", ">45 millones</span>");
    }

    /** These rows have no audit entries, and other tests compare the whole database with the log. */
    @AfterEach
    void removeThePlans() {
        for (String rows : List.of(
                "operation_action WHERE year IN (SELECT id FROM operation_year WHERE initiative = ?)",
                "operation_year WHERE initiative = ?",
                "resource_plan WHERE initiative = ?")) {
            jdbc.sql("DELETE FROM " + rows).param(money.stage.initiative()).update();
        }
    }

    private void assertBudget(String budget, String gap) {
        String[] reports = money.page("/reports").split("data-period=\"all\"", 2);
        assertThat(List.of(money.page(overview), reports[0]))
                .allSatisfy(html -> assertThat(html)
                        .contains("data-money=\"needed\">" + budget + "<", "data-money=\"gap\">" + gap + "<"));
        assertThat(money.page(overview + "/funding"))
                .contains("data-money=\"needed\">" + budget + "<", "data-money=\"gap\">" + gap + "<");
        assertThat(reports[1]).contains("data-money=\"needed\">1.800<", "data-money=\"missing\">1.300<");
    }

    /** A plan for this year that is not approved, with one action for each amount. */
    private UUID plan(int... amounts) {
        UUID id = UUID.randomUUID();
        jdbc.sql("""
                INSERT INTO operation_year (id, initiative, year, status, first_quarter, begun_at)
                VALUES (?, ?, ?, 'PLANNING', 1, past_change())
                """)
                .params(id, money.stage.initiative(), money.today.getYear())
                .update();
        for (int i = 0; i < amounts.length; i++) {
            jdbc.sql("""
                    INSERT INTO operation_action
                      (id, year, position, axis, name, deliverable, owner, starts_on, ends_on, money, status)
                    VALUES (?, ?, ?, 'INNOVATION', 'Feria', 'Informe', 'Ana', ?, ?, ?, 'PLANNED')
                    """)
                    .params(UUID.randomUUID(), id, i, money.today, money.today, amounts[i])
                    .update();
        }
        return id;
    }
}
