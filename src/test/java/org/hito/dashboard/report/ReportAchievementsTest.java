package org.hito.dashboard.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import org.hito.creation.phase.CreationFixture;
import org.hito.finance.MoneyFixture;
import org.hito.journey.DownloadedText;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationContext;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.web.util.HtmlUtils;
import tools.jackson.databind.JsonNode;

@HitoTest
class ReportAchievementsTest {

    private static final String API = "/api/portfolio/achievements";

    @Autowired
    ApplicationContext context;

    @Autowired
    CreationFixture creation;

    private MoneyFixture fixture;

    @BeforeEach
    void registerAnInitiative() {
        fixture = new MoneyFixture(context);
    }

    @Test
    void salesCountInTheirPeriodAndCurrencyUntilTheyAreAnnulled() throws Exception {
        sell(1_000, "COP", fixture.today);
        sell(20_000, "COP", fixture.today.minusDays(2));
        sell(300, "USD", fixture.today);
        fixture.annul(200, "deal", sell(7, "COP", fixture.today));

        assertThat(fixture.get(API).at("/total/sales/COP").asInt()).isEqualTo(21_000);
        assertThat(fixture.get(API).at("/total/sales/USD").asInt()).isEqualTo(300);
        assertThat(fixture.get(API + days(2, 1)).at("/total/sales/COP").asInt()).isEqualTo(20_000);
        assertThat(outputs(days(2, 0)))
                .hasSize(3)
                .allSatisfy(it -> assertThat(it).containsPattern("21\\.?000").doesNotContain("Telares"));
        assertThat(DownloadedText.of(
                        request("/cockpit/report?from=2020-01-01&to=2020-01-31").getContentAsByteArray()))
                .contains("2020")
                .doesNotContain("21.000");
    }

    @Test
    void aCouncilSeesOnlyTotalsOfFiveFirmsAndWholeMonths() {
        UUID chair = creation.chair(fixture.stage);
        IntStream.range(0, 4).forEach(it -> sell(100, "COP", fixture.today));
        assertThat(fixture.api.get(chair, API).findValues("sales")).isNotEmpty().allMatch(JsonNode::isEmpty);
        assertThat(fixture.api.page(chair, "/reports")).contains("Por confidencialidad");

        sell(100, "COP", fixture.today);

        assertThat(fixture.api.get(chair, API).at("/total/sales/COP").asInt()).isEqualTo(500);
        String partMonth = "?from=" + fixture.today.minusMonths(1).withDayOfMonth(2) + "&to=" + fixture.today;
        assertThat(fixture.api.get(chair, API + partMonth).at("/total/sales")).isEmpty();
    }

    @Test
    void aFirmThatTwoInitiativesServedCountsOnce() {
        MoneyFixture other = new MoneyFixture(context);
        String firm = fixture.firm("Telares");
        serve(fixture, firm);
        serve(other, firm);
        UUID auditor = creation.person("auditor", "AUDITOR");

        JsonNode all = fixture.api.get(auditor, API);

        assertThat(all.path("initiatives").findValues("firmsServed").stream()
                        .mapToInt(JsonNode::asInt)
                        .sum())
                .isEqualTo(2);
        assertThat(all.at("/total/firmsServed").asInt()).isEqualTo(1);
        assertThat(fixture.api.page(auditor, "/reports"))
                .containsSubsequence("Menos empresas repetidas", ">-1<", "Total");
    }

