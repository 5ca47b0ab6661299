package org.hito.journey;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.commons.codec.digest.DigestUtils;
import org.hito.audit.AuditStream;
import org.hito.project.gate.ReassignGates;
import org.hito.testing.Answer;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.hito.testing.TestPostgres;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.test.web.servlet.request.MockMvcRequestBuilders;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** A gate shows and stores the facts from the records, and its decision is listed for those who read the project's work. */
@AtDepth(Depth.CI)
class GateFactsTest extends ProjectJourney {

    private static final Map<String, JsonNode> RATED_HIGH = Stream.of(
                    "fundingSecured", "schedule", "quality", "budgetControl", "resultsReached")
            .collect(Collectors.toMap(it -> it, it -> of("HIGH")));

    @Autowired
    JdbcTemplate jdbc;

    @Value("${spring.datasource.url}")
    String url;

    @Test
    void aProjectWithPerfectRatingsAndPoorRecordsPassesWithWarnings() {
        String id = propose(Map.of("executionEstimate", of(60_000_000), "baseline", of(0), "target", of(10)));
        formulate(id);

        String task = tasks("director", id).get(0).path("id").asString();
        assertThat(page("director", "/tasks/" + task))
                .contains(
                        project(id).path("summary").asString(),
                        "¿Se financia la ejecución del proyecto?",
                        "autoriza 60.000.000 pesos")
                .containsSubsequence(
                        "Aportes comprometidos",
                        "1 COP",
                        "Financiación asegurada",
                        "no llegan a la mitad del presupuesto")
                .containsOnlyOnce("Lo que dicen los registros");
        assertThat(client.get("director", "/api/tasks/" + task + "/form")
                        .must(200)
                        .body()
                        .at("/data/findings")
                        .asString())
                .contains("Aportes comprometidos: 1 COP", "Advertencia: La financiación");
        next(id, "decide-gate");
        spendOfProject(id, 500, "Laboratorio").must(201);
        next(id, "report-progress", with(Map.of("status", of("DROPPED"), "deviation", of("No se hizo"))));
        next(id, "decide-gate");
        next(id, "report-results", with(Map.of("measured", of(0))));
        next(id, "decide-gate");

        List<JsonNode> decided = decisions("auditor", id);
        assertThat(decided).extracting(it -> it.path("gate").asString()).containsExactly("G4", "G3", "G2", "G1", "G0");
        assertThat(decided)
                .extracting(it -> String.join(" ", it.path("warnings").findValuesAsString("code")))
                .containsExactly("RESULTS_REACHED", "SCHEDULE QUALITY BUDGET_CONTROL", "FUNDING_SECURED", "", "");
        assertThat(decided.get(1).path("score").asInt()).isEqualTo(100);
        assertThat(decided.get(1).at("/facts/unfunded").asInt()).isEqualTo(500);
        assertThat(decided.get(2).path("released").asInt()).isEqualTo(60_000_000);
        assertThat(decided.get(2).at("/facts/spent").asInt())
                .as("as it was at G2")
                .isZero();
        assertThat(decided.get(0).at("/facts/pledged").asInt())
                .as("before the project's end released it")
                .isOne();
        assertThat(page("auditor", "/projects/" + id))
                .contains("hay gastos que ningún ingreso cubre", "/projects/" + id + "/gates/3");
        assertThat(page("auditor", "/projects/" + id + "/gates/4"))
                .contains("0 de 1 entregado, 1 descartado", "100 de 100");
        assertThat(flaggedGates(id)).containsExactlyInAnyOrder("G2", "G3", "G4");
        assertRecordsMatchAuditLog();
    }

    @Test
    void aCouncilReadsTheWarningsButNotTheRecordsOfAProjectThatItFunds() {
        String id = propose(MACRO);
        formulate(id);
        assertThat(page("council1", "/rounds/" + player.newestRound(initiative)))
                .contains("no llegan a la mitad del presupuesto");
        vote(id, "APPROVE");
        assertThat(flaggedGates(id)).containsExactly("G2");

        JsonNode funded = decisions("director", id).get(0);
        assertThat(funded.path("warnings")).hasSize(1);
        assertThat(funded.path("round").asString()).isEqualTo(player.newestRound(initiative));
        assertThat(decisions("council1", id)).isEmpty();
        assertThat(decisions("admin", id)).isEmpty();
        assertThat(page("council1", "/projects/" + id + "/sheets/1")).contains("1 COP comprometidos y 0 COP recibidos");
        assertThat(List.of(
                        "/projects/" + id,
                        "/projects/" + id + "/diagram",
                        "/initiatives/" + initiative + "/history",
                        "/initiatives/" + initiative + "/story",
                        "/rounds/" + funded.path("round").asString()))
                .allSatisfy(path ->
                        assertThat(page("council1", path)).doesNotContain("dicen los registros", id + "/gates/"));
        open(403, "council1", "/projects/" + id + "/gates/3");
        open(404, "admin", "/projects/" + id + "/gates/3");
        open(404, "director", "/projects/" + id + "/gates/9");
    }

