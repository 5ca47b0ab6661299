package org.hito.journey;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.camunda.bpm.engine.ManagementService;
import org.camunda.bpm.engine.runtime.Job;
import org.hito.admin.JobRunner;
import org.hito.audit.AuditStream;
import org.hito.audit.Difference;
import org.hito.audit.RecordAlarm;
import org.hito.audit.RecordAlarms;
import org.hito.platform.MovableClock;
import org.hito.platform.lock.WaitLimit;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.hito.testing.OtherInstanceLock;
import org.hito.testing.Statements;
import org.hito.testing.TestClock;
import org.hito.testing.TestPostgres;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.test.web.servlet.assertj.MockMvcTester;
import org.springframework.test.web.servlet.request.MockMvcRequestBuilders;

/** People work at the same time, and one slow request stops nobody else. */
@AtDepth(Depth.CI)
class SimultaneousWorkTest extends ProjectJourney {

    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private final ExecutorService threads = Executors.newCachedThreadPool();

    @Autowired
    Environment settings;

    @Autowired
    JdbcClient jdbc;

    @AfterEach
    void stopThreads() {
        threads.shutdown();
    }

    @RepeatedTest(3)
    void racesEndAsIfOneSideHadComeFirst() {
        new KnownRaces(client, client).runAll();
    }

    @Test
    void aHeldLockStopsOnlyTheWritersOfItsInitiative() throws SQLException {
        String task = "/api/tasks/"
                + player.tasks("director", initiative).get(0).path("id").asString();
        List<CompletableFuture<Integer>> writers;
        try (var unused = OtherInstanceLock.ofInitiative(settings, initiative)) {
            writers = start(
                    30,
                    () -> client.post(
                                    "director",
                                    "/api/initiatives/" + initiative + "/hold",
                                    Map.of("grounds", "Faltan recursos"))
                            .status());

            assertOthersAreServed();
            client.get("director", "/api/initiatives/" + initiative).must(200);
            client.put("director", task + "/draft", Map.of("data", Map.of())).must(204);
            player.propose("director", player.register("Otra"), Map.of());
            assertThat(writers).hasSize(30).noneMatch(CompletableFuture::isDone);
        }
        assertThat(results(writers)).containsOnlyOnce(200).containsOnly(200, 409);
    }

    @Test
    void aPageThatGivesUpKeepsWhatWasTypedAndNeedsNoDatabaseForThat() throws Exception {
        var request = MockMvcRequestBuilders.post("/initiatives/" + initiative + "/hold")
                .with(as.visitor("director"))
                .header("Referer", "http://localhost/initiatives/" + initiative)
                .param("_author", as.view("director").id().toString())
                .param("grounds", "Faltan recursos para el estudio");
        List<MockHttpServletResponse> responses = new ArrayList<>();
        List<Statements.Statement> statements;
        try (var unused = OtherInstanceLock.ofInitiative(settings, initiative)) {
            statements = Statements.of(() -> WaitLimit.during(
                    Duration.ZERO,
                    () -> responses.add(
                            MockMvcTester.create(pages).perform(request).getResponse())));
        }

        MockHttpServletResponse response = responses.get(0);
        assertThat(response.getStatus()).isEqualTo(503);
        assertThat(response.getHeader("Retry-After")).isEqualTo("30");
        assertThat(response.getContentAsString())
                .contains("No se guardó nada", "Faltan recursos para el estudio", "Enviar de nuevo");
        assertThat(statements.stream()
                        .map(Statements.Statement::sql)
                        .filter(it -> !it.toLowerCase(Locale.ROOT).contains("spring_session")))
                .last()
                .asString()
                .contains("pg_try_advisory_xact_lock");
    }

    @Test
    void fiftyReadersOfThePastLeaveConnectionsForOthers() {
        LocalDate day = TestClock.today().minusDays(40);
        String operating = jdbc.sql("SELECT id FROM initiative WHERE status = 'OPERATING' LIMIT 1")
                .query(String.class)
                .single();
        List<CompletableFuture<Integer>> readers = new ArrayList<>(start(
                42,
                () -> client.get("auditor", "/api/initiatives/" + operating + "?at=" + day)
                        .status()));
        readers.addAll(start(
                8,
                () -> client.get(
                                "auditor", "/api/portfolio/report?format=xlsx&from=" + day.minusDays(60) + "&to=" + day)
                        .status()));

        assertOthersAreServed();

        assertThat(results(readers)).hasSize(50).containsOnly(200);
    }

