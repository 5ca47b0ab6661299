package org.hito.journey;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayDeque;
import java.util.Base64;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.hito.assurance.proof.UnpackedProof;
import org.hito.platform.MovableClock;
import org.hito.platform.scheduling.UpgradeSteps;
import org.hito.testing.As;
import org.hito.testing.DemoTest;
import org.hito.testing.Depth;
import org.hito.testing.OwnContext;
import org.hito.testing.Statements;
import org.hito.testing.Upgrades;
import org.hito.testing.ValidatesResponses;
import org.hito.workflow.history.HistoryCheck;
import org.hito.workflow.history.HistoryMismatch;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.FieldSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.core.JdbcTemplate;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The base class of upgrade tests, which start on the data of an earlier Hito version. The data must be intact, and
 * work must continue on the process models, forms and timers that the version left running. Each test works on records
 * that no other test touches, unless its class declares a method order.
 */
@DemoTest
@Import(FrozenClock.class)
@TestInstance(Lifecycle.PER_CLASS)
@ValidatesResponses
@OwnContext("upgrades released data at startup")
abstract class ReleasedData {

    private static final List<String> READERS =
            Depth.of(List.of("director"), List.of("director", "council1", "auditor", "admin"));
    private static final int MOST_PAGES = Depth.of(20, Integer.MAX_VALUE);
    private static final List<String> PROJECTS = Depth.sample(
            List.of(
                    "Idea por ajustar",
                    "Revisión por hacer",
                    "Fuera del alcance",
                    "De una sola empresa",
                    "Formulación por hacer",
                    "Avance por informar",
                    "Resultados por informar",
                    "Ante el Consejo Asesor",
                    "Misión comercial conjunta"),
            3);
    private static final Pattern LINK = Pattern.compile("<a [^>]*href=\"(/[^\"#?]*)\"");
    private static final String ID = "[0-9a-f]{8}-[0-9a-f-]{27}|\\d+";

    @LocalServerPort
    int port;

    @Autowired
    As as;

    @Autowired
    MovableClock clock;

    @Autowired
    JdbcTemplate jdbc;

    @Autowired
    HistoryCheck historyCheck;

    @Autowired
    Environment environment;

    private final HttpClient browser =
            HttpClient.newBuilder().followRedirects(HttpClient.Redirect.NORMAL).build();
    ApiClient client;
    DemoUserDriver player;
    ReleasedWork people;
    private final Map<String, Integer> forms = new TreeMap<>();
    private Instant newestAuditEntry;
    private List<JsonNode> migrationChanges;
    private List<ReleasedTotals.Figure> totals;

    /** The folder of the release below {@code src/test/resources/released}. */
    abstract String commit();

    /** How many different user tasks are open after the upgrade. */
    abstract int kindsOfOpenTasks();

    /** Whether the release recorded process steps in the audit log. If not, pages say that earlier steps are unproven. */
    boolean auditedItsSteps() {
        return false;
    }

    /** Acts as the worker, if the models in the data have external tasks. */
    void completeExternalTasks() {}

    /** The steps that the active model release adds at a point that some initiatives of the data have passed. */
    Set<String> addedSteps() {
        return Set.of();
    }

    /** Runs what needs the data as the release left them. */
    @BeforeAll
    void inspectTheUntouchedData() {
        newestAuditEntry = jdbc.queryForObject("SELECT max(at) FROM audit_entry", Instant.class);
        clock.moveTo(FrozenClock.day(environment));
        client = new ApiClient(port, as);
        Clock communityClock = FrozenClock.inCommunityZone(environment);
        player = new DemoUserDriver(client, communityClock);
        people = new ReleasedWork(client, player);
        for (String person : ReleasedWork.EVERYBODY) {
            for (JsonNode task : people.tasks(person, it -> true)) {
                forms.computeIfAbsent(
                        task.path("definition").asString(),
                        it -> client.get(person, "/api/tasks/" + task.path("id").asString() + "/form")
                                .status());
            }
        }
        totals = ReleasedTotals.read(commit(), jdbc, client, LocalDate.now(communityClock));
        migrationChanges = rehearseMigrations();
    }

    private List<JsonNode> rehearseMigrations() {
        String release =
                jdbc.queryForObject("SELECT id::text FROM modelling_release WHERE status = 'ACTIVE'", String.class);
        List<String> initiatives = Depth.isThorough()
                ? jdbc.queryForList("SELECT id::text FROM initiative", String.class)
                : Stream.of("Cafés Especiales", "Energía")
                        .map(people::initiative)
                        .toList();
        return initiatives.stream()
                .map(id -> client.post(
                        "admin", "/api/initiatives/" + id + "/migration/rehearsal", Map.of("release", release)))
                .flatMap(it -> it.must(200).body().path("changes").valueStream())
                .filter(it -> !addedSteps().contains(it.path("element").asString("")))
                .toList();
    }