    @Test
    void aCouncilReadsAnApplicationAsOneAndNotAsFunding() {
        String id = propose(MACRO);
        next(id, "decide-gate");
        next(id, "screen-project");
        next(id, "decide-gate");
        Map<String, Object> firm = Map.of(
                "contributor",
                "Telares del Sur",
                "kind",
                "FIRM",
                "form",
                "CASH",
                "amount",
                5,
                "description",
                "Contrapartida");
        Map<String, Object> royalties =
                new HashMap<>(Map.of("contributor", "Gobernación", "kind", "PUBLIC_REGIONAL", "form", "CASH"));
        royalties.putAll(Map.of(
                "amount", 1_200_000_000, "description", "Regalías", "status", "APPLIED", "decisionDue", today()));
        String task = "/api/tasks/" + tasks("director", id).get(0).path("id").asString();
        ObjectNode answers = new SchemaFiller(
                        () -> client.upload("director", initiative, "plan.pdf", ApiClient.PDF)
                                .must(201)
                                .body()
                                .path("id")
                                .asString(),
                        RATED_HIGH)
                .fill(client.get("director", task + "/form").must(200).body());
        answers.set("contributions", of(List.of(firm, royalties)));
        client.post("director", task + "/complete", Map.of("data", answers)).must(200);

        assertThat(page("council1", "/rounds/" + player.newestRound(initiative)))
                .contains(
                        "Solo solicitado a Gobernación: 1.200.000.000 COP",
                        "No cuenta como comprometido",
                        "no llegan a la mitad del presupuesto")
                .doesNotContain("Gobernación aporta");
        assertThat(page("council1", "/projects/" + id + "/sheets/1"))
                .containsSubsequence("5 COP comprometidos", "Solicitado, sin adjudicar", "1.200.000.000");
        assertThat(page("director", "/projects/" + id))
                .containsSubsequence("Solicitado, sin adjudicar", "1.200.000.000");
        assertThat(page("council1", "/projects/" + id)).doesNotContain("Gobernación");
        vote(id, "APPROVE");
        assertThat(decisions("director", id).get(0).at("/facts/pledged").asInt())
                .isEqualTo(5);
        assertRecordsMatchAuditLog();
    }

    @Test
    void aProjectThatTheCouncilReturnedGoesBackToItWhateverItsNewAmount() {
        String id = propose(Map.of("executionEstimate", of(3_410_000_000L)));
        formulate(id);
        vote(id, "RETURN");
        next(id, "formulate-project", Map.of("amount", of(999_000_000)));

        assertThat(project(id).path("macro").asBoolean(true)).isFalse();
        assertThat(tasks("director", id)).isEmpty();
        vote(id, "APPROVE");
        JsonNode funded = decisions("director", id).get(0);
        assertThat(funded.path("released").asInt()).isEqualTo(999_000_000);
        assertThat(funded.path("round").asString()).isEqualTo(player.newestRound(initiative));
    }

    @Test
    void aReturnedProjectThatAnEarlierReleaseGaveToTheDirectorGoesBackToTheCouncil(@Autowired ReassignGates job)
            throws SQLException {
        String id = propose(MACRO);
        formulate(id);
        vote(id, "RETURN");
        // Hides the return while the gate is routed, because Hito 0.6.0 ignored it.
        storeCouncilOutcome(id, "GO");
        next(id, "formulate-project", Map.of("amount", of(999_000_000)));
        advise(id);
        storeCouncilOutcome(id, "RECYCLE");

        JsonNode task = tasks("director", id).getFirst();
        assertThat(page("director", "/tasks/" + task.path("id").asString())).contains("solo el consejo puede aprobar");
        assertThat(player.tryToComplete("director", initiative, task, Map.of("decision", of("GO")))
                        .must(422)
                        .body()
                        .toString())
                .contains("Hito se lo enviará");

        job.execute();

        assertThat(tasks("director", id)).isEmpty();
        vote(id, "APPROVE");
        JsonNode funded = decisions("director", id).getFirst();
        assertThat(funded.path("released").asInt()).isEqualTo(999_000_000);
        assertThat(funded.path("round").asString()).isEqualTo(player.newestRound(initiative));
        assertThat(tasks("director", id))
                .extracting(it -> it.path("definition").asString())
                .containsExactly("report-progress");
        assertRecordsMatchAuditLog();
    }

