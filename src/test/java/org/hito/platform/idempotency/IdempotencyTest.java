package org.hito.platform.idempotency;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.multipart;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import com.jayway.jsonpath.JsonPath;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.FutureTask;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.hito.creation.phase.CreationFixture;
import org.hito.identity.TestPeople;
import org.hito.identity.erasure.DataErased;
import org.hito.platform.MovableClock;
import org.hito.testing.Answer;
import org.hito.testing.As;
import org.hito.testing.HitoTest;
import org.hito.testing.Pdfs;
import org.hito.testing.Statements;
import org.hito.workflow.task.form.HandleTask;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.core.io.ClassPathResource;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.mock.web.MockMultipartFile;
import org.springframework.test.util.ReflectionTestUtils;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.MvcResult;
import org.springframework.test.web.servlet.RequestBuilder;
import org.springframework.test.web.servlet.request.MockHttpServletRequestBuilder;
import org.springframework.test.web.servlet.request.RequestPostProcessor;

/**
 * Checks that a POST takes effect once despite retries, concurrent duplicates and double clicks. In addition,
 * {@code SendsTwice} repeats the POSTs of many other tests.
 */
@HitoTest
class IdempotencyTest {

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Autowired
    CreationFixture fixture;

    @Autowired
    JdbcClient jdbc;

    @Autowired
    DataSource dataSource;

    @Autowired
    IdempotentRequests requests;

    private final String key = UUID.randomUUID().toString();
    private CreationFixture.Stage stage;
    private RequestPostProcessor director;
    private String task;

    @BeforeEach
    void register() {
        stage = fixture.registered();
        director = as.person(stage.director());
        task = fixture.open(stage).get(0).id();
    }

    @Test
    void aRetryGetsTheFirstResponseAndAnotherRequestAConflict() {
        Answer.of(mvc, 422, comment(""));
        String first = Answer.of(mvc, 201, comment("Hola"));
        List<String> auditLog = fixture.auditEvents(stage);

        assertThat(Answer.of(mvc, 201, comment("").content("{ \"mentions\": [], \"text\": \"Hola\" }")))
                .isEqualTo(first);
        assertThat(Answer.of(mvc, 409, comment("Otro")))
                .contains("Idempotency-Key", "urn:hito:problem:idempotency-key-reused");
        Answer.of(mvc, 409, keyed("/api/tasks/" + task + "/claim").with(director));
        assertThat(fixture.auditEvents(stage)).isEqualTo(auditLog);
        assertThat(comments()).isOne();
    }

    @Test
    void keysArePerCallerLimitedAndExpire(@Autowired MovableClock clock) {
        String path = "/api/calendar/address";
        send(keyed(path).with(director));

        Answer.of(mvc, 401, keyed(path));
        assertThat(isReplay(keyed(path).with(as.person(stage.director())))).isTrue();
        assertThat(isReplay(keyed(path).with(as.person(fixture.person("other", "DIRECTOR")))))
                .isFalse();
        Answer.of(mvc, 400, post(path).with(director).header(Idempotency.HEADER, "k".repeat(201)));
        clock.advance(IdempotencyKeys.API_LIFETIME.plusSeconds(1));
        assertThat(isReplay(keyed(path).with(director))).isFalse();
        assertThat(isReplay(keyed(path).with(director))).isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void concurrentDuplicatesGetOneResponse(boolean twoInstances) throws Exception {
        FutureTask<String> first;
        FutureTask<String> second;
        try (Connection blocker = blockKeys()) {
            first = start(201, comment("Hola"));
            awaitBlocked(1);
            if (twoInstances) {
                // Instances share only the database.
                ((Map<?, ?>) ReflectionTestUtils.getField(requests, "running")).clear();
            }
            second = start(201, comment("Hola"));
            // It waits for its duplicate, or else for the lock of the initiative.
            awaitThreadIn(twoInstances ? "LockWait" : "IdempotentRequests");
            blocker.rollback();
        }

        assertThat(second.get()).isEqualTo(first.get());
        assertThat(comments()).isOne();
    }

    /** An interrupt ends the wait as the timeout of one minute does. */
    @Test
    void aDuplicateThatStopsWaitingGetsItsOwnProblemType() throws Exception {
        FutureTask<String> first;
        try (Connection blocker = blockKeys()) {
            first = start(201, comment("Hola"));
            awaitBlocked(1);
            FutureTask<String> second = new FutureTask<>(() -> Answer.of(mvc, 409, comment("Hola")));
            Thread duplicate = new Thread(second);
            duplicate.start();
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> Arrays.stream(duplicate.getStackTrace())
                            .anyMatch(it -> it.getClassName().equals(IdempotentRequests.class.getName())));
            duplicate.interrupt();
            assertThat(second.get()).contains("urn:hito:problem:request-in-progress");
            blocker.rollback();
        }

        assertThat(Answer.of(mvc, 201, comment("Hola"))).isEqualTo(first.get());
        assertThat(comments()).isOne();
    }

