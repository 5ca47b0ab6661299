package org.hito.operation.year;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.text.PDFTextStripper;
import org.dhatim.fastexcel.reader.ReadableWorkbook;
import org.dhatim.fastexcel.reader.Sheet;
import org.hito.council.rule.Vote;
import org.hito.finance.MoneyFixture;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.Test;
import org.springframework.test.web.servlet.assertj.MockMvcTester;
import tools.jackson.databind.node.ObjectNode;

/** Tests that the management report of a past period is about that period, whatever has happened since. */
@HitoTest
@AtDepth(Depth.CI)
class PastReportIT extends YearTestBase {

    @Test
    void theReportOfAYearDoesNotChangeWithTheWorkOfTheNext() throws IOException {
        LocalDate december = LocalDate.of(year, 12, 10);
        moveTo(december);
        String pledge = pledge(90, december);
        move(pledge, "receipts", 50, december, Map.of());
        MoneyFixture money = new MoneyFixture(context, stage);
        String project = money.project();
        String indicator = indicator(december);
        money.api.call(
                201,
                creation.chair(stage),
                "POST /api/goals",
                Map.of("data", Map.of("code", "1", "title", "Vender más", "source", "REGIONAL_STRATEGY")));
        LocalDate january = LocalDate.of(year + 1, 1, 15);
        moveTo(january);
        move(pledge, "spendings", 20, december, Map.of());
        send(200, home + "/years/" + year + "/actions/" + actionId(0), Map.of("progress", 100));
        String before = workbook(year);
        assertThat(before).contains("Marca", "Talleres");
        assertThat(before.lines().filter(it -> it.contains(", Feria,")))
                .hasSize(2)
                .allMatch(it -> it.contains("Cumplida"));
        assertThat(pdf(year))
                .contains(
                        "Acciones cumplidas en " + year + ": 1 de 3",
                        "Operación COP 90.000.000 40.000.000 0 50.000.000 20.000.000 30.000.000");

        reportYear();
        assertThat(creation.openRound(stage).item().text()).contains("recibió 50.000.000 COP, ejecutó 20.000.000 COP");
        assertThat(page(creation.openRound(stage).item().papers().get(0).href()))
                .contains("30.000.000");
        creation.council(stage, Vote.APPROVE);
        assertThat(page("/tasks/"
                        + creation.open(stage).stream()
                                .filter(it -> it.form().equals("plan-year"))
                                .findFirst()
                                .orElseThrow()
                                .id()))
                .containsPattern("Fije una meta[^<]*Talleres");
        send(
                200,
                "/indicators/" + indicator + "/targets",
                Map.of("data", Map.of("targets", List.of(Map.of("value", 200, "by", (year + 1) + "-12-31")))));
        plan(action("Congreso", year + 1, 5));
        creation.council(stage, Vote.APPROVE);
        LocalDate march = LocalDate.of(year + 1, 3, 20);
        moveTo(march);
        move(pledge, "receipts", 10, march, Map.of());
        send(
                200,
                "/contributions/" + pledge + "/refunds",
                Map.of("amount", 5_000_000, "day", march, "grounds", "Sobró"));
        send(200, "/contributions/" + pledge + "/write-off", Map.of("amount", 10_000_000, "grounds", "No llegará"));
        send(
                200,
                "/contributions/" + pledge + "/reschedule",
                Map.of("due", march.plusMonths(1), "grounds", "Se aplazó"));
        pledge(7, march);
        money.spendShared(project, 9, "spentOn", march);
        send(200, "/projects/" + project + "/cancel", GROUNDS);
        money.project();

        assertThat(workbook(year)).isEqualTo(before);
        assertThat(pdf(year)).contains("Lecciones aprendidas", "Feria 60.000.000 60.000.000");
        assertThat(page("/reports?period=" + year)).contains("1 de 3");
        assertThat(pdf(year + 1)).contains("Congreso", "30.000.000 5.000.000 0 35.000.000");
    }

    @Test
    void aQuarterHasTheProgressOfItsReportAndNoLaterProgress() throws IOException {
        moveTo(LocalDate.of(year, 10, 8));
        creation.workOn(stage, "report-quarter", data -> ((ObjectNode) data.at("/actions/0")).put("progress", 100));
        send(200, home + "/years/" + year + "/actions/" + actionId(1), Map.of("progress", 100));

        assertThat(pdf(year + "-Q3")).contains("Acciones cumplidas en " + year + ": 1 de 3");
    }

