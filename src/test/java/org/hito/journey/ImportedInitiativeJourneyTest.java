package org.hito.journey;

import static org.assertj.core.api.Assertions.assertThat;
import static org.hito.journey.DemoUserDriver.COUNCIL;
import static org.hito.journey.DemoUserDriver.EVERYBODY;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.dhatim.fastexcel.Workbook;
import org.dhatim.fastexcel.Worksheet;
import org.hito.creation.importing.ImportConfirmationJob;
import org.hito.platform.community.CommunityCalendar;
import org.hito.testing.Answer;
import org.hito.testing.As;
import org.hito.testing.AtDepth;
import org.hito.testing.DemoTest;
import org.hito.testing.Depth;
import org.hito.testing.SendsTwice;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.web.servlet.MockMvc;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Checks that imported initiatives continue from their current position, answering each form with its first options. */
@DemoTest
@ExtendWith(SendsTwice.class)
@AtDepth(Depth.CI)
class ImportedInitiativeJourneyTest {

    private static final int MOST_STEPS = 120;

    @LocalServerPort
    int port;

    @Autowired
    As as;

    @Autowired
    ImportConfirmationJob importConfirmationJob;

    @Autowired
    JdbcClient jdbc;

    @Autowired
    CommunityCalendar calendar;

    @Autowired
    MockMvc mvc;

    private ApiClient client;
    private DemoUserDriver player;

    @BeforeEach
    void connect() {
        client = new ApiClient(port, as);
        player = new DemoUserDriver(client);
    }

    @ParameterizedTest
    @CsvSource({"MOBILISATION,0", "STRATEGY,1", "STRUCTURING,2", "IMPLEMENTATION,3"})
    void arrivesWithItsEarlierMilestonesApproved(String phase, int passed) {
        JsonNode initiative = bringIn(phase);
        assertThat(initiative.path("status").asString()).isEqualTo("IN_CREATION");
        assertThat(initiative.path("phase").asString()).isEqualTo(phase);
        for (int i = 0; i < 4; i++) {
            JsonNode milestone = initiative.path("milestones").get(i);
            assertThat(milestone.path("broughtIn").asBoolean()).isEqualTo(i < passed);
            assertThat(milestone.path("status").asString()).isEqualTo(i < passed ? "APPROVED" : "PENDING");
            assertThat(milestone.path("round").asInt()).isZero();
        }
    }

    @Test
    void earlierMilestonesAreAuditedAsImportedNotAsDecidedInHito() {
        ObjectNode data = filled("STRUCTURING");
        data.put("decidedM1", "2024-03-11").put("decidedByM1", "Junta de la Cámara del Sur");
        data.put("decidedM2", "2025-06-02");
        String id = client.post("director", "/api/initiatives/brought-in", Map.of("data", data))
                .must(201)
                .body()
                .path("id")
                .asString();

        assertThat(initiative(id).at("/milestones/0/decided").asString()).startsWith("2024-03-11");
        List<JsonNode> history = client.get("director", "/api/initiatives/" + id + "/history?limit=200")
                .must(200)
                .body()
                .path("items")
                .valueStream()
                .toList();
        assertThat(history)
                .isNotEmpty()
                .noneMatch(it -> it.path("event").asString().equals("initiative.milestone-decided"))
                .filteredOn(it -> it.path("event").asString().equals("initiative.milestone-brought-in"))
                .hasSize(2)
                .allMatch(it -> it.at("/data/broughtIn").asBoolean());
        assertThat(history.get(0).path("summary").asString()).isNotBlank();

        String file = client.upload("director", id, "acta.pdf", ApiClient.PDF)
                .must(201)
                .body()
                .path("id")
                .asString();
        client.post(
                        "director",
                        "/api/initiatives/" + id + "/arrival/minutes",
                        Map.of(
                                "data",
                                Map.of(
                                        "milestone",
                                        "MOBILISATION",
                                        "decidedBy",
                                        "Junta de la Cámara del Sur",
                                        "minutes",
                                        "Acta 14",
                                        "files",
                                        List.of(file))))
                .must(200);
        assertThat(client.get("council1", "/api/initiatives/" + id + "/arrival")
                        .must(200)
                        .body()
                        .at("/milestones/0/files/0")
                        .asString())
                .isEqualTo(file);
        client.get("council1", "/api/documents/" + file).must(200);
    }