    @Test
    void aConnectionThatIsCutAtTheCommitLeavesNeitherEffectNorKey() throws Exception {
        try (Connection blocker = blockKeys()) {
            FutureTask<String> cut = start(503, comment("Hola"));
            awaitBlocked(1);
            cutBlockedConnection();
            cut.get();
            blocker.rollback();
        }
        assertThat(comments()).isZero();

        assertThat(isReplay(comment("Hola"))).isFalse();
        assertThat(comments()).isOne();
    }

    @Test
    void aConnectionThatIsCutAfterTheCommitLeavesTheStatusAndTheId() throws Exception {
        FutureTask<String> first;
        FutureTask<Connection> afterCommit = new FutureTask<>(this::blockKeys);
        try (Connection blocker = blockKeys()) {
            first = start(201, comment("Hola"));
            awaitBlocked(1);
            new Thread(afterCommit).start();
            awaitBlocked(2);
            blocker.rollback();
        }
        try (Connection blocker = afterCommit.get()) {
            awaitBlocked(1);
            cutBlockedConnection();
            first.get();
            blocker.rollback();
        }

        assertThat(Answer.of(mvc, 201, comment("Hola")))
                .isEqualTo("{\"id\":\"%s\"}", JsonPath.<String>read(first.get(), "$.id"));
        assertThat(comments()).isOne();
    }

    @Test
    void keysOfReleasedTaskCompletionsAreMigrated() throws Exception {
        String migration = new ClassPathResource("db/migration/V1430__platform_idempotency_keys.sql")
                .getContentAsString(StandardCharsets.UTF_8)
                // the keys expire from the time of the test, not from that of the machine
                .replace("now()", "past_change()");
        jdbc.sql("WITH inbox_completion (person, key, task) AS (VALUES (?::uuid, ?, ?)) "
                        + migration.substring(migration.indexOf("INSERT"), migration.indexOf("DROP")))
                .params(stage.director(), key, task)
                .update();

        assertThat(Answer.of(mvc, 200, keyed("/api/tasks/" + task + "/complete").with(director), "{\"data\":{}}"))
                .isEqualTo("{\"completed\":true}");
        Answer.of(mvc, 409, keyed("/api/tasks/other/complete").with(director), "{\"data\":{}}");
    }

    @Test
    void anUploadIsComparedByItsContent() {
        String first = Answer.of(mvc, 201, upload("uno"));
        List<String> auditLog = fixture.auditEvents(stage);

        assertThat(Answer.of(mvc, 201, upload("uno"))).isEqualTo(first);
        Answer.of(mvc, 409, upload("dos"));
        assertThat(fixture.auditEvents(stage)).isEqualTo(auditLog);
    }

