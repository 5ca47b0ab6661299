package org.hito.statement.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.text.PDFTextStripper;
import org.dhatim.fastexcel.reader.CellType;
import org.dhatim.fastexcel.reader.ReadableWorkbook;
import org.dhatim.fastexcel.reader.Row;
import org.hito.creation.phase.CreationFixture;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.platform.community.CommunityCalendar;
import org.hito.project.register.Budget;
import org.hito.project.register.ExpectedResult;
import org.hito.project.register.Gate;
import org.hito.project.register.GateOutcome;
import org.hito.project.register.Idea;
import org.hito.project.register.Intervention;
import org.hito.project.register.ProjectKind;
import org.hito.project.register.Projects;
import org.hito.project.register.Proposal;
import org.hito.testing.Answer;
import org.hito.testing.As;
import org.hito.testing.HitoTest;
import org.hito.testing.PdfUa;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.request.MockHttpServletRequestBuilder;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

@HitoTest
class FunderStatementTest {

    private static final JsonMapper JSON = JsonMapper.shared();

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Autowired
    CreationFixture fixture;

    @Autowired
    Projects projects;

    @Autowired
    JdbcTemplate jdbc;

    @Autowired
    CommunityCalendar calendar;

    private Stage stage;

    private record Giver(String id, String name) {
        String statement() {
            return "/api/actors/" + id + "/statement";
        }
    }