    @ParameterizedTest
    @CsvSource({
        "MOBILISATION,record-commitments,commitments,description,Arranque",
        "STRUCTURING,secure-resources,cash,purpose,Sueldos Arranque"
    })
    void aStepStartsWithTheImportedMoneyAndAsksBeforeItDropsIt(
            String phase, String step, String list, String purposeKey, String purposes) {
        ObjectNode data = filled(phase);
        ((ObjectNode) data.at("/commitments/0"))
                .put("actor", "Fondo del Sur")
                .put("kindOfCommitment", "MONEY")
                .put("description", "Arranque")
                .put("amount", 30_000_000)
                .put("currency", "COP")
                .remove("hoursPerMonth");
        ((ObjectNode) data.at("/cash/0"))
                .put("contributor", "Gobernación del Sur")
                .put("purpose", "Sueldos")
                .put("amount", 100_000_000)
                .put("status", "RECEIVED");
        String id = bringIn(data);
        String path = playUntil(id, step);
        JsonNode form = client.get("director", path + "/form").must(200).body();
        assertThat(form.path("data").path(list).findValuesAsString(purposeKey)).containsExactly(purposes.split(" "));

        ObjectNode answers = answers(id, form);
        ObjectNode without = answers.deepCopy();
        ((ObjectNode) without.path(list).get(0)).put(purposeKey, "Otra cosa").put("amount", 5);
        assertThat(client.post("director", path + "/complete", Map.of("data", without))
                        .must(409)
                        .body()
                        .findValuesAsString("code"))
                .contains("IMPORTED_PLEDGE_REMOVED");
        client.post("director", path + "/complete", Map.of("data", answers)).must(200);

        assertThat(client.get("director", "/api/initiatives/" + id + "/funding")
                        .must(200)
                        .body()
                        .path("contributions"))
                .extracting(it -> it.path("purpose").asString() + " "
                        + it.path("received").asLong())
                .contains("Sueldos 100000000", "Arranque 0");
    }

    @Test
    void aLowerAmountInTheStepLeavesTheImportedPledgeInEarlierStatements() {
        String yesterday = calendar.today().minusDays(1).toString();
        ObjectNode data = filled("STRUCTURING");
        ((ObjectNode) data.at("/cash/0"))
                .put("contributor", "Fundación del Norte")
                .put("purpose", "Sede")
                .put("amount", 13_000_000)
                .put("status", "SIGNED")
                .put("from", yesterday);
        String id = bringIn(data);
        String path = playUntil(id, "secure-resources");
        ObjectNode answers =
                answers(id, client.get("director", path + "/form").must(200).body());
        ((ObjectNode) answers.at("/cash/0")).put("amount", 12_000_000);

        client.post("director", path + "/complete", Map.of("data", answers)).must(200);

        String statement = jdbc.sql(
                        "SELECT '/api/actors/' || id || '/statement' FROM organisation WHERE name = 'Fundación del Norte'")
                .query(String.class)
                .single();
        assertThat(client.get("auditor", statement + "?to=" + yesterday)
                        .must(200)
                        .body()
                        .findValuesAsString("pledged"))
                .containsOnly("13000000");
        assertThat(client.get("auditor", statement).must(200).body().findValuesAsString("pledged"))
                .containsOnly("12000000");
    }

    private String bringIn(ObjectNode data) {
        return client.post("director", "/api/initiatives/brought-in", Map.of("data", data))
                .must(201)
                .body()
                .path("id")
                .asString();
    }

    /** Returns the API path of the step's task. */
    private String playUntil(String id, String step) {
        Supplier<Optional<JsonNode>> task = () -> player.tasks("director", id).stream()
                .filter(it -> it.path("definition").asString().equals(step))
                .findFirst();
        play(id, () -> task.get().isPresent());
        return "/api/tasks/" + task.get().orElseThrow().path("id").asString();
    }

    private ObjectNode answers(String id, JsonNode form) {
        String file = client.upload("director", id, "soporte.pdf", ApiClient.PDF)
                .must(201)
                .body()
                .path("id")
                .asString();
        ObjectNode answers = new SchemaFiller(() -> file, Map.of()).fill(form);
        if (answers.at("/cash/1") instanceof ObjectNode carried) {
            carried.put("status", "SIGNED");
        }
        return answers;
    }

