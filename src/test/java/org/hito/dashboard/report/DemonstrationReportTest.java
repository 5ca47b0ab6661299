package org.hito.dashboard.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.text.PDFTextStripper;
import org.hito.journey.ApiClient;
import org.hito.platform.community.CommunityCalendar;
import org.hito.testing.As;
import org.hito.testing.AtDepth;
import org.hito.testing.DemoTest;
import org.hito.testing.Depth;
import org.hito.testing.PdfText;
import org.hito.testing.PdfUa;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;
import tools.jackson.databind.JsonNode;

/** Checks the management report that is generated from the demo data, including its page layout, totals and charts. */
@DemoTest
@AtDepth(Depth.CI)
class DemonstrationReportTest {

    private static final Pattern BUDGET_ROW = Pattern.compile("(?m)([\\d.]+) ([\\d.]+) ([\\d.]+) \\d+\\s*$");

    @LocalServerPort
    int port;

    @Autowired
    As as;

    @Autowired
    CommunityCalendar calendar;

    private ApiClient client;

    @BeforeEach
    void connect() {
        client = new ApiClient(port, as);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "?q=energia", "?q=textil", "?q=turismo"})
    void noPageIsNearlyEmpty(String query) throws Exception {
        assertThat(PageFill.of(report(query))).isNotEmpty().allMatch(it -> it > PageFill.NEARLY_EMPTY);
    }

    @Test
    void theBudgetOnPageOneAddsUpAcrossAndDown() throws Exception {
        String page = firstPage("");
        String table =
                page.substring(page.indexOf("Financiación de la operación")).split("Estado de las iniciativas", 2)[0];
        List<long[]> rows = BUDGET_ROW
                .matcher(table)
                .results()
                .map(row -> IntStream.rangeClosed(1, 3)
                        .mapToLong(i -> Long.parseLong(row.group(i).replace(".", "")))
                        .toArray())
                .toList();

        assertThat(rows)
                .hasSizeGreaterThan(2)
                .allSatisfy(it -> assertThat(it[1] + it[2]).isEqualTo(it[0]));
        int last = rows.size() - 1;
        assertThat(IntStream.range(0, 3)
                        .mapToLong(i ->
                                rows.stream().limit(last).mapToLong(it -> it[i]).sum())
                        .toArray())
                .containsExactly(rows.get(last));
    }

    @Test
    void theChartsAreAccessibleAndHaveTheirTables() throws Exception {
        byte[] paper = report("?q=energia");

        PdfUa.assertConforms(paper);
        assertThat(PdfText.withinPages(paper))
                .contains("Comentario de la dirección", "Línea continua", "Fecha Dato Valor");
    }

    @Test
    void theAchievementsAreThoseOfTheirOwnPages() {
        JsonNode item = get("/api/portfolio/achievements?q=energia&from=2000-01-01&to=" + calendar.today())
                .at("/initiatives/0");
        JsonNode numbers = item.path("numbers");
        String initiative = "/api/initiatives/" + item.path("id").asString();
        JsonNode base = get(initiative + "/business-base");

        assertThat(numbers.path("baseShare").decimalValue())
                .isPositive()
                .isEqualByComparingTo(base.path("share").decimalValue());
        assertThat(numbers.path("participants")).isEqualTo(base.required("participants"));
        assertThat(numbers.at("/sales/COP").decimalValue())
                .isPositive()
                .isEqualByComparingTo(sum(get(initiative + "/deals"), "currency", "COP"));
        assertThat(numbers.path("jointPurchases").decimalValue())
                .isPositive()
                .isEqualByComparingTo(sum(get(initiative + "/networks"), "kind", "PURCHASE"));
    }

    @Test
    void theShareOfTheBusinessBaseSaysHowManyInitiativesItCovers() throws Exception {
        assertThat(firstPage("").replaceAll("\\s+", " ")).contains("con datos de 1 de 6 iniciativas");
        assertThat(firstPage("?q=energia")).doesNotContain("con datos de");
    }

    @Test
    void theCouncilSeesATotalOfSales() {
        String path = "/api/portfolio/achievements?q=energia";

        assertThat(client.get("chair", path).must(200).body().at("/total/sales/COP"))
                .isEqualTo(get(path).requiredAt("/total/sales/COP"));
    }

    private static BigDecimal sum(JsonNode list, String field, String value) {
        return list.path("items").findParents("amount").stream()
                .filter(it -> it.path(field).asString().equals(value))
                .map(it -> it.path("amount").decimalValue())
                .reduce(BigDecimal.ZERO, BigDecimal::add);
    }

    private JsonNode get(String path) {
        return client.get("director", path).must(200).body();
    }

    private String firstPage(String query) throws Exception {
        try (PDDocument pdf = Loader.loadPDF(report(query))) {
            PDFTextStripper text = new PDFTextStripper();
            text.setEndPage(1);
            return text.getText(pdf);
        }
    }

    private byte[] report(String query) throws Exception {
        return client.bytes("director", "/api/portfolio/report" + query);
    }
}