    @BeforeEach
    void anInitiative() {
        stage = fixture.registered();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void threeFundersOfTwoProjectsAddUpToTheLedger(int seed) {
        List<Giver> funders = List.of(funder(), funder(), funder());
        playHistory(new Random(seed), funders, List.of(project(), project()));

        long accounted = 0;
        for (Giver funder : funders) {
            JsonNode total = read(funder.statement()).at("/totals/0");
            long received = movements(funder, "RECEIVED");
            long spent = movements(funder, "SPENT");
            long share = total.path("spentByProjects").longValue();
            assertThat(total.path("received").longValue()).isEqualTo(received);
            assertThat(total.path("spent").longValue()).isEqualTo(spent);
            assertThat(total.path("balance").longValue())
                    .isEqualTo(received - spent - share)
                    .isNotNegative();
            accounted += spent + share;
        }
        for (JsonNode project : read(funders.get(0).statement()).path("projects")) {
            accounted += project.path("unfunded").longValue();
        }
        assertThat(accounted)
                .isPositive()
                .isEqualTo(jdbc.queryForObject(
                        "SELECT sum(s.amount) FROM project_spending s JOIN project p ON p.id = s.project WHERE p.initiative = ?",
                        Long.class,
                        stage.initiative()));
    }

    @Test
    void everyFormatShowsTheFundersShareAndNothingOfAnotherFunder() throws IOException {
        String project = project();
        Giver funder = funder();
        Giver other = funder();
        move(pledge(funder, project, Map.of()), "receipts", 3000, "=1+1");
        String theirs = pledge(other, project, Map.of("purpose", "Reservado"));
        move(theirs, "receipts", 7_654_321, "Reservado");
        move(theirs, "spendings", 7_653_321, "Reservado");
        spend(project, 1000, fixture.upload(stage));

        JsonNode statement = read(funder.statement());
        byte[] pdf = download(funder.statement() + ".pdf");
        PdfUa.assertConforms(pdf);
        try (PDDocument paper = Loader.loadPDF(pdf);
                ReadableWorkbook workbook =
                        new ReadableWorkbook(new ByteArrayInputStream(download(funder.statement() + ".xlsx")))) {
            List<Row> rows = new ArrayList<>();
            for (var sheet : workbook.getSheets().toList()) {
                rows.addAll(sheet.read());
            }
            String page = Answer.of(
                    mvc, 200, get("/actors/" + funder.id() + "/statement").with(as.visitor(stage.director())));
            for (String text :
                    List.of(statement.toString(), page, new PDFTextStripper().getText(paper), rows.toString())) {
                assertThat(text)
                        .contains(
                                funder.name(),
                                "=1+1",
                                "CPS31",
                                "FE208",
                                "Equipos",
                                "750",
                                statement.at("/documents/0/name").stringValue())
                        .doesNotContain(other.name(), other.id(), theirs, "Reservado")
                        .doesNotContainPattern("7[.,]?65[34][.,]?321");
            }
            Row receipt = workbook.getSheet(5).orElseThrow().read().get(1);
            assertThat(receipt.getCell(0).asDate().toLocalDate()).isEqualTo(calendar.today());
            assertThat(receipt.getCell(2).getType()).isEqualTo(CellType.STRING);
            assertThat(receipt.getCell(5).asNumber()).isEqualByComparingTo("3000");
        }
    }

    @Test
    void onlyCashInPesosPaysSharedExpenses() {
        String project = project();
        Giver funder = funder();
        String dollars = pledge(funder, project, Map.of("currency", "USD"));
        move(dollars, "receipts", 500, "Giro");
        move(pledge(funder, project, Map.of()), "receipts", 30, "Giro");
        move(
                pledge(
                        funder,
                        project,
                        Map.of(
                                "form",
                                "IN_KIND",
                                "inKind",
                                "STAFF",
                                "quantity",
                                8,
                                "unit",
                                "horas",
                                "valuation",
                                "COST")),
                "receipts",
                700,
                "Horas");
        spend(project, 100);

        JsonNode statement = read(funder.statement());
        assertThat(statement.path("totals").findValuesAsString("balance")).containsExactly("0", "500");
        assertThat(statement.at("/inKindTotals/0/balance").intValue()).isEqualTo(700);
        assertThat(statement.at("/projects/0/unfunded").intValue()).isEqualTo(70);

        JsonNode later = read(funder.statement() + "?contribution=" + dollars + "&from="
                + calendar.today().plusDays(1));
        assertThat(later.path("totals").findValuesAsString("openingBalance")).containsExactly("500");
        assertThat(later.at("/totals/0/received").intValue()).isZero();
    }

    @Test
    void aMergedFunderHasOneStatementWithoutWithdrawnPledges() {
        Giver survivor = funder();
        Giver merged = funder();
        List<String> kept = List.of(pledge(survivor, "INITIATIVE", Map.of()), pledge(merged, "INITIATIVE", Map.of()));
        send(
                200,
                "/api/contributions/" + pledge(merged, "INITIATIVE", Map.of()) + "/withdraw",
                Map.of("grounds", "Ya no lo da."));
        send(
                200,
                "/api/actors/" + survivor.id() + "/merge",
                Map.of("other", merged.id(), "grounds", "Es la misma entidad."));

        JsonNode statement = read(survivor.statement());
        assertThat(statement.path("contributions").findValuesAsString("id")).containsExactlyInAnyOrderElementsOf(kept);
        assertThat(read(merged.statement())).isEqualTo(statement);
    }

    @Test
    void aReaderGetsNothingOfOtherInitiatives() {
        Giver funder = funder();
        String foreign = pledge(funder, "INITIATIVE", Map.of());
        UUID foreignInitiative = stage.initiative();
        stage = fixture.registered();
        String own = pledge(funder, "INITIATIVE", Map.of());

        assertThat(read(funder.statement()).toString())
                .contains(own)
                .doesNotContain(foreign, foreignInitiative.toString());
        UUID outsider = fixture.person("outsider", "DIRECTOR");
        for (String format : List.of("", ".pdf", ".xlsx")) {
            String path = funder.statement() + format;
            Answer.of(mvc, 404, get(path).with(as.person(outsider)));
            Answer.of(mvc, 404, request(path + "?initiative=" + foreignInitiative));
            Answer.of(mvc, 404, request(path + "?contribution=" + foreign));
            Answer.of(mvc, 400, request(path + "?from=2027-02-01&to=2027-01-01"));
            Answer.of(mvc, 400, request(path + "?from=ayer"));
        }
    }

    private void playHistory(Random random, List<Giver> funders, List<String> shared) {
        for (String project : shared) {
            for (Giver funder : funders) {
                String contribution = pledge(funder, project, Map.of());
                int received = 1 + random.nextInt(9_000_000);
                move(contribution, "receipts", received, "Giro");
                spend(project, 1 + random.nextInt(5_000_000));
                move(contribution, "spendings", 1 + random.nextInt(received), "Estudio");
            }
        }
    }

    private long movements(Giver funder, String kind) {
        return jdbc.queryForObject(
                "SELECT sum(m.amount) FROM contribution_movement m JOIN contribution c ON c.id = m.contribution WHERE c.organisation = ?::uuid AND m.kind = ?",
                Long.class,
                funder.id(),
                kind);
    }

    /** A project whose first gate has released enough for every test. */
    private String project() {
        Proposal proposal = new Proposal(
                stage.initiative(),
                null,
                new Idea("Marca", ProjectKind.TRADE, "s", "t", Intervention.ONE_TO_ONE, "b"),
                List.of(ExpectedResult.promised("r", "i", BigDecimal.ZERO, BigDecimal.ONE)),
                Budget.estimated(
                        BigDecimal.valueOf(50_000_000),
                        BigDecimal.ONE,
                        BigDecimal.valueOf(500_000_000),
                        BigDecimal.ONE));
        return fixture.as(
                stage.director(),
                () -> fixture.inTransaction(() -> {
                    UUID id = projects.add(proposal, stage.director()).id();
                    projects.change(id, it -> {
                        it.decide(GateOutcome.GO, null, true, calendar.startOf(calendar.today()));
                        return it;
                    });
                    return projects.enter(id, Gate.G1, Gate.G0).id().toString();
                }));
    }

    private Giver funder() {
        String name = "Fondo " + UUID.randomUUID();
        return new Giver(submit(201, "/api/actors", Map.of("name", name, "kind", "ACADEMIA")), name);
    }

    private String pledge(Giver funder, String project, Map<String, Object> changes) {
        Map<String, Object> data = new HashMap<>(Map.of(
                "initiative",
                stage.initiative(),
                "project",
                project,
                "contributor",
                funder.name(),
                "source",
                "PRIVATE",
                "form",
                "CASH",
                "amount",
                10_000_000,
                "currency",
                "COP",
                "due",
                calendar.today().plusYears(1),
                "purpose",
                "Estudios"));
        data.putAll(changes);
        return submit(201, "/api/contributions", data);
    }

    private void move(String contribution, String kind, int amount, String concept) {
        submit(
                200,
                "/api/contributions/" + contribution + "/" + kind,
                Map.of("day", calendar.today(), "amount", amount, "concept", concept));
    }

    private void spend(String project, int amount, String... evidence) {
        submit(
                201,
                "/api/projects/" + project + "/spendings?confirm=DUPLICATE_INVOICE",
                Map.of(
                        "spentOn",
                        calendar.today(),
                        "amount",
                        amount,
                        "concept",
                        "Feria",
                        "payee",
                        "Imprenta",
                        "purpose",
                        "EVENTS",
                        "contractNumber",
                        "CPS31",
                        "invoiceNumber",
                        "FE208",
                        "budgetLine",
                        "Equipos",
                        "evidence",
                        evidence));
    }

    private String submit(int status, String path, Map<String, Object> data) {
        return JSON.readTree(send(status, path, Map.of("data", data)))
                .path("id")
                .asString();
    }

    private String send(int status, String path, Map<String, Object> body) {
        return Answer.of(mvc, status, post(path).with(as.person(stage.director())), JSON.writeValueAsString(body));
    }

    private JsonNode read(String path) {
        return JSON.readTree(download(path));
    }

    private byte[] download(String path) {
        return Answer.bytes(mvc, 200, request(path));
    }

    private MockHttpServletRequestBuilder request(String path) {
        return get(path).with(as.person(stage.director()));
    }
}