    @Test
    void councilCanRejectTheImportAndBeAskedAgain() {
        String id = bringIn("STRATEGY").path("id").asString();

        correct(id, "2024-04-03", 200);
        assertThat(confirmation(id)).isEqualTo("ASKED");
        assertThat(client.get("council1", "/api/rounds?initiative=" + id)
                        .must(200)
                        .body()
                        .path("items")
                        .valueStream()
                        .filter(it -> it.path("status").asString().equals("OPEN")))
                .singleElement()
                .satisfies(it -> assertThat(it.at("/item/supersedes/corrected").asBoolean())
                        .isTrue());
        vote(id, "RETURN");
        assertThat(confirmation(id)).isEqualTo("REFUSED");
        theDecisionLeadsToTheQuestionBefore(id);
        correct(id, "2024-05-06", 200);
        assertThat(initiative(id).at("/milestones/0/decided").asString()).startsWith("2024-05-06");
        client.post("director", "/api/initiatives/" + id + "/arrival/ask", Map.of())
                .must(200);
        client.post("director", "/api/initiatives/" + id + "/arrival/ask", Map.of())
                .must(409);
        vote(id, "APPROVE");

        assertThat(confirmation(id)).isEqualTo("CONFIRMED");
        assertThat(initiative(id).path("phase").asString()).isEqualTo("STRATEGY");
        correct(id, "2024-05-07", 409);
    }

    @Test
    void councilCreatedAfterTheImportIsAskedOnceItsSeatsStopChanging() {
        String id = bringIn("STRATEGY").path("id").asString();
        jdbc.sql("UPDATE creation_arrival SET confirmation = 'OPEN', item = NULL WHERE initiative = ?::uuid")
                .param(id)
                .update();

        importConfirmationJob.ask();
        assertThat(confirmation(id)).isEqualTo("OPEN");
        importConfirmationJob.ask();
        assertThat(confirmation(id)).isEqualTo("ASKED");
    }

    @Test
    void wrongPhaseIsCorrectedAndTheLifecycleContinuesFromThere() {
        String id = bringIn("OPERATING").path("id").asString();

        stood(
                id,
                data("STRATEGY")
                        .put("decidedM1", "2024-05-06")
                        .put("decidedByM1", "Junta del Sur")
                        .put("plannedM2", "2027-03-30")
                        .put("plannedM3", "2027-06-30")
                        .put("plannedM4", "2027-09-30"));

        JsonNode initiative = initiative(id);
        assertThat(initiative.path("status").asString()).isEqualTo("IN_CREATION");
        assertThat(initiative.path("phase").asString()).isEqualTo("STRATEGY");
        assertThat(initiative
                        .path("milestones")
                        .valueStream()
                        .map(it -> it.path("status").asString()))
                .containsExactly("APPROVED", "PENDING", "PENDING", "PENDING");
        assertThat(initiative.at("/milestones/1/planned").asString()).isEqualTo("2027-03-30");
        assertThat(years(id))
                .isNotEmpty()
                .noneMatch(it -> it.path("status").asString().equals("PLANNING"));
        assertThat(confirmation(id)).isEqualTo("ASKED");

        stood(
                id,
                data("OPERATING")
                        .put("decidedM1", "2024-05-06")
                        .put("decidedByM1", "Junta del Sur")
                        .put("decidedM2", "2024-06-06")
                        .put("decidedByM2", "Junta del Sur")
                        .put("decidedM3", "2024-07-06")
                        .put("decidedByM3", "Junta del Sur")
                        .put("launchedOn", "2024-08-06")
                        .put("decidedM4", "2024-09-06")
                        .put("decidedByM4", "Junta del Sur"));

        assertThat(initiative(id).path("status").asString()).isEqualTo("OPERATING");
        assertThat(years(id))
                .singleElement()
                .satisfies(it -> assertThat(it.path("status").asString()).isEqualTo("PLANNING"));
        vote(id, "APPROVE");
        assertThat(confirmation(id)).isEqualTo("CONFIRMED");
        play(id, () -> years(id).get(0).path("status").asString().equals("APPROVED"));
    }

    @Test
    void theVoteOnAReturnedYearlyPlanShowsTheRemarksAndTheChanges() {
        String id = bringIn("OPERATING").path("id").asString();
        vote(id, "APPROVE");
        BooleanSupplier submitted = () -> !player.tasks("council1", id).isEmpty();
        play(id, submitted);
        vote(id, "RETURN");
        player.complete(
                "director",
                id,
                player.tasks("director", id).stream()
                        .filter(it -> it.path("definition").asString().equals("plan-year"))
                        .findFirst()
                        .orElseThrow(),
                Map.of("goal", JsonNodeFactory.instance.stringNode("Exportar a tres países nuevos")));
        play(id, submitted);

        assertThat(Answer.of(mvc, 200, get("/rounds/" + player.newestRound(id)).with(as.visitor("chair"))))
                .containsSubsequence(
                        "Cambios desde la presentación anterior",
                        "Exportar a tres países nuevos",
                        "Observaciones de la decisión anterior");
    }

