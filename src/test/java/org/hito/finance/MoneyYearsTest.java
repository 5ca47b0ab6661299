package org.hito.finance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.creation.phase.CreationFixture;
import org.hito.journey.DownloadedText;
import org.hito.testing.Answer;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.simple.JdbcClient;
import tools.jackson.databind.JsonNode;

/**
 * Tests the financial totals by calendar year when pledges are rescheduled or written off, and that only the director
 * can change a closed year.
 */
@HitoTest
class MoneyYearsTest {

    @Autowired
    ApplicationContext context;

    private MoneyFixture money;

    @BeforeEach
    void anInitiative() {
        money = new MoneyFixture(context);
    }

    @Test
    void reschedulingMovesOnlyTheOutstandingPartToItsNewYear() {
        LocalDate lastYear = money.today.minusYears(1);
        String pledge = money.pledge(80, "due", lastYear);
        money.receive(pledge, 50, "day", lastYear);
        assertThat(funding()).isEqualTo("OFF_TRACK");

        money.reschedule(422, pledge, lastYear);
        JsonNode moved = money.reschedule(200, pledge, money.today.plusYears(1));

        money.correct(
                200,
                "contribution",
                pledge,
                "due",
                money.today.plusYears(1).withDayOfYear(1).plusDays(money.today.getDayOfYear() == 1 ? 1 : 0));
        assertThat(moved.path("firstDue").asString()).isEqualTo(lastYear.toString());
        assertThat(funding()).isEqualTo("ON_TRACK");
        assertThat(List.of(pledgedIn(-1), pledgedIn(0), pledgedIn(1))).containsExactly(50L, 0L, 30L);
        assertThat(money.page("/contributions/" + pledge)).contains("Fecha prevista original");
        assertThat(money.differences()).isEmpty();
    }

    @Test
    void aWriteOffEndsTheAlertAndCanBeAnnulled() {
        String pledge = money.pledge(80, "due", money.today.minusDays(60));
        money.receive(pledge, 50);

        money.writeOff(422, pledge, 31);
        money.writeOff(422, pledge, 0);
        assertThat(money.writeOff(200, pledge, 10).path("late").asBoolean()).isTrue();
        assertThat(money.send(200, "/contributions/" + pledge + "/write-off", "amount", "15", "_confirmed", ""))
                .containsPattern("Se darán de baja \\D*15\\D+20");
        money.send(302, "/contributions/" + pledge + "/write-off", "amount", "$ 20", "grounds", "No llegará");

        JsonNode settled = money.contribution(pledge);
        assertThat(settled.path("status").asString()).isEqualTo("RECEIVED");
        assertThat(funding()).isEqualTo("ON_TRACK");
        assertThat(deadlines(pledge)).isZero();
        money.reschedule(409, pledge, money.today);
        money.annul(200, "write-off", settled.at("/changes/0/id").asString());
        assertThat(money.contribution(pledge).path("outstanding").asLong()).isEqualTo(20);
        assertThat(deadlines(pledge)).isOne();
        assertThat(money.differences()).isEmpty();
    }

    @Test
    void aStatementDoesNotCountALapsedPledgeAsOutstanding() {
        String project = money.project();
        String pledge = money.pledge(120, "project", project, "pledgedOn", money.today.minusDays(9));
        money.receive(pledge, 20);
        money.setProject(project, "status = 'KILLED', ended_at = past_change() - interval '2 days'");
        String statement = "/api/actors/"
                + money.contribution(pledge).at("/organisation/id").asString() + "/statement";

        JsonNode total = money.get(statement).at("/totals/0");

        assertThat(total.path("outstanding").asLong()).isZero();
        assertThat(total.path("lapsed").asLong()).isEqualTo(100);
        assertThat(money.get(statement + "?to=" + money.today.minusDays(5))
                        .at("/totals/0/outstanding")
                        .asLong())
                .isEqualTo(120);
    }

