package org.hito.journey;

import static org.assertj.core.api.Assertions.assertThat;
import static org.hito.testing.ShownMoney.assertShown;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.dhatim.fastexcel.reader.Cell;
import org.dhatim.fastexcel.reader.ReadableWorkbook;
import org.dhatim.fastexcel.reader.Row;
import org.hito.dashboard.status.Level;
import org.hito.platform.community.CommunityCalendar;
import org.hito.testing.As;
import org.hito.testing.DemoTest;
import org.hito.testing.Depth;
import org.hito.testing.ShownMoney;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.context.MessageSource;
import org.springframework.jdbc.core.simple.JdbcClient;
import tools.jackson.databind.JsonNode;

/** Compares every status and money figure of the status API with the other API routes, the pages, the PDF and the workbook. */
@DemoTest
class SameFiguresTest {

    /** In the order of the report's columns. */
    private static final List<String> FIELDS =
            List.of("needed", "pledged", "received", "spent", "missing", "overdue", "projectFunds");

    private static final Locale SPANISH = Locale.forLanguageTag("es");

    @LocalServerPort
    int port;

    @Autowired
    As as;

    @Autowired
    MessageSource messages;

    @Autowired
    CommunityCalendar calendar;

    private ApiClient client;

    /** The demonstration is fully funded, and a figure that is zero would prove little. */
    @BeforeAll
    static void createAFundingGap(@Autowired JdbcClient jdbc) {
        jdbc.sql(
                        "UPDATE resource_plan SET years = 5 WHERE initiative IN (SELECT id FROM initiative WHERE status = 'OPERATING')")
                .update();
    }

    @BeforeEach
    void connect() {
        client = new ApiClient(port, as);
    }

    static List<String> readers() {
        return Depth.of(
                List.of("director", "advisor1"), List.of("director", "chair", "council3", "advisor1", "auditor"));
    }