    @Test
    void phaseCannotBeCorrectedAfterAMilestoneWasSubmitted() {
        String id = bringIn("MOBILISATION").path("id").asString();
        vote(id, "RETURN");

        play(id, () -> !status(id, 0).equals("PENDING"));

        client.post(
                        "director",
                        "/api/initiatives/" + id + "/arrival/correction",
                        Map.of(
                                "data",
                                data("STRATEGY").put("decidedM1", "2024-05-06").put("decidedByM1", "Junta del Sur")))
                .must(409);
    }

    @Test
    void aCorrectionThatOpensTheVoteAgainIsNotOfferedOnHold() {
        String id = bringIn("STRATEGY").path("id").asString();
        var arrival = get("/initiatives/" + id + "/arrival").with(as.visitor("director"));
        assertThat(Answer.of(mvc, 200, arrival)).contains("/arrival/correction");

        client.post("director", "/api/initiatives/" + id + "/hold", Map.of("grounds", "Cambio de gobierno"))
                .must(200);

        assertThat(Answer.of(mvc, 200, arrival)).doesNotContain("/arrival/correction");
        correct(id, "2024-05-06", 409);
    }

    @Test
    void importKeepsOnlyThePlannedDatesThatWereGiven() {
        ObjectNode data = filled("STRATEGY");
        data.put("plannedM2", "2025-09-30").put("plannedM3", "2026-02-27");
        String id = client.post("director", "/api/initiatives/brought-in", Map.of("data", data))
                .must(201)
                .body()
                .path("id")
                .asString();

        assertThat(initiative(id).at("/milestones/1/planned").asString()).isEqualTo("2025-09-30");
        JsonNode registered = client.get("director", "/api/initiatives/" + id + "/dossier?phase=MOBILISATION")
                .must(200)
                .body();
        assertThat(registered.toString()).contains("plannedM2").doesNotContain("plannedM1");
        assertThat(client.get("director", "/api/initiatives/" + id + "/history?limit=200")
                        .must(200)
                        .body()
                        .path("items")
                        .valueStream()
                        .filter(it -> it.path("event").asString().equals("initiative.brought-in"))
                        .map(it -> it.path("summary").asString()))
                .singleElement()
                .asString()
                .contains("Desarrollo")
                .doesNotContain("STRATEGY");
    }

    @Test
    void firmsImportedAsConstitutedAreNotReportedAsUnconstituted() {
        ObjectNode data = filled("STRATEGY");
        data.path("actors").forEach(it -> ((ObjectNode) it).put("constituted", true));
        String id = client.post("director", "/api/initiatives/brought-in", Map.of("data", data))
                .must(201)
                .body()
                .path("id")
                .asString();

        assertThat(client.get("director", "/api/initiatives/" + id + "/actors")
                        .must(200)
                        .body()
                        .path("items"))
                .isNotEmpty()
                .noneMatch(it -> it.path("reasons").toString().contains("NOT_CONSTITUTED"));
    }

    @Test
    void milestoneDatesOutOfOrderAreRejected() {
        ObjectNode data = filled("STRUCTURING").put("decidedM1", "2025-03-11").put("decidedM2", "2024-06-02");

        JsonNode problem = client.post("director", "/api/initiatives/brought-in", Map.of("data", data))
                .must(422)
                .body();

        assertThat(problem.path("errors")
                        .valueStream()
                        .map(it -> it.path("field").asString()))
                .containsExactly("decidedM2");
        client.post("council1", "/api/initiatives/brought-in", Map.of("data", data))
                .must(403);
    }

    @Test
    void templateExampleImportsWithoutErrors() throws Exception {
        byte[] template = client.bytes("director", "/api/initiatives/brought-in/template.xlsx");

        JsonNode read = client.uploadFile("director", "/api/workbook-imports", "nuestra.xlsx", template)
                .must(201)
                .body();

        assertThat(read.path("faults")).as(read.toString()).isEmpty();
        JsonNode initiative = client.post("director", "/api/initiatives/brought-in", Map.of("data", read.path("data")))
                .must(201)
                .body();
        assertThat(initiative.path("phase").asString()).isEqualTo("STRUCTURING");
        assertThat(client.get(
                                "director",
                                "/api/initiatives/" + initiative.path("id").asString() + "/actors")
                        .must(200)
                        .body()
                        .path("items"))
                .hasSize(2);
    }