    @Test
    void onlyTheDirectorChangesAClosedYearAndGivesReasons() {
        LocalDate lastYear = money.today.minusYears(1);
        String pledge = money.pledge(80);
        String old = money.receive(pledge, 10, "day", lastYear);
        String recent = money.receive(pledge, 10);
        UUID secretary = money.member("SECRETARY");
        String years = money.path() + "/closed-years";
        String receipts = "/api/contributions/" + pledge + "/receipts";
        Map<String, Object> year = Map.of("year", lastYear.getYear());
        Map<String, Object> late = Map.of("data", money.entryData(5, "day", lastYear, "grounds", "Llegó tarde"));

        money.api.call(403, secretary, "POST " + years, year);
        money.post(422, years, Map.of("year", money.today.getYear()));
        String closed = money.post(201, years, year).path("id").asString();

        money.post(409, years, year);
        String page = "/contributions/" + pledge + "/receipts";
        String reason = "Motivo para cambiar un año cerrado";
        assertThat(money.page(page)).doesNotContain(reason);
        assertThat(money.send(200, page + "/fields", "day", lastYear)).contains(reason);
        assertThat(money.send(409, page, "day", lastYear, "amount", 5, "concept", "Cuota tardía"))
                .contains(reason, "Cuota tardía");
        money.api.call(409, secretary, "POST " + receipts, late);
        money.api.call(409, secretary, "POST /api/records/movement/" + old + "/annul", Map.of("grounds", "Sobra"));
        money.api.call(
                409,
                secretary,
                "POST /api/records/movement/" + recent + "/correct",
                Map.of("data", Map.of("day", lastYear), "grounds", "Era de antes"));
        money.api.call(200, secretary, "POST " + receipts, Map.of("data", money.entryData(5)));
        money.submit(409, receipts, money.entryData(5, "day", lastYear));
        money.submit(409, "/api/contributions", money.pledgeData(5, "due", lastYear));
        money.post(200, receipts, late);
        assertThat(money.get(money.path() + "/history?limit=200").toString()).contains("Llegó tarde");
        assertThat(money.page("/initiatives/" + money.stage.initiative() + "/funding?year=" + lastYear.getYear()))
                .contains("/records/closed-year/" + closed + "/annul");

        money.annul(200, "closed-year", closed);
        money.api.call(200, secretary, "POST " + receipts, Map.of("data", money.entryData(5, "day", lastYear)));
        assertThat(money.differences()).isEmpty();
    }

    @Test
    void pagesSayWhyMoneyCannotBeChanged() {
        LocalDate lastYear = money.today.minusYears(1);
        String pledge = money.submit(
                        201, "/api/contributions", money.pledgeData(80, "pledgedOn", lastYear, "due", lastYear))
                .path("id")
                .asString();
        String receipt = money.receive(pledge, 10);
        assertThat(money.page("/movements/" + receipt)).contains(receipt + "/annul\"");

        money.spend(pledge, 5);
        money.post(201, money.path() + "/closed-years", Map.of("year", lastYear.getYear()));

        assertThat(money.page("/movements/" + receipt))
                .contains("superarían sus ingresos")
                .doesNotContain(receipt + "/annul\"");
        String[] commands = {pledge + "/reschedule", pledge + "/write-off", pledge + "/correct"};
        assertThat(money.page("/contributions/" + pledge)).contains(commands);
        assertThat(money.api.page(money.member("PROFESSIONAL"), "/contributions/" + pledge))
                .contains("está cerrado")
                .doesNotContain(commands);
    }

    @Test
    void theCouncilGetsNoBudgetLineThatShowsASingleExpense() throws Exception {
        String pledge = money.pledge(100);
        money.receive(pledge, 100);
        money.spend(pledge, 10, "budgetLine", "Nómina");
        money.spend(pledge, 20, "budgetLine", "NOMINA");
        money.spend(pledge, 7, "budgetLine", "Abogado");
        money.spend(pledge, 1, "budgetLine", "Nómina", "day", money.today.minusYears(1));
        String lines = money.path() + "/funding/budget-lines";

        JsonNode ofCouncil =
                money.api.get(context.getBean(CreationFixture.class).chair(money.stage), lines);

        assertThat(money.get(lines).findValuesAsString("operations")).containsExactly("31", "7");
        assertThat(ofCouncil.findValuesAsString("operations")).containsExactly("30", "8");
        assertThat(ofCouncil.toString()).doesNotContain("Abogado");
        assertThat(ofCouncil.path("mayWithhold").asBoolean()).isTrue();
        for (String page : List.of("/initiatives/" + money.stage.initiative() + "/funding", "/reports")) {
            assertThat(money.api.page(context.getBean(CreationFixture.class).chair(money.stage), page))
                    .contains("un rubro puede faltar, mostrar 0");
        }
        for (String file : List.of("/cockpit/report", "/cockpit/report?format=xlsx")) {
            byte[] content = Answer.bytes(
                    money.api.mvc(),
                    200,
                    get(file)
                            .with(money.api
                                    .as()
                                    .visitor(context.getBean(CreationFixture.class)
                                            .chair(money.stage))));
            assertThat(DownloadedText.of(content)).contains("Para quien no puede leer gastos");
        }
    }

    private long deadlines(String pledge) {
        return context.getBean(JdbcClient.class)
                .sql("SELECT count(*) FROM contribution_due WHERE contribution = ?::uuid")
                .param(pledge)
                .query(Long.class)
                .single();
    }

    private String funding() {
        return money.get(money.path() + "/status").at("/dimensions/3/level").asString();
    }

    private long pledgedIn(int yearsAhead) {
        return money.get(money.path() + "/status?year=" + (money.today.getYear() + yearsAhead))
                .at("/money/0/pledged")
                .asLong();
    }
}