    @BeforeEach
    void thatDay() {
        clock.moveTo(FrozenClock.day(environment));
    }

    @Test
    void startupWorkRunsAtTheTimeOfTheData() {
        assertThat(newestAuditEntry).isBeforeOrEqualTo(FrozenClock.day(environment));
    }

    @Test
    void everyUpgradeStepIsDoneAndASecondStartRunsNone(@Autowired ApplicationContext application) throws Exception {
        Upgrades.assertAllDone(application);

        assertThat(Statements.of(application.getBean(UpgradeSteps.class)::runPending))
                .extracting(Statements.Statement::sql)
                .containsExactly("SELECT number FROM upgrade_step");
    }

    @Test
    void theMoneyTotalsAreThoseOfTheRelease() {
        assertThat(totals)
                .isNotEmpty()
                .allSatisfy(it -> assertThat(it.now()).as(it.name()).isEqualByComparingTo(it.released()));
    }

    @Test
    void everyOpenTaskStillHasItsForm() {
        assertThat(forms)
                .hasSize(kindsOfOpenTasks())
                .allSatisfy((kind, status) -> assertThat(status).as(kind).isEqualTo(200));
    }

    @Test
    void everyInitiativeCanBeMigratedToTheCurrentModels() {
        assertThat(migrationChanges)
                .as("%s", migrationChanges)
                .extracting(it -> it.path("kind").asString())
                .contains("PROCESS_MIGRATED")
                .doesNotContain("BLOCKED", "STEP_SKIPPED", "TASK_REMOVED", "TASK_ADDED", "DRAFT_CHANGED");
    }

    @Test
    void theAuditLogMatchesItsCheckpoints() {
        people.assertAuditLogIntact();
    }

    @Test
    void oldProcessStepsRaiseNoAlarmAndLaterTamperingIsDetected() {
        assertThat(historyCheck.all()).isEmpty();
        String initiative = "/initiatives/" + people.initiative("Energía");
        for (String page : List.of(initiative + "/diagram", initiative + "/history/verification", "/audit/times")) {
            HttpResponse<String> response = read(page, as.session("auditor"));
            assertThat(response.statusCode()).as(page).isEqualTo(200);
            assertThat(response.body()).as(page).doesNotContain("Paso de un proceso");
            assertThat(response.body().contains("no puede probar cómo eran antes"))
                    .as("%s says that earlier steps are unproven", page)
                    .isEqualTo(!auditedItsSteps());
        }

        String shift =
                "UPDATE act_hi_actinst SET start_time_ = start_time_ + ? * interval '1 hour' WHERE id_ = (SELECT min(id_) FROM act_hi_actinst)";
        jdbc.update(shift, -1);
        try {
            assertThat(historyCheck.all()).extracting(HistoryMismatch::field).containsExactly("started");
        } finally {
            jdbc.update(shift, 1);
        }
    }

    @AfterAll
    void workOnOldProcessesMatchesTheAuditLog() {
        assertThat(historyCheck.all()).isEmpty();
    }

    /** Data that the old audit log did not record are not reported as differences. */
    @Test
    void proofOfOldDataVerifiesOffline(@TempDir Path folder) throws Exception {
        String scope = Depth.isThorough() ? "/api/audit" : "/api/initiatives/" + people.initiative("Cafés Especiales");
        byte[] zip = client.bytes("auditor", scope + "/proof.zip");
        Path checkpoints = Path.of("src/test/resources/released", commit(), "data/checkpoints");

        UnpackedProof.Verdict verdict = UnpackedProof.of(zip, folder)
                .verify(checkpoints.toAbsolutePath().toString());

        assertThat(verdict.output()).contains("Everything matches");
        assertThat(verdict.exitCode()).as(verdict.output()).isZero();
    }

    @ParameterizedTest
    @FieldSource("READERS")
    void everyKindOfPageOpens(String person) {
        String session = as.session(person);
        Map<String, String> refused = new TreeMap<>();
        Set<String> kinds = new TreeSet<>(Set.of("/"));
        Deque<String> ahead = new ArrayDeque<>(kinds);
        for (int opened = 0; opened < MOST_PAGES && !ahead.isEmpty(); opened++) {
            // Taking from both ends lets a short crawl reach records as well as the menu.
            String path = opened % 2 == 0 ? ahead.removeFirst() : ahead.removeLast();
            HttpResponse<String> page = read(path, session);
            if (page.statusCode() != 200 || page.uri().getPath().equals("/sign-in")) {
                refused.put(path, String.valueOf(page.statusCode()));
            }
            LINK.matcher(page.body())
                    .results()
                    .map(it -> it.group(1))
                    .filter(it -> kinds.add(it.replaceAll(ID, "*")))
                    .forEach(ahead::add);
        }

        assertThat(refused).isEmpty();
        assertThat(kinds).hasSizeGreaterThan(person.equals("admin") ? 10 : 40);
    }