    @Test
    void sheetErrorsNameTheSheetRowAndColumn() {
        String actors = """
                Nuestros aliados;;
                Nombre de la organización;Tipo de actor;Municipio
                Universidad del Sur;Academia;Jericó
                ;;
                Alcaldía;Ayuntamiento;Andes
                """;

        JsonNode read = client.uploadFile(
                        "director",
                        "/api/workbook-imports",
                        "aliados.csv",
                        actors.getBytes(StandardCharsets.ISO_8859_1))
                .must(201)
                .body();

        assertThat(read.path("faults").valueStream())
                .anySatisfy(it -> {
                    assertThat(it.path("sheet").asString()).isEqualTo("aliados.csv");
                    assertThat(it.path("row").asInt()).isEqualTo(5);
                    assertThat(it.path("column").asString()).isEqualTo("Tipo de actor");
                    assertThat(it.path("message").asString()).isNotBlank();
                })
                .anySatisfy(it -> assertThat(it.path("sheet").asString()).isEqualTo("Iniciativa"));
        client.uploadFile(
                        "director",
                        "/api/workbook-imports",
                        "notas.csv",
                        "Hola;mundo\n1;2\n".getBytes(StandardCharsets.UTF_8))
                .must(400);
    }

    @Test
    void optionsSheetIsNeverImportedAsData() throws Exception {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        try (Workbook workbook = new Workbook(file, "Hito", "1.0")) {
            rows(
                    workbook.newWorksheet("Iniciativa"),
                    "Nombre de la iniciativa",
                    "¿En qué punto está la iniciativa?",
                    "Cluster del Sur",
                    "");
            // two people whose names look like headings
            rows(
                    workbook.newWorksheet("Words to choose from"),
                    "Who accompanies it",
                    "Who",
                    "professional",
                    "secretary");
        }

        JsonNode read = client.uploadFile("director", "/api/workbook-imports", "nuestra.xlsx", file.toByteArray())
                .must(201)
                .body();

        assertThat(read.at("/data/name").asString()).isEqualTo("Cluster del Sur");
        assertThat(read.path("faults").valueStream().map(it -> it.path("sheet").asString()))
                .doesNotContain("Words to choose from");
        assertThat(read.path("warnings").findValuesAsString("code")).containsExactly("SHEET");
    }

    private static void rows(Worksheet sheet, String... cells) {
        for (int i = 0; i < cells.length; i++) {
            sheet.value(i / 2, i % 2, cells[i]);
        }
    }

    @Test
    void totalRowsAndLeftoverExampleRowsAreNotImported() {
        String money = """
                Quién aporta;Origen;Monto;Moneda;Estado;Disponible desde;Disponible hasta;Destino
                Universidad Ejemplo;Público regional;50000000;COP;Firmado;2026-01-15;2027-12-31;Laboratorio de catación
                Alcaldía de Jericó;Público local;20000000;pesos;Pagado;2026;2027;Estudios
                Universidad Ejemplo;Público regional;7000000;pesos;Firmado;2026-01-15;2027-12-31;Estudios
                TOTAL;;70000000;;;;;
                """;
        String initiative = "¿En qué punto está la iniciativa?;Nombre de la iniciativa\nen la luna;Cluster del Sur\n";

        JsonNode read = client.uploadFile(
                        "director", "/api/workbook-imports", "dinero.csv", money.getBytes(StandardCharsets.UTF_8))
                .must(201)
                .body();
        assertThat(read.at("/data/cash")).hasSize(2);
        assertThat(read.at("/data/cash/0/currency").asString()).isEqualTo("COP");
        assertThat(read.at("/data/cash/0/from").asString()).isEqualTo("2026-01-01");
        assertThat(read.at("/data/cash/0/until").asString()).isEqualTo("2027-12-31");
        assertThat(read.at("/data/cash/0/status").asString()).isEqualTo("RECEIVED");
        assertThat(read.path("warnings").findValuesAsString("code")).contains("EXAMPLE_ROW", "TOTAL");
        assertThat(read.path("faults")
                        .valueStream()
                        .filter(it -> it.path("sheet").asString().equals("dinero.csv")))
                .singleElement()
                .satisfies(it -> assertThat(it.path("row").asInt()).isEqualTo(4));

        JsonNode wrong = client.uploadFile(
                        "director",
                        "/api/workbook-imports",
                        "iniciativa.csv",
                        initiative.getBytes(StandardCharsets.UTF_8))
                .must(201)
                .body();
        assertThat(wrong.path("faults")
                        .valueStream()
                        .map(it -> it.path("message").asString()))
                .anyMatch(it -> it.contains("en la luna") && it.contains("Ya opera"));
        assertThat(wrong.path("faults")
                        .valueStream()
                        .map(it -> it.path("column").asString()))
                .isNotEmpty()
                .noneMatch(it -> it.startsWith("Hito"));
    }

