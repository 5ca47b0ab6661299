package org.hito.journey;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.StreamSupport;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.text.PDFTextStripper;
import org.dhatim.fastexcel.reader.ReadableWorkbook;
import org.dhatim.fastexcel.reader.Row;
import org.hito.platform.MovableClock;
import org.hito.platform.community.WorkingDays;
import org.hito.platform.i18n.DateFormatter;
import org.hito.testing.PdfUa;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.web.util.HtmlUtils;
import tools.jackson.databind.JsonNode;

/** Tests the timeline of the demonstration's initiatives: what is late, what is expected when, and what waits for whom. */
class TimelineTest extends ProjectJourney {

    @Autowired
    WorkingDays days;

    @Autowired
    DateFormatter dateFormatter;

    @Autowired
    MovableClock clock;

    @Test
    void everyPendingItemHasAnOwnerAndEveryOpenMilestoneADate() {
        List<JsonNode> lines = portfolio("auditor");

        assertThat(lines).as("all of the demonstration").hasSizeGreaterThanOrEqualTo(6);
        assertThat(lines).isNotEmpty().allSatisfy(line -> {
            if (line.path("status").asString().equals("IN_CREATION")) {
                assertThat(line.path("waitingFor")).as(line.toString()).isNotEmpty();
            }
            boolean uncalled = line.at("/council/next").isNull();
            assertThat(line.path("milestones"))
                    .hasSize(4)
                    .allMatch(it ->
                            it.path("expected").isNull() != it.path("decided").isNull()
                                    || uncalled && it.path("decided").isNull());
        });
        assertThat(lines.stream().flatMap(line -> line.path("waitingFor").valueStream()))
                .isNotEmpty()
                .allSatisfy(it -> assertThat(it.path("who")).as(it.toString()).isNotEmpty());
        Set<String> late = new HashSet<>();
        client.get("auditor", "/api/initiatives?late=true&limit=200")
                .must(200)
                .body()
                .path("items")
                .forEach(it -> late.add(it.path("id").asString()));
        assertThat(lines)
                .isNotEmpty()
                .allSatisfy(line -> assertThat(line.path("lateBy").asInt() > 0)
                        .isEqualTo(
                                late.contains(line.path("initiative").path("id").asString())));
    }

    @Test
    void councilMemberSeesOnlyPendingVotes() {
        List<JsonNode> directors = portfolio("director");
        List<JsonNode> members = portfolio("council1");

        assertThat(members).isNotEmpty();
        assertThat(waiting(members)).isNotEmpty().isSubsetOf(waiting(directors));
        assertThat(waiting(members)).isNotEmpty().allMatch(it -> it.startsWith("Votar"));
        assertThat(portfolio("admin")).isEmpty();
    }

    @Test
    void rowShowsOnePendingItem() {
        JsonNode line = portfolio("director").stream()
                .filter(it -> it.at("/initiative/id").asString().equals(energy()))
                .findFirst()
                .orElseThrow();
        List<String> all = waiting(List.of(line));

        String page = HtmlUtils.htmlUnescape(page("director", "/cockpit?q=energia"));

        assertThat(all).hasSizeGreaterThan(3);
        assertThat(all.stream().distinct().filter(it -> page.contains(">" + it + "<")))
                .hasSize(1);
    }

    @Test
    void moneyTotalsMatchTheFundingTotals() {
        String page = page("director", "/cockpit?q=energia");
        JsonNode funding = client.get("director", "/api/initiatives/" + energy() + "/funding")
                .must(200)
                .body();
        BigDecimal received = StreamSupport.stream(funding.path("sources").spliterator(), false)
                .filter(it -> it.path("currency").asString().equals("USD"))
                .map(it -> it.path("sum").path("received").decimalValue())
                .reduce(BigDecimal.ZERO, BigDecimal::add);

        assertThat(received).isPositive();
        assertThat(page).contains("%,d de ".formatted(received.toBigInteger()).replace(',', '.'));
    }