    @Test
    void aProjectThatSpentNothingAndFellBelowItsBaselineIsWarnedOfAndKeepsItsProgressWhenReturned() {
        String id = propose(Map.of("executionEstimate", of(90_000_000), "baseline", of(80), "target", of(90)));
        formulate(id);
        next(id, "decide-gate");
        next(id, "report-progress", Map.of("status", of("DONE"), "schedule", of("LOW"), "budgetControl", of("LOW")));
        next(id, "decide-gate", Map.of("decision", of("RECYCLE")));
        next(id, "formulate-project");
        assertThat(jdbc.queryForList(
                        "SELECT status || progress FROM project_deliverable WHERE project = ?::uuid", String.class, id))
                .containsExactly("DONE100");
        advise(id);
        next(id, "decide-gate");
        next(id, "report-progress", Map.of("status", of("DONE"), "schedule", of("LOW"), "budgetControl", of("LOW")));
        assertThat(page(
                        "director",
                        "/tasks/" + tasks("director", id).get(0).path("id").asString()))
                .contains("Hay una advertencia", "no tiene ningún gasto registrado");
        next(id, "decide-gate");
        next(id, "report-results", with(Map.of("measured", of(60))));
        next(id, "decide-gate");

        assertThat(decisions("auditor", id).subList(0, 2))
                .extracting(it -> String.join(" ", it.path("warnings").findValuesAsString("code")))
                .containsExactly("RESULTS_REACHED NOTHING_SPENT", "NOTHING_SPENT");
        assertThat(page("auditor", "/projects/" + id + "/gates/7")).contains("no tiene ningún gasto registrado");
        assertRecordsMatchAuditLog();
    }

    @Test
    void aDeliverableKeepsItsProgressWhenItsRowGetsAnotherNameOwnerAndPlace() {
        String id = propose(Map.of());
        formulate(id);
        next(id, "decide-gate");
        next(id, "report-progress", Map.of("status", of("DONE")));
        next(id, "decide-gate", Map.of("decision", of("RECYCLE")));
        String task =
                "/api/tasks/" + tasks("director", id).getFirst().path("id").asString();
        JsonNode form = client.get("director", task + "/form").must(200).body();
        ObjectNode data = new SchemaFiller(() -> "", Map.of()).fill(form);
        ObjectNode row = (ObjectNode) data.at("/deliverables/0");
        data.withArray("deliverables").insert(0, row.deepCopy().put("deliverable", "Nuevo"));
        String renamed = row.path("deliverable").asString() + " final";
        row.put("deliverable", renamed).put("owner", "Otra persona");
        row.set("_id", form.at("/rowIds/deliverables/0"));

        client.post("director", task + "/complete", Map.of("data", data)).must(200);

        assertThat(jdbc.queryForList(
                        "SELECT deliverable || ' ' || progress FROM project_deliverable WHERE project = ?::uuid",
                        String.class,
                        id))
                .containsExactlyInAnyOrder("Nuevo 0", renamed + " 100");
        assertRecordsMatchAuditLog();
    }

    @Test
    void withAForeignPledgeAGateSaysWhatThePesosAloneCover() {
        String id = propose(Map.of("executionEstimate", of(60_000_000)));
        formulate(id);
        String task = "/tasks/" + tasks("director", id).getFirst().path("id").asString();
        Map<String, Object> data = new HashMap<>(Map.of("initiative", initiative, "project", id, "due", today()));
        data.putAll(
                Map.of("contributor", "Fundación Semilla", "source", "PRIVATE", "form", "CASH", "purpose", "Ensayos"));
        data.putAll(Map.of("amount", 15_500_000, "currency", "COP"));
        post("/api/contributions", data).must(201);
        assertThat(page("director", task)).contains("no llegan a la mitad").doesNotContain("solo con los pesos");

        data.putAll(Map.of("contributor", "Fondo Andino", "amount", 20_000, "currency", "USD"));
        post("/api/contributions", data).must(201);

        assertThat(page("director", task))
                .containsSubsequence("Cubierto solo con los pesos", "25 % del presupuesto")
                .doesNotContain("no llegan a la mitad");
    }