    /** The earlier question was withdrawn, so it is not in the register of decisions. */
    private void theDecisionLeadsToTheQuestionBefore(String initiative) {
        String decision = client.get("council1", "/api/decisions?initiative=" + initiative)
                .must(200)
                .body()
                .at("/items/0/id")
                .asString();
        String page = page("/decisions/" + decision);
        Matcher link = Pattern.compile("Corrige la pregunta</dt>\\s*<dd>\\s*<a href=\"(/rounds/[0-9a-f-]{36})\"")
                .matcher(page);
        assertThat(link.find()).as(page).isTrue();
        assertThat(page(link.group(1))).contains("Confirmar la iniciativa");
        assertThat(page("/decisions?initiative=" + initiative)).contains("Corrige la pregunta", link.group(1));
    }

    private String page(String path) {
        return Answer.of(mvc, 200, get(path).with(as.visitor("council1")).locale(Locale.forLanguageTag("es")));
    }

    private void correct(String id, String day, int status) {
        client.post(
                        "director",
                        "/api/initiatives/" + id + "/arrival/correction",
                        Map.of("data", data("STRATEGY").put("decidedM1", day).put("decidedByM1", "Junta del Sur")))
                .must(status);
    }

    private static ObjectNode data(String phase) {
        return JsonNodeFactory.instance.objectNode().put("phase", phase).put("grounds", "Así dice el acta");
    }

    private void stood(String id, ObjectNode data) {
        client.post("director", "/api/initiatives/" + id + "/arrival/correction", Map.of("data", data))
                .must(200);
    }

    private ObjectNode filled(String phase) {
        JsonNode form = client.get("director", "/api/forms/bring-in-initiative")
                .must(200)
                .body();
        return new SchemaFiller(() -> "", Map.of("phase", JsonNodeFactory.instance.stringNode(phase))).fill(form);
    }

    private JsonNode bringIn(String phase) {
        return client.post("director", "/api/initiatives/brought-in", Map.of("data", filled(phase)))
                .must(201)
                .body();
    }

    private void play(String id, BooleanSupplier done) {
        List<String> way = new ArrayList<>();
        for (int step = 0; step < MOST_STEPS; step++) {
            if (done.getAsBoolean()) {
                return;
            }
            boolean worked = EVERYBODY.stream()
                    .anyMatch(person -> player.tasks(person, id).stream()
                            .findFirst()
                            .map(task -> {
                                way.add(task.path("definition").asString());
                                player.complete(person, id, task, Map.of());
                                return true;
                            })
                            .orElse(false));
            assertThat(worked).as("somebody has something to do after " + way).isTrue();
        }
        throw new AssertionError("It does not get there: " + way);
    }

    private void vote(String id, String vote) {
        Map<String, JsonNode> told = Map.of(
                "vote",
                JsonNodeFactory.instance.stringNode(vote),
                "grounds",
                JsonNodeFactory.instance.stringNode("Falta el acta"));
        COUNCIL.forEach(person -> player.tasks(person, id).stream()
                .findFirst()
                .ifPresent(task -> player.complete(person, id, task, told)));
    }

    private JsonNode initiative(String id) {
        return client.get("director", "/api/initiatives/" + id).must(200).body();
    }

    private String status(String id, int milestone) {
        return initiative(id).path("milestones").get(milestone).path("status").asString();
    }

    private String confirmation(String id) {
        return client.get("director", "/api/initiatives/" + id + "/arrival")
                .must(200)
                .body()
                .path("confirmation")
                .asString();
    }

    private List<JsonNode> years(String id) {
        return client.get("director", "/api/initiatives/" + id + "/years")
                .must(200)
                .body()
                .path("items")
                .valueStream()
                .toList();
    }
}