    @ParameterizedTest
    @MethodSource("readers")
    void everyPlaceShowsTheSameStatusAndMoney(String reader) throws Exception {
        JsonNode portfolio = get(reader, "/api/portfolio").path("items");
        byte[] workbook = client.bytes(reader, "/api/portfolio/report?format=xlsx");
        String pdf =
                DownloadedText.of(client.bytes(reader, "/api/portfolio/report")).replaceAll("\\s+", " ");
        String reports = page(reader, "/reports");
        List<String> lists = List.of(reports, page(reader, "/initiatives"), page(reader, "/cockpit"));
        Map<String, Map<String, BigDecimal>> totals = new TreeMap<>();
        Map<String, Map<String, BigDecimal>> yearTotals = new TreeMap<>();
        Map<String, BigDecimal> yearMissing = new TreeMap<>();
        int year = calendar.today().getYear();

        for (JsonNode row : portfolio) {
            String id = row.at("/initiative/id").asString();
            String name = row.at("/initiative/name").asString();
            String reference =
                    get(reader, "/api/initiatives/" + id).required("reference").asString();
            JsonNode status = get(reader, "/api/initiatives/" + id + "/status");
            String overall = status.path("overall").asString();
            String overview = page(reader, "/initiatives/" + id);
            String funding = page(reader, "/initiatives/" + id + "/funding?year=all");
            String chapter = between(pdf, level(overall) + " · " + reference, " · IC-");

            assertThat(row.path("health")).isEqualTo(status);
            assertThat(levelAfter(overview, "data-health", id)).isEqualTo(overall);
            lists.forEach(
                    list -> assertThat(levelAfter(list, "data-health", id)).isEqualTo(overall));
            assertThat(row(workbook, "report.section.INITIATIVES", name).getCellText(9))
                    .isEqualTo(level(overall));
            assertThat(status.path("dimensions")).hasSize(5);
            for (JsonNode dimension : status.path("dimensions")) {
                String key = dimension.path("name").asString();
                String level = dimension.path("level").asString();
                String label = text("health.dimension." + key);
                assertThat(levelAfter(overview, "data-dimension", key)).isEqualTo(level);
                assertThat(row(workbook, "report.section.STATUS", name, label).getCellText(2))
                        .isEqualTo(level(level));
                assertThat(chapter).containsPattern(label + " ?" + level(level));
            }
            for (JsonNode money : status.path("money")) {
                String currency = money.path("currency").asString();
                Map<String, BigDecimal> figures = figures(money, "missing");
                assertShown(funding, currency, figures);
                assertCells(row(workbook, "report.section.MONEY", name, currency), 2, figures);
                assertThat(chapter)
                        .contains(
                                printed(currency, figures, money.path("missing").decimalValue()));
                if (figures.containsKey("needed")) {
                    JsonNode coverage =
                            get(reader, "/api/initiatives/" + id + "/funding").path("coverage");
                    assertThat(coverage.path("promised").decimalValue()).isEqualByComparingTo(figures.get("pledged"));
                    assertThat(coverage.path("missing").decimalValue()).isEqualByComparingTo(figures.get("missing"));
                }
                add(totals, currency, figures);
            }
            JsonNode ofYear = get(reader, "/api/initiatives/" + id + "/status?year=" + year);
            assertThat(ofYear.path("dimensions")).isEqualTo(status.path("dimensions"));
            for (JsonNode money : ofYear.path("money")) {
                String currency = money.path("currency").asString();
                Map<String, BigDecimal> figures = figures(money, "gap");
                assertShown(overview, currency, figures);
                assertShown(page(reader, "/initiatives/" + id + "/funding"), currency, figures);
                assertCells(row(workbook, "report.section.YEAR_MONEY", name, currency), 2, figures);
                String line = printed(currency, figures, money.path("missing").decimalValue());
                yearMissing.merge(currency, money.path("missing").decimalValue(), BigDecimal::add);
                assertThat(line.isBlank() ? chapter : between(chapter, "Recursos de " + year, text("report.money.all")))
                        .contains(line);
                add(yearTotals, currency, figures);
            }
        }

        assertGoals(reader, portfolio, workbook, pdf, reports);
        assertThat(totals.get("COP").values()).hasSameSizeAs(FIELDS).doesNotContain(BigDecimal.ZERO);
        for (var total : totals.entrySet()) {
            assertShown(between(reports, "data-period=\"all\"", "</section>"), total.getKey(), total.getValue());
            assertCells(row(workbook, "report.totals", total.getKey()), 1, total.getValue());
            assertThat(between(pdf, text("report.money.all"), " · IC-"))
                    .contains(printed(
                            total.getKey(),
                            total.getValue(),
                            total.getValue().getOrDefault("missing", BigDecimal.ZERO)));
        }
        assertThat(yearTotals).containsKey("COP");
        for (var total : yearTotals.entrySet()) {
            assertShown(
                    between(reports, "data-period=\"" + year + "\"", "</section>"), total.getKey(), total.getValue());
            assertCells(row(workbook, "report.totals.year", total.getKey()), 1, total.getValue());
            assertThat(between(pdf, "Recursos de " + year, text("report.money.all")))
                    .contains(printed(
                            total.getKey(),
                            total.getValue(),
                            yearMissing.getOrDefault(total.getKey(), BigDecimal.ZERO)));
        }
    }

    @Test
    void theLiveTablesAddUpToTheReport() throws Exception {
        Row total = row(client.bytes("auditor", "/api/portfolio/report?format=xlsx"), "report.totals", "COP");
        JsonNode funding = get("auditor", "/api/tables/funding.json").path("items");
        JsonNode contributions =
                get("auditor", "/api/tables/contributions.json").path("items");

        assertCells(total, 1, FIELDS.stream().collect(Collectors.toMap(it -> it, it -> pesos(funding, it))));
        assertThat(pesos(contributions, "pledged"))
                .isPositive()
                .isEqualByComparingTo(pesos(funding, "pledged").add(pesos(funding, "projectFunds")));
    }