    /** Old audit entries do not name the id of their expense. */
    @Test
    void sampleOfOldExpensesVerifiesOffline(@TempDir Path folder) throws Exception {
        byte[] zip = client.bytes(
                "auditor", "/api/audit/sample.zip?of=expenses&seed=1&size=100&from=2000-01-01&to=2199-01-01");
        UnpackedProof proof = UnpackedProof.of(zip, folder);

        assertThat(proof.text("candidates.csv").lines()).hasSizeGreaterThan(1);
        assertThat(proof.verify().output()).contains("The sample matches");
    }

    /** Reads each list, and all details of its first element. */
    @Test
    void getEndpointsReturnNoServerErrors() {
        List<String> paths = new JsonMapper()
                .readTree(Path.of("src/docs/openapi.json")).path("paths").properties().stream()
                        .filter(it -> it.getValue().has("get"))
                        .map(Map.Entry::getKey)
                        .toList();
        Map<String, Integer> failed = new TreeMap<>();
        Set<String> told = new TreeSet<>();
        for (String person : READERS) {
            Map<String, String> first = new HashMap<>();
            for (String path : sampleWithLists(paths)) {
                String list = path.replaceFirst("/\\{.*", "");
                String filled = path.replaceFirst("\\{[^}]+}", first.getOrDefault(list, "unknown"))
                        .replaceAll("\\{[^}]+}", "1");
                ApiClient.Answer answer = client.get(person, filled);
                if (answer.status() >= 500) {
                    failed.put(person + " " + filled, answer.status());
                } else if (answer.status() == 200) {
                    told.add(path);
                    first.putIfAbsent(path, answer.body().at("/items/0/id").asString("unknown"));
                }
            }
        }

        assertThat(failed).isEmpty();
        assertThat(told).hasSizeGreaterThan(Depth.of(10, 60));
    }

    /** A sample of the paths, with the lists that supply their ids. */
    private static List<String> sampleWithLists(List<String> paths) {
        List<String> sample = Depth.sample(paths, 25);
        return paths.stream()
                .filter(path -> sample.stream().anyMatch(it -> it.equals(path) || it.startsWith(path + "/{")))
                .toList();
    }

    @Test
    void sessionFromBeforeTheUpgradeStillWorks() {
        String id = jdbc.queryForObject(
                "SELECT session_id FROM spring_session WHERE principal_name = 'director' ORDER BY creation_time LIMIT 1",
                String.class);

        HttpResponse<String> page =
                read("/me", Base64.getEncoder().encodeToString(id.getBytes(StandardCharsets.UTF_8)));

        assertThat(page.statusCode()).isEqualTo(200);
    }

    /** The default build does the next task of every phase, and finishes one phase. */
    @ParameterizedTest
    @CsvSource({
        "Agroindustria, MOBILISATION",
        "Moda Infantil, MOBILISATION",
        "Servicios de Medicina, STRUCTURING",
        "Cafés Especiales, STRATEGY",
        "Industrias Creativas, STRUCTURING",
        "Construcción, STRUCTURING",
        "Logística, IMPLEMENTATION"
    })
    void aPhaseThatHadBegunIsFinishedAndApproved(String name, String phase) {
        String id = people.initiative(name);
        assertThat(milestone(id, phase)).isNotEqualTo("APPROVED");
        boolean finish = Depth.isThorough() || name.equals("Moda Infantil");

        people.work(id, it -> !it.path("project").isObject(), () -> {
            completeExternalTasks();
            return !finish || milestone(id, phase).startsWith("APPROVED");
        });
    }

    @ParameterizedTest
    @FieldSource("PROJECTS")
    void aProjectPassesItsNextGate(String name) {
        JsonNode project = project(name);
        int decisions = decisions(project);

        people.work(
                project.path("initiative").asString(),
                it -> it.path("project").path("id").equals(project.path("id")),
                () -> decisions(project) > decisions);
    }

    private String milestone(String initiative, String phase) {
        return client.get("director", "/api/initiatives/" + initiative)
                .must(200)
                .body()
                .path("milestones")
                .valueStream()
                .filter(it -> it.path("phase").asString().equals(phase))
                .map(it -> it.path("status").asString())
                .findFirst()
                .orElseThrow();
    }

    JsonNode project(String name) {
        return client.get("auditor", "/api/projects?limit=100")
                .must(200)
                .body()
                .path("items")
                .valueStream()
                .filter(it -> it.path("name").asString().startsWith(name))
                .findFirst()
                .orElseThrow();
    }

    int decisions(JsonNode project) {
        return client.get("director", "/api/projects/" + project.path("id").asString())
                .must(200)
                .body()
                .path("decisions")
                .size();
    }

    HttpResponse<String> read(String path, String session) {
        try {
            return browser.send(
                    HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                            .header("Accept", "text/html, */*")
                            .header("Cookie", "SESSION=" + session)
                            .build(),
                    BodyHandlers.ofString());
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }
}