    @Test
    void aCouncilIsNotFlaggedForAWarningThatAroseDuringItsVote() {
        String id = propose(MACRO);
        next(id, "decide-gate");
        next(id, "screen-project");
        next(id, "decide-gate");
        Map<String, Object> data = new HashMap<>(Map.of("initiative", initiative, "project", id, "due", today()));
        data.putAll(Map.of("contributor", "Fundación Semilla", "source", "PRIVATE", "form", "CASH"));
        data.putAll(Map.of("amount", 2_000_000_000L, "currency", "COP", "purpose", "Ensayos"));
        String pledge =
                post("/api/contributions", data).must(201).body().path("id").asString();
        next(id, "formulate-project", RATED_HIGH);
        assertThat(page("council1", "/rounds/" + player.newestRound(initiative)))
                .doesNotContain("se calificó");
        client.post(
                        "director",
                        "/api/contributions/" + pledge + "/withdraw",
                        Map.of("grounds", "La fundación se retiró"))
                .must(200);
        vote(id, "APPROVE");

        JsonNode funded = decisions("director", id).get(0);
        assertThat(funded.at("/facts/pledged").asLong()).isOne();
        assertThat(funded.path("warnings")).isEmpty();
        assertThat(flaggedGates(id)).isEmpty();
    }

    @Test
    void aGateIsNotPassedOnFiguresThatChangedAfterItsPageWasOpened() {
        String id = propose(Map.of("screeningCost", of(1_000)));
        next(id, "decide-gate");
        next(id, "screen-project");
        String task = "/tasks/" + tasks("director", id).get(0).path("id").asString();
        String seen = briefingHash(page("director", task));
        Supplier<String> tag = () -> client.get("director", "/api" + task + "/form")
                .must(200)
                .raw()
                .headers()
                .firstValue("ETag")
                .orElseThrow();
        String before = tag.get();
        assertThat(tag.get()).isEqualTo(before);

        spendOfProject(id, 500, "Laboratorio").must(201);

        assertThat(tag.get()).isNotEqualTo(before);
        String refused = submitPage(
                409, task, "_briefed", seen, "decision", "GO", "grounds", "El proyecto cumple los criterios");
        assertThat(refused).contains("Los datos cambiaron", "500 COP", "El proyecto cumple los criterios");
        assertThat(decisions("director", id)).hasSize(1);
        submitPage(
                302,
                task,
                "_briefed",
                briefingHash(refused),
                "decision",
                "GO",
                "grounds",
                "El proyecto cumple los criterios");
        assertThat(decisions("director", id)).hasSize(2);
    }

    @Test
    void theDiagramTellsEachDecisionOfAProjectAlsoAfterItWasReopened() {
        String id = propose(Map.of());
        next(id, "decide-gate", Map.of("decision", of("HOLD")));
        next(id, "resume-project");
        next(id, "decide-gate");
        String diagram = "/projects/" + id + "/diagram";
        String first = client.get("director", "/api/projects/" + id + "/processes")
                .must(200)
                .body()
                .path("id")
                .asString();
        assertThat(page("director", diagram))
                .containsSubsequence("data-note=\"CallActivity_Idea\"", "Aprobado", "2 votaciones");

        client.post("director", "/api/projects/" + id + "/cancel", Map.of("grounds", "Ya no hace falta"))
                .must(200);
        assertThat(page("director", diagram)).contains("data-state=\"CANCELLED\"");
        assertThat(decisions("director", id).get(0).path("score").isNull())
                .as("a cancellation has no score")
                .isTrue();
        reopen("director", id).must(200);

        assertThat(page("director", diagram)).contains("Recorridos anteriores", diagram + "/" + first);
        assertThat(page("director", diagram + "/" + first + "/steps/CallActivity_Idea"))
                .containsSubsequence("En espera", id + "/gates/1", "Aprobado", id + "/gates/2");
    }