    @Test
    void aQuarterKeepsItsBudgetWhenThePlanChangesLater() throws IOException {
        moveTo(LocalDate.of(year, 10, 8));
        String before = workbook(year + "-Q3");

        send(
                200,
                "/records/action/" + actionId(0) + "/correct",
                Map.of("data", Map.of("money", 80_000_000), "grounds", "Subió el precio"));

        assertThat(workbook(year + "-Q3")).isEqualTo(before);
        assertThat(pdf(year + "-Q3")).contains("Feria 60.000.000 60.000.000");
        assertThat(pdf(year)).contains("Feria 60.000.000 80.000.000");
    }

    @Test
    void theCouncilCannotSubtractTwoPeriodsToFindAnActionsExpense() throws IOException {
        LocalDate day = LocalDate.of(year, 9, 1);
        moveTo(day);
        String pledge = pledge(90, day);
        move(pledge, "receipts", 90, day, Map.of());
        move(pledge, "spendings", 7, day, Map.of("action", actionId(0)));
        move(pledge, "spendings", 5, day, Map.of("action", actionId(0)));
        moveTo(LocalDate.of(year, 10, 8));

        String row = "Feria 60.000.000 60.000.000 12.000.000";
        assertThat(pdf(year + "-Q3")).contains(row);
        assertThat(pdf(year, creation.chair(stage))).contains(row);
        assertThat(pdf(year + "-Q3", creation.chair(stage)))
                .contains("Feria 60.000.000")
                .doesNotContain(row);
    }

    @Test
    void aReportOnATimeBeforeHitoKnewTheInitiativeSaysThatItHasNoProjectsOrFirms() throws IOException {
        MoneyFixture money = new MoneyFixture(context, stage);
        money.firm("Taller");
        LocalDate earlier = LocalDate.of(year - 2, 6, 1);
        money.receive(money.pledge(900), 900, "day", earlier);
        String none = "Sin datos de ese periodo";

        assertThat(workbook(year - 2).lines().filter(it -> it.contains(none)))
                .as("projects, firms, and the business base of the initiative and in total")
                .hasSize(4)
                .filteredOn(it -> it.contains(none + ", , " + none))
                .hasSize(2);
        assertThat(pdf(year - 2)).contains(none);
        assertThat(workbook(year)).doesNotContain(none);
    }

    /** Its only target is for the end of this year. */
    private String indicator(LocalDate baselineDay) {
        ObjectNode data =
                read("/forms/define-indicator?initiative=" + stage.initiative()).withObject("/data");
        data.setAll(JSON.readTree("""
{"subject":"INITIATIVE","name":"Talleres","unit":"talleres","direction":"UP","area":"FIRMS","level":"FINAL","source":"Censo",
"frequency":"YEARLY","known":"YES","baseline":7,"baselineDate":"%s","baselineSource":"Censo","targets":[{"value":90,"by":"%d-12-31"}]}
""".formatted(baselineDay, year)).asObject());
        return send(201, home + "/indicators", Map.of("data", data)).path("id").asString();
    }

    private String workbook(Object period) throws IOException {
        StringBuilder text = new StringBuilder();
        try (ReadableWorkbook workbook =
                new ReadableWorkbook(new ByteArrayInputStream(report("xlsx", period, stage.director())))) {
            for (Sheet sheet : workbook.getSheets().toList()) {
                sheet.read()
                        .forEach(row -> text.append(row.stream()
                                        .map(it -> it == null ? "" : it.getText())
                                        .toList())
                                .append('\n'));
            }
        }
        return text.toString();
    }

    private String pdf(Object period) throws IOException {
        return pdf(period, stage.director());
    }

    private String pdf(Object period, UUID reader) throws IOException {
        try (PDDocument pdf = Loader.loadPDF(report("pdf", period, reader))) {
            return new PDFTextStripper().getText(pdf).replaceAll("\\s+", " ");
        }
    }

    private byte[] report(String format, Object period, UUID reader) {
        return MockMvcTester.create(mvc)
                .get()
                .uri("/api/portfolio/report?format={format}&period={period}", format, period)
                .with(as.person(reader))
                .exchange()
                .getResponse()
                .getContentAsByteArray();
    }
}