    @Test
    void serviceIncomeIsTheSameOnTheFundingPageAndAmongTheCharges() {
        String id = energy();
        String income =
                between(page("director", "/initiatives/" + id + "/funding"), "id=\"services-title\"", "</details>");
        String charges = page("director", between(income, "href=\"", "\"").replace("&amp;", "&"));

        String summary = between(charges, "class=\"list-summary", "</p>");

        // The summary has the amounts charged, paid and due. The funding page has those paid, due and overdue, unless
        // they are zero.
        List<String> paidAndDue = amounts(summary, "strong").stream()
                .skip(1)
                .filter(it -> !it.startsWith("0"))
                .toList();
        assertThat(amounts(income, "dd").stream().limit(2)).isNotEmpty().containsExactlyElementsOf(paidAndDue);
    }

    @Test
    void theDemonstrationHasRecentMoneyAndAnOverduePledge() {
        String path = "/api/initiatives/" + energy();
        String year = "?year=" + calendar.today().minusDays(9).getYear();
        JsonNode money = get("director", path + "/status" + year).at("/money/0");

        assertThat(money.path("pledged").decimalValue()).isPositive();
        assertThat(money.path("received").decimalValue()).isPositive();
        assertThat(get("director", path + "/funding/budget-lines").path("items"))
                .isNotEmpty()
                .allMatch(it -> it.path("budgetLine").isString());
        assertThat(get("director", path + "/status").at("/money/0/overdue").decimalValue())
                .isPositive();
    }