    @Test
    void theReportShowsTheDirectorsLatestCommentOfThePeriod() throws Exception {
        String path = fixture.path() + "/report-comments";
        fixture.send(
                302, path.replace("/api", "") + "/new", "day", fixture.today.minusDays(3), "text", "Primer balance");
        Map<String, Object> data = Map.of("day", fixture.today, "text", "Borrador");
        fixture.api.call(403, fixture.member("PROFESSIONAL"), "POST " + path, Map.of("data", data));
        JsonNode comment = fixture.submit(201, path, data);
        fixture.submit(422, path, data);
        fixture.correct(200, "report-comment", comment.path("id").asString(), "text", "Segundo balance <blink>");

        assertThat(comment.path("writtenOn").asString()).isEqualTo(fixture.today.toString());
        assertThat(outputs(days(5, 0)))
                .hasSize(3)
                .allSatisfy(it -> assertThat(it)
                        .contains("Segundo balance", comment.required("author").asString())
                        .doesNotContain("Primer balance"));
        assertThat(outputs(days(5, 1)))
                .hasSize(3)
                .allSatisfy(it -> assertThat(it).contains("Primer balance").doesNotContain("Segundo balance"));
        assertThat(fixture.page("/reports")).contains("&lt;blink&gt;");
    }

    @Test
    void aBadPeriodKeepsTheTypedDates() throws Exception {
        MockHttpServletResponse page = request("/reports" + days(3, 5));

        assertThat(page.getStatus()).isEqualTo(400);
        assertThat(page.getContentAsString()).contains("posterior a la final", "value=\"" + fixture.today.minusDays(3));
        assertThat(fixture.api
                        .call(400, fixture.stage.director(), "GET /api/portfolio/report?period=2026-Q5", null)
                        .toString())
                .contains("2026-Q3");
    }

    @Test
    void aMovedDateShowsBothDatesAndItsReason() throws Exception {
        LocalDate first = fixture.today.plusYears(1);
        LocalDate second = fixture.today.plusYears(2);
        fixture.reschedule(200, fixture.pledge(100, "due", first), second);

        List<String> outputs = outputs(days(0, 0));

        assertThat(outputs)
                .hasSize(3)
                .allSatisfy(it -> assertThat(HtmlUtils.htmlUnescape(it).replaceAll("\\s+", " "))
                        .contains(MoneyFixture.GROUNDS));
        assertThat(outputs.get(1))
                .containsSubsequence(
                        "Fechas reprogramadas",
                        "Aporte de",
                        String.valueOf(first.getYear()),
                        String.valueOf(second.getYear()));
    }

    private String days(int fromDaysAgo, int toDaysAgo) {
        return "?from=" + fixture.today.minusDays(fromDaysAgo) + "&to=" + fixture.today.minusDays(toDaysAgo);
    }

    /** The page, the PDF and the workbook. */
    private List<String> outputs(String query) throws Exception {
        return List.of(
                fixture.page("/reports" + query),
                DownloadedText.of(request("/cockpit/report" + query).getContentAsByteArray()),
                DownloadedText.of(
                        request("/cockpit/report" + query + "&format=xlsx").getContentAsByteArray()));
    }

    private MockHttpServletResponse request(String path) throws Exception {
        return fixture.api
                .mvc()
                .perform(get(path).with(fixture.api.as().visitor(fixture.stage.director())))
                .andReturn()
                .getResponse();
    }

    private String sell(int amount, String currency, LocalDate day) {
        Map<String, Object> deal = Map.of(
                "channel",
                "DIRECTORY",
                "seller",
                fixture.firm("Telares"),
                "buyer",
                "Almacenes Sur",
                "what",
                "Telas",
                "amount",
                amount,
                "currency",
                currency,
                "day",
                day);
        return fixture.submit(201, fixture.path() + "/deals", deal).path("id").asString();
    }

    private static void serve(MoneyFixture in, String firm) {
        Map<String, Object> service = Map.of(
                "initiative", in.stage.initiative(),
                "name", "Auditoría",
                "line", "QUALITY",
                "charging", "CHARGED",
                "price", 1000,
                "currency", "COP",
                "description", "En planta");
        String id = in.submit(201, "/api/services", service).path("id").asString();
        in.submit(
                201,
                "/api/service-deliveries",
                Map.of("service", id, "firm", firm, "day", in.today, "notes", "Informe"));
    }
}