    @Test
    void aSampleSortsByTheHashOfSeedProjectAndNumber() {
        String id = propose(Map.of());
        next(id, "decide-gate");
        String sample = "/api/audit/sample/gates?seed=acta&from=2000-01-01&to=" + today();
        List<String> all = new ArrayList<>();
        for (String after = ""; after != null; ) {
            JsonNode page = client.get("auditor", "/api/gate-decisions?limit=200" + after)
                    .must(200)
                    .body();
            page.path("items").forEach(it -> all.add(key(it)));
            after = page.path("next").isString() ? "&after=" + page.path("next").asString() : null;
        }

        JsonNode drawn = client.get("auditor", sample + "&size=5").must(200).body();

        assertThat(drawn.path("among").asInt()).isEqualTo(all.size());
        assertThat(drawn.path("items").valueStream().map(GateFactsTest::key))
                .containsExactlyElementsOf(all.stream()
                        .sorted(Comparator.comparing(it -> DigestUtils.sha256Hex("acta:" + it)))
                        .limit(5)
                        .toList());
        client.get("director", sample).must(403);
        String byParameter = sample.replace("/gates?", "?of=gates&size=5&");
        assertThat(JsonMapper.shared()
                        .readTree(Answer.of(
                                pages,
                                200,
                                MockMvcRequestBuilders.get(byParameter).with(as.person("auditor")))))
                .isEqualTo(drawn);
        client.get("auditor", byParameter.replace("sample?", "sample.zip?")).must(400);
    }

    @Test
    void aDecisionWithoutReadableFactsSaysSoAndKeepsItsScore() throws SQLException {
        String id = propose(Map.of());
        next(id, "decide-gate");
        int score = decisions("director", id).get(0).path("score").asInt();
        Map<String, Object> stored =
                jdbc.queryForMap("SELECT facts, assessment FROM project_decision WHERE project = ?::uuid", id);
        try {
            for (String facts : Arrays.asList(null, "{")) {
                store(id, facts, null);
                JsonNode earlier = decisions("director", id).get(0);

                assertThat(earlier.path("facts").isNull()).isTrue();
                assertThat(earlier.path("score").asInt()).isPositive().isEqualTo(score);
                assertThat(page("director", "/projects/" + id + "/gates/1")).contains("no tiene datos guardados");
                assertThat(recordCheck.in(Set.of(AuditStream.initiative(UUID.fromString(initiative))), Set.of("gate")))
                        .isNotEmpty();
            }
        } finally {
            store(id, stored.get("facts"), stored.get("assessment"));
        }
        assertRecordsMatchAuditLog();
    }

    private void store(String project, Object facts, Object assessment) throws SQLException {
        overwrite(
                "UPDATE project_decision SET facts = ?, assessment = ? WHERE project = ?::uuid",
                facts,
                assessment,
                project);
    }

    private void storeCouncilOutcome(String project, String outcome) throws SQLException {
        overwrite(
                "UPDATE project_decision SET outcome = ? WHERE project = ?::uuid AND item IS NOT NULL",
                outcome,
                project);
    }

    private void overwrite(String sql, Object... values) throws SQLException {
        try (Connection connection = TestPostgres.asSuperuser(url)) {
            JdbcClient owner = JdbcClient.create(new SingleConnectionDataSource(connection, true));
            owner.sql("SET session_replication_role = replica").update();
            owner.sql(sql).params(values).update();
        }
    }

    /** Takes the project to its funding gate with the smallest pledge, one peso, and lets the advisers answer. */
    private void formulate(String id) {
        next(id, "decide-gate");
        next(id, "screen-project");
        next(id, "decide-gate");
        next(id, "formulate-project", RATED_HIGH);
        advise(id);
    }

    private List<String> flaggedGates(String id) {
        return client.get("auditor", "/api/audit/clues?clue=GATE_WARNING&limit=200")
                .must(200)
                .body()
                .path("items")
                .valueStream()
                .filter(it -> it.at("/entry/data/project").asString().equals(id))
                .map(it -> it.at("/entry/data/gate").asString())
                .toList();
    }

    private static String briefingHash(String page) {
        return Pattern.compile("name=\"_briefed\" value=\"(\\w+)")
                .matcher(page)
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
    }

    private void advise(String id) {
        IntStream.rangeClosed(1, 9)
                .mapToObj(it -> "advisor" + it)
                .forEach(adviser ->
                        tasks(adviser, id).forEach(task -> player.complete(adviser, initiative, task, Map.of())));
    }

    private static Map<String, JsonNode> with(Map<String, JsonNode> answers) {
        Map<String, JsonNode> all = new HashMap<>(RATED_HIGH);
        all.putAll(answers);
        return all;
    }

    private List<JsonNode> decisions(String person, String project) {
        return client.get(person, "/api/gate-decisions?project=" + project)
                .must(200)
                .body()
                .path("items")
                .valueStream()
                .toList();
    }

    private void open(int status, String person, String path) {
        Answer.of(
                pages,
                status,
                MockMvcRequestBuilders.get(path).accept("text/html").with(as.visitor(person)));
    }

    private static String key(JsonNode decision) {
        return decision.path("project").asString() + ":"
                + decision.path("number").asInt();
    }
}