    @Test
    void anErasureKeepsTheKeyButNoText(@Autowired ApplicationEventPublisher events) {
        String id = JsonPath.read(Answer.of(mvc, 201, comment("Llamar a Eulalia")), "$.id");
        assertThat(stored()).contains("Eulalia");

        events.publishEvent(new DataErased());

        assertThat(stored()).doesNotContain("Eulalia");
        assertThat(Answer.of(mvc, 201, comment("Llamar a Eulalia")))
                .contains(id)
                .doesNotContain("Eulalia");
        assertThat(comments()).isOne();
    }

    @Test
    void aTokenIsCreatedOnceAndItsReplayNeedsThePassword(@Autowired TestPeople people) {
        String name = people.withPassword("u" + key, "right").username();
        Function<String, RequestBuilder> create = password -> keyed("/api/tokens")
                .header("Authorization", "Basic " + HttpHeaders.encodeBasicAuth(name, password, null))
                .content("{\"scope\":\"READ\"}");
        String first = Answer.of(mvc, 201, create.apply("right"));
        String token = JsonPath.read(first, "$.token");

        assertThat(Answer.of(mvc, 201, create.apply("right")))
                .contains(JsonPath.<String>read(first, "$.id"))
                .doesNotContain("token");
        Answer.of(mvc, 401, create.apply("wrong"));
        assertThat(stored()).doesNotContain(token);

        Supplier<MockHttpServletRequestBuilder> write =
                () -> post("/api/calendar/address").header(Idempotency.HEADER, "1");
        send(write.get().with(as.person(name)));
        Answer.of(mvc, 403, write.get().header("Authorization", "Bearer " + token));
    }

    @Test
    void linksAreNotStoredAndIdentifyAnAnonymousCaller() {
        RequestPostProcessor admin = as.person(fixture.person("admin", "ADMINISTRATOR"));
        for (UUID person : List.of(stage.director(), fixture.person("other", null))) {
            var link =
                    post("/api/people/" + person + "/password-link").with(admin).header(Idempotency.HEADER, person);
            String token =
                    JsonPath.<String>read(Answer.of(mvc, 201, link), "$.path").replaceFirst(".*token=", "");
            assertThat(Answer.of(mvc, 201, link)).contains("expiresAt").doesNotContain("path");
            String body = "{\"token\":\"" + token + "\",\"password\":\"una frase bastante larga %s\"}";

            assertThat(isReplay(keyed("/api/new-password").content(body.formatted("a"))))
                    .isFalse();
            assertThat(isReplay(keyed("/api/new-password").content(body.formatted("b"))))
                    .as("the password is not in the fingerprint")
                    .isTrue();
            assertThat(stored()).doesNotContain(token);
        }
    }

    @Test
    void aTaskCompletionCostsTwoStatementsAndARequestWithoutKeyNone(@Autowired HandleTask tasks) throws Exception {
        var form = fixture.as(stage.director(), () -> tasks.form(task));
        var complete = keyed("/api/tasks/" + task + "/complete")
                .with(director)
                .content("{\"data\":" + stage.client().answer(form.schema(), form.data()) + "}");

        assertThat(keyStatements(post("/api/calendar/address").with(director))).isZero();
        assertThat(keyStatements(complete)).isEqualTo(2);
        assertThat(Answer.of(mvc, 200, complete)).isEqualTo("{\"completed\":true}");
    }

    @Test
    void aDoubleClickRecordsOnceAndOtherValuesRecordAgain() {
        RequestPostProcessor visitor = as.visitor(stage.director());
        Matcher field = Pattern.compile("name=\"_key\" value=\"([^\"]+)\"")
                .matcher(Answer.of(mvc, 200, get("/tasks/" + task).with(visitor)));
        assertThat(field.find()).isTrue();
        Function<String, RequestBuilder> form = text -> post("/comments/tasks/" + task)
                .with(visitor)
                .param(Idempotency.FIELD, field.group(1))
                .param("text", text);

        send(form.apply(""));
        MvcResult first = send(form.apply("Hola"));
        MvcResult second = send(form.apply("Hola"));

        assertThat(comments()).isOne();
        assertThat(second.getResponse().getRedirectedUrl())
                .isEqualTo(first.getResponse().getRedirectedUrl());
        assertThat(second.getFlashMap().get("notice")).isEqualTo("comment.added");
        send(form.apply("Otro"));
        send(form.apply("Hola"));
        assertThat(comments()).isEqualTo(3);
    }