    @Test
    void aJobOfAnInitiativeInUseIsPostponedAndLosesNoRetry(
            @Autowired JobRunner runner, @Autowired ManagementService engine, @Autowired MovableClock clock)
            throws SQLException {
        String project = propose(Map.of());
        next(project, "decide-gate", Map.of("decision", of("HOLD")));
        Job timer = engine.createJobQuery()
                .jobId(jdbc.sql("""
                        SELECT j.id_ FROM act_ru_job j JOIN act_ru_execution e ON e.id_ = j.process_instance_id_
                        WHERE e.business_key_ = ?
                        """).param(project).query(String.class).single())
                .singleResult();
        clock.moveTo(timer.getDuedate().toInstant().plusSeconds(60));

        try (var unused = OtherInstanceLock.ofInitiative(settings, initiative)) {
            assertThat(runner.run(timer.getId())).isTrue();
        }

        Job postponed = engine.createJobQuery().jobId(timer.getId()).singleResult();
        assertThat(postponed.getRetries()).isEqualTo(timer.getRetries());
        assertThat(postponed.getDuedate()).isAfter(clock.instant());
        clock.advance(Duration.ofMinutes(1));
        assertThat(runner.run(timer.getId())).isTrue();
        assertThat(engine.createJobQuery().jobId(timer.getId()).count()).isZero();
    }

    @Test
    void theTamperCheckTakesOrderFromTheAuditLogAndNotFromClocks(
            @Autowired MovableClock clock, @Autowired RecordAlarms alarms) throws SQLException {
        String project = propose(MACRO);
        next(project, "decide-gate");
        next(project, "screen-project");
        next(project, "decide-gate");
        submitToCouncil(project);
        clock.advance(Duration.ofMinutes(-5));
        vote(project, "RETURN");
        submitToCouncil(project);
        AuditStream stream = AuditStream.initiative(UUID.fromString(initiative));
        Difference falseAlarm = new Difference(
                "gate", Map.of("project", project), "number", null, "3", stream.name(), 1, "/projects/" + project);
        alarms.compareAll(null, () -> List.of(falseAlarm));

        assertThat(recordCheck.compare()).isEmpty();
        assertThat(alarms.all()).isNotEmpty().noneMatch(RecordAlarm::isOpen);

        swapFirstAndThird(project);
        assertThat(recordCheck.in(Set.of(stream), Set.of("gate", "assessment", "dossier")))
                .filteredOn(it -> it.field().equals("number"))
                .extracting(Difference::kind)
                .contains("gate", "assessment", "dossier");
        swapFirstAndThird(project);
    }

    private void submitToCouncil(String project) {
        next(project, "formulate-project");
        IntStream.rangeClosed(1, 9)
                .mapToObj(it -> "advisor" + it)
                .forEach(adviser ->
                        tasks(adviser, project).forEach(task -> player.complete(adviser, initiative, task, Map.of())));
    }

    /** Forges the order of the project's decisions, assessments and sheets. */
    private void swapFirstAndThird(String project) throws SQLException {
        try (Connection forger = TestPostgres.asSuperuser(settings.getRequiredProperty("spring.datasource.url"));
                Statement statement = forger.createStatement()) {
            statement.execute("SET session_replication_role = replica");
            for (String table : List.of("project_decision", "project_assessment", "project_sheet")) {
                String update =
                        "UPDATE %s SET number = %%d WHERE number = %%d AND project = '%s'".formatted(table, project);
                for (String sql : List.of(update.formatted(99, 1), update.formatted(1, 3), update.formatted(3, 99))) {
                    statement.execute(sql);
                }
            }
        }
    }

    private void assertOthersAreServed() {
        assertThat(page("director", "/")).contains("href=\"/inbox\"");
        client.anonymous("GET", "/actuator/health").must(200);
    }

    private List<CompletableFuture<Integer>> start(int count, Supplier<Integer> request) {
        return Stream.generate(() -> CompletableFuture.supplyAsync(request, threads))
                .limit(count)
                .toList();
    }

    private static List<Integer> results(List<CompletableFuture<Integer>> requests) {
        return requests.stream()
                .map(it -> it.orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS).join())
                .toList();
    }
}