    @ParameterizedTest
    @CsvSource({"director,/", "chair,/", "chair,/councils"})
    void theHomeAndCouncilPagesShowTheSameStatus(String reader, String path) {
        String html = page(reader, path);

        assertThat(Pattern.compile("data-health=\"([^\"]+)\"")
                        .matcher(html)
                        .results()
                        .map(it -> it.group(1)))
                .isNotEmpty()
                .allSatisfy(id -> assertThat(levelAfter(html, "data-health", id))
                        .isEqualTo(get("auditor", "/api/initiatives/" + id + "/status")
                                .path("overall")
                                .asString()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"pdf", "xlsx"})
    void theReportCoversTheOperatingYear(String format) throws Exception {
        String report = DownloadedText.of(client.bytes("director", "/api/portfolio/report?q=energia&format=" + format));

        assertThat(report.replaceAll("\\s+", " "))
                .contains("Abrir el laboratorio", text("report.action.OVERDUE"))
                .contains("Proveedores certificados", "Compra conjunta de conductores")
                .contains(text("report.column.firms"), text("report.gate-review"));
    }

    /** Each reason of a status applies to the same record under its goal, and the report shows the API's rows. */
    private void assertGoals(String reader, JsonNode portfolio, byte[] workbook, String pdf, String reports)
            throws IOException {
        List<JsonNode> reasons = portfolio.findParents("url");
        JsonNode rows = get(reader, "/api/goals/progress").path("items");
        assertThat(rows).hasSize(5);
        for (JsonNode progress : rows) {
            JsonNode goal = progress.path("goal");
            String label = goal.isNull()
                    ? text("goal.unlinked")
                    : goal.path("code").asString() + " · " + goal.path("title").asString();
            Row row = row(workbook, "goal.progress", label);
            assertThat(row.getCellText(1))
                    .isEqualTo(
                            progress.path("work").isEmpty()
                                    ? text("goal.no-work")
                                    : level(progress.path("level").asString()));
            assertThat(row.getCellAsNumber(4))
                    .contains(progress.at("/projects/total").decimalValue());
            assertThat(reports).contains(label);
            for (JsonNode record : progress.path("work")) {
                assertThat(pdf).contains(label);
                reasons.stream()
                        .filter(it -> it.path("url").equals(record.path("url")))
                        .forEach(it -> assertThat(
                                        Level.valueOf(record.path("level").asString()))
                                .isGreaterThanOrEqualTo(
                                        Level.valueOf(it.path("level").asString())));
            }
        }
        assertThat(rows.findParents("kind"))
                .anyMatch(it -> it.path("kind").asString().equals("ACTION")
                        && it.path("level").asString().equals("AT_RISK"));
    }

    private String energy() {
        return get("director", "/api/portfolio?q=energia")
                .at("/items/0/initiative/id")
                .asString();
    }

    private static List<String> amounts(String html, String tag) {
        return Pattern.compile("<" + tag + ">([^<]+)")
                .matcher(html)
                .results()
                .map(it -> it.group(1))
                .toList();
    }

    private static BigDecimal pesos(JsonNode rows, String column) {
        return rows.valueStream()
                .filter(it -> it.path("currency").asString().equals("COP")
                        && it.required(column).isNumber())
                .map(it -> it.path(column).decimalValue())
                .reduce(BigDecimal.ZERO, BigDecimal::add);
    }

    private static void add(
            Map<String, Map<String, BigDecimal>> totals, String currency, Map<String, BigDecimal> figures) {
        figures.forEach((field, value) ->
                totals.computeIfAbsent(currency, it -> new HashMap<>()).merge(field, value, BigDecimal::add));
    }

    /** A year shows its gap where all years show what is not pledged. Without a need, neither is shown. */
    private static Map<String, BigDecimal> figures(JsonNode money, String lacking) {
        return FIELDS.stream()
                .map(it -> it.equals("missing") ? lacking : it)
                .filter(it -> money.path(it.equals(lacking) ? "needed" : it).isNumber())
                .collect(Collectors.toMap(it -> it, it -> money.path(it).decimalValue()));
    }

    private static void assertCells(Row row, int first, Map<String, BigDecimal> figures) {
        figures.forEach((field, value) -> assertThat(
                        row.getCellAsNumber(first + FIELDS.indexOf(field.replace("gap", "missing")))
                                .orElseThrow())
                .as(field)
                .isEqualByComparingTo(value));
    }

    /** The operating funds, with the surplus, which follows from what is not pledged. The PDF leaves out a row of zeros. */
    private static String printed(String currency, Map<String, BigDecimal> figures, BigDecimal missing) {
        List<BigDecimal> row = new ArrayList<>(FIELDS.subList(0, FIELDS.indexOf("overdue")).stream()
                .map(it -> it.equals("missing") && figures.containsKey("gap") ? "gap" : it)
                .filter(figures::containsKey)
                .map(figures::get)
                .toList());
        if (row.stream().allMatch(it -> it.signum() == 0)) {
            return " ";
        }
        if (figures.containsKey("needed")) {
            Optional.of(figures.get("pledged").add(missing).subtract(figures.get("needed")))
                    .filter(it -> it.signum() != 0)
                    .ifPresent(it -> row.add(2, it));
        }
        return row.stream().map(ShownMoney::written).collect(Collectors.joining(" ", currency + " ", " "));
    }

    private Row row(byte[] workbook, String sheet, String... start) throws IOException {
        try (ReadableWorkbook read = new ReadableWorkbook(new ByteArrayInputStream(workbook))) {
            return read.findSheet(text(sheet)).orElseThrow().read().stream()
                    .filter(it -> it.getCells(0, start.length).stream()
                            .map(Cell::getText)
                            .toList()
                            .equals(List.of(start)))
                    .findFirst()
                    .orElseThrow();
        }
    }

    private static String levelAfter(String html, String attribute, String value) {
        return between(between(html, attribute + "=\"" + value + "\"", attribute), "data-level=\"", "\"");
    }

    /** Runs to the end of the text if {@code end} does not follow. */
    private static String between(String text, String start, String end) {
        assertThat(text).contains(start);
        return text.substring(text.indexOf(start) + start.length()).split(Pattern.quote(end), 2)[0];
    }

    private JsonNode get(String reader, String path) {
        return client.get(reader, path).must(200).body();
    }

    private String page(String reader, String path) {
        return client.page(as.session(reader), path);
    }

    private String level(String level) {
        return text("health.level." + level);
    }

    private String text(String key) {
        return messages.getMessage(key, null, SPANISH);
    }
}