    @Test
    void aPageDoesNotStoreOrRepeatASecret() {
        var form = post("/calendar/address").with(as.visitor(stage.director())).param(Idempotency.FIELD, key);
        String address = (String) send(form).getFlashMap().get("made");

        assertThat(Answer.of(mvc, 200, form)).contains("Ya quedó registrado").doesNotContain(address);
        assertThat(stored()).doesNotContain(address);
    }

    private MockHttpServletRequestBuilder keyed(String path) {
        return post(path).header(Idempotency.HEADER, key).contentType(MediaType.APPLICATION_JSON);
    }

    private MockHttpServletRequestBuilder comment(String text) {
        return keyed("/api/comments/tasks/" + task)
                .with(director)
                .content("{\"text\":\"" + text + "\",\"mentions\":[]}");
    }

    private RequestBuilder upload(String text) {
        return multipart("/api/documents")
                .file(new MockMultipartFile("file", "acta.pdf", null, Pdfs.page("", "", "(" + text + ")")))
                .param("initiative", stage.initiative().toString())
                .contentType("multipart/form-data; boundary=" + UUID.randomUUID())
                .header(Idempotency.HEADER, key)
                .with(director);
    }

    private long comments() {
        return fixture.auditEvents(stage).stream()
                .filter(it -> it.contains("comment"))
                .count();
    }

    private String stored() {
        return jdbc.sql("""
                        SELECT string_agg(concat(location, convert_from(body, 'UTF8'), convert_from(reduced_body, 'UTF8')), '')
                        FROM idempotency_key
                        """).query(String.class).single();
    }

    private long keyStatements(RequestBuilder request) throws Exception {
        return Statements.of(() -> assertThat(isReplay(request)).isFalse()).stream()
                .filter(it -> it.sql().contains("idempotency_key"))
                .count();
    }

    private boolean isReplay(RequestBuilder request) {
        MockHttpServletResponse response = send(request).getResponse();
        assertThat(response.getStatus()).isBetween(200, 204);
        return response.containsHeader(Idempotency.REPLAYED);
    }

    private MvcResult send(RequestBuilder request) {
        try {
            return mvc.perform(request).andReturn();
        } catch (Exception failure) {
            throw new IllegalStateException(failure);
        }
    }

    private FutureTask<String> start(int status, RequestBuilder request) {
        FutureTask<String> response = new FutureTask<>(() -> Answer.of(mvc, status, request));
        new Thread(response).start();
        return response;
    }

    /** Stops requests just before their commit. They can still read the keys. */
    private Connection blockKeys() throws SQLException {
        Connection connection = dataSource.getConnection();
        connection.setAutoCommit(false);
        try (var lock = connection.createStatement()) {
            lock.execute("LOCK TABLE idempotency_key IN EXCLUSIVE MODE");
        }
        return connection;
    }

    private static void awaitThreadIn(String type) {
        await().until(() -> Thread.getAllStackTraces().values().stream()
                .flatMap(Stream::of)
                .anyMatch(it -> it.getClassName().endsWith("." + type)));
    }

    private void cutBlockedConnection() {
        jdbc.sql("""
                        SELECT pg_terminate_backend(pid) FROM pg_locks JOIN pg_stat_activity USING (pid)
                        WHERE datname = current_database() AND relation = 'idempotency_key'::regclass AND NOT granted
                        """).query(Boolean.class).single();
    }

    private void awaitBlocked(int count) {
        String blocked =
                "SELECT count(*) FROM pg_stat_activity WHERE datname = current_database() AND wait_event_type = 'Lock'";
        await().atMost(Duration.ofMinutes(1))
                .until(() -> jdbc.sql(blocked).query(Integer.class).single() >= count);
    }
}