    @Test
    void portfolioReportIsAvailableAsPdfAndWorkbook() throws Exception {
        byte[] paper = client.bytes("director", "/api/portfolio/report");
        List<JsonNode> lines = portfolio("director");

        PdfUa.assertConforms(paper);
        try (PDDocument pdf = Loader.loadPDF(paper)) {
            String text = new PDFTextStripper().getText(pdf);
            assertThat(lines)
                    .isNotEmpty()
                    .allMatch(it -> text.contains(
                            it.path("initiative").path("name").asString().split(" ")[0]));
            assertThat(pdf.getNumberOfPages()).isBetween(2, 1 + 2 * lines.size());
        }
        // The first milestone of the demonstration is due in about three weeks.
        clock.moveTo(clock.instant().plus(Duration.ofDays(28)));
        byte[] workbook = client.bytes("director", "/api/portfolio/report?format=xlsx");
        try (ReadableWorkbook read = new ReadableWorkbook(new ByteArrayInputStream(workbook))) {
            List<Row> rows = read.getFirstSheet().read();
            assertThat(rows).hasSize(1 + lines.size());
            assertThat(rows.subList(1, rows.size())).anySatisfy(late -> {
                assertThat(late.getCellAsDate(4)).isPresent();
                assertThat(late.getCellAsNumber(6).orElseThrow()).isPositive();
            });
        }
    }

    @Test
    void theReportHasNoLogLinesAndNoPersonalTasks() throws Exception {
        client.upload("director", initiative, "estudio.pdf", ApiClient.PDF).must(201);
        String reference = client.get("director", "/api/initiatives/" + initiative)
                .must(200)
                .body()
                .path("reference")
                .asString();

        String task = client.get("director", "/api/tasks?initiative=" + initiative)
                .must(200)
                .body()
                .at("/items/0/name")
                .asString();

        assertThat(read(client.bytes("director", "/api/portfolio/report?q=" + reference)))
                .contains(reference)
                .doesNotContain("estudio.pdf", "adjuntó", task);
    }

    private static String read(byte[] paper) throws Exception {
        try (PDDocument pdf = Loader.loadPDF(paper)) {
            return new PDFTextStripper().getText(pdf);
        }
    }

    @Test
    void pendingItemsAreShownInTheReadersLanguage() {
        List<String> spanish = waiting(portfolio("director"));
        String page = client.page(as.session("director"), "/cockpit?lang=en");

        assertThat(spanish)
                .anyMatch(it -> it.contains("estrategia validada")
                        || it.contains("iniciativa formalizada")
                        || it.contains("actores movilizados"));
        assertThat(page)
                .contains("Vote on the item: M")
                .doesNotContain("estrategia validada", "iniciativa formalizada", "actores movilizados");
    }

    @Test
    void noNotificationIsOlderThanAYear() {
        assertThat(client.get("director", "/api/notices?limit=50")
                        .must(200)
                        .body()
                        .path("items"))
                .isNotEmpty()
                .allSatisfy(it -> assertThat(
                                LocalDate.parse(it.path("at").asString().substring(0, 10)))
                        .as(it.toString())
                        .isAfter(LocalDate.parse(today()).minusYears(1)));
    }

    @Test
    void aDelayGivesTheSameDaysInPreviewPlanCalendarAndReport() throws Exception {
        String path = "/api/initiatives/" + initiative;
        JsonNode before = client.get("director", path).must(200).body();
        String reference = before.path("reference").asString();
        LocalDate day = LocalDate.parse(before.at("/milestones/0/planned").asString());
        Map<String, Object> delay = Map.of(
                "phase",
                "MOBILISATION",
                "planned",
                days.plus(day, 15).toString(),
                "following",
                true,
                "grounds",
                "Faltan socios");

        JsonNode moves = client.post("director", path + "/plan/preview", delay)
                .must(200)
                .body()
                .path("moves");
        List<String> told = moves.findValuesAsString("to");
        client.post("director", path + "/plan", delay).must(200);

        assertThat(told).hasSize(4);
        assertThat(Set.copyOf(moves.findValuesAsString("workingDays"))).hasSize(1);
        assertThat(milestones(reference).findValuesAsString("planned"))
                .as("the timeline")
                .isEqualTo(told);
        assertThat(client.get("director", path)
                        .must(200)
                        .body()
                        .path("milestones")
                        .findValuesAsString("planned"))
                .isEqualTo(told);
        assertThat(client.get("director", "/api/calendar?from=" + told.get(0) + "&to=" + told.get(3))
                        .must(200)
                        .body()
                        .path("items")
                        .valueStream()
                        .filter(it -> it.path("path").asString().endsWith(initiative))
                        .filter(it -> it.path("kind").asString().equals("MILESTONE"))
                        .map(it -> it.path("day").asString()))
                .containsExactlyElementsOf(told);
        assertThat(milestones(reference).findValuesAsString("firstPlanned"))
                .as("the first plan stays in sight")
                .isEqualTo(before.path("milestones").findValuesAsString("firstPlanned"));
        int moved = milestones(reference).path(0).path("movedBy").asInt();
        assertThat(moved).isGreaterThanOrEqualTo(15);
        String said = "aplazada " + moved + " días hábiles";
        assertThat(client.page(as.session("director"), "/cockpit?q=" + reference))
                .contains(said);
        assertThat(client.page(as.session("director"), "/initiatives?q=" + reference))
                .contains(said);
        assertThat(read(client.bytes("director", "/api/portfolio/report?q=" + reference))
                        .replaceAll("\\s+", " "))
                .contains(said);
        byte[] report = client.bytes("director", "/api/portfolio/report?format=xlsx&q=" + reference);
        try (ReadableWorkbook read = new ReadableWorkbook(new ByteArrayInputStream(report))) {
            assertThat(read.getSheet(1).orElseThrow().read().stream()
                            .skip(1)
                            .map(it -> it.getCellAsDate(2)
                                    .orElseThrow()
                                    .toLocalDate()
                                    .toString()))
                    .containsExactlyElementsOf(told);
            assertThat(read.getFirstSheet().read().get(1).getCellAsNumber(8).orElseThrow())
                    .isEqualByComparingTo(BigDecimal.valueOf(moved));
        }
    }

    @Test
    void pendingItemHasTheSameDatesOnTheInitiativePageAndTheTimeline() {
        JsonNode line = portfolio("director").stream()
                .filter(it -> waiting(List.of(it)).stream().anyMatch(what -> what.startsWith("Retomar el asunto")))
                .findFirst()
                .orElseThrow();
        JsonNode waits = line.path("waitingFor")
                .valueStream()
                .filter(it -> it.path("what").asString().startsWith("Retomar el asunto"))
                .findFirst()
                .orElseThrow();
        String id = line.at("/initiative/id").asString();
        String since = day(waits, "since");
        String due = day(waits, "due");

        assertThat(client.page(as.session("director"), "/initiatives/" + id))
                .contains("desde el " + since, "hasta el " + due);
        assertThat(client.page(as.session("director"), "/cockpit")).contains(", venció el " + due);
    }

    private String day(JsonNode waits, String field) {
        return dateFormatter.day(
                OffsetDateTime.parse(waits.path(field).asString()).toInstant());
    }

    private JsonNode milestones(String reference) {
        return client.get("director", "/api/portfolio?q=" + reference)
                .must(200)
                .body()
                .path("items")
                .path(0)
                .path("milestones");
    }

    private String energy() {
        return portfolio("director").stream()
                .map(it -> it.path("initiative"))
                .filter(it -> it.path("name").asString().startsWith("Energía"))
                .map(it -> it.path("id").asString())
                .findFirst()
                .orElseThrow();
    }

    private List<JsonNode> portfolio(String person) {
        return List.copyOf(client.get(person, "/api/portfolio?limit=200")
                .must(200)
                .body()
                .path("items")
                .valueStream()
                .toList());
    }

    private static List<String> waiting(List<JsonNode> lines) {
        return lines.stream()
                .flatMap(it -> it.path("waitingFor").valueStream())
                .map(it -> it.path("what").asString())
                .toList();
    }
}
