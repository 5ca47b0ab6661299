package org.hito.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import org.hito.identity.TokenScope;
import org.hito.platform.MovableClock;
import org.hito.testing.Answer;
import org.hito.testing.As;
import org.hito.testing.AtOnce;
import org.hito.testing.Statements;
import org.hito.testing.TestClock;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationContext;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpMethod;
import org.springframework.http.MediaType;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.mock.web.MockMultipartFile;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.MvcResult;
import org.springframework.test.web.servlet.RequestBuilder;
import org.springframework.test.web.servlet.request.AbstractMockHttpServletRequestBuilder;
import org.springframework.test.web.servlet.request.MockMvcRequestBuilders;
import org.springframework.test.web.servlet.request.RequestPostProcessor;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.util.StringUtils;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Calls Hito in this process as the people of a simulated chamber, and keeps the log of their steps. It checks that no call ends in
 * a server error, and that a refused call changes nothing.
 */
final class Client {

    /** A refusal is logged, and a token remembers its last use. */
    private static final Pattern WRITTEN_ON_REFUSAL =
            Pattern.compile("(?i)(INTO|UPDATE|FROM) (audit_\\w+|access_token|sign_in_tries)\\b");

    /** Every write has its own time, so that lists have the same order in a replay. */
    private static final Duration TICK = Duration.ofSeconds(20);

    private static final JsonMapper JSON = JsonMapper.shared();
    private static final int LONGEST_LOGGED_INPUT = 600;

    private final MockMvc mvc;
    private final As as;
    private final MovableClock clock;
    private final TransactionTemplate transaction;
    private final Coverage coverage;
    private final List<String> log = new ArrayList<>();
    private final Map<String, String> tokens = new HashMap<>();
    private final Map<String, Reply> readSinceLastWrite = new HashMap<>();
    private final Map<JsonNode, List<JsonNode>> orderedSinceLastWrite = new IdentityHashMap<>();

    Client(ApplicationContext context, Coverage coverage) {
        this.mvc = context.getBean(MockMvc.class);
        this.as = context.getBean(As.class);
        this.clock = context.getBean(MovableClock.class);
        this.transaction = context.getBean(TransactionTemplate.class);
        this.coverage = coverage;
    }

    /** @param path without {@code /api} */
    Reply get(String person, String path) {
        return readSinceLastWrite.computeIfAbsent(
                person + " " + path, it -> call(person, MockMvcRequestBuilders.get("/api" + path)));
    }

    byte[] download(String person, String path) {
        return Answer.bytes(mvc, 200, MockMvcRequestBuilders.get("/api" + path).with(token(person)));
    }

    Reply page(String person, String path) {
        return reply(
                perform(person, MockMvcRequestBuilders.get(URI.create(path)).with(as.visitor(person))));
    }

    /** Submits a form of a page, and rolls its effect back. Returns Hito's reason if it refuses. */
    Optional<String> tryButton(String person, String action, Map<String, String> fields) {
        var request = MockMvcRequestBuilders.post(URI.create(action)).with(as.visitor(person));
        fields.forEach(request::param);
        MvcResult result = transaction.execute(status -> {
            status.setRollbackOnly();
            return perform(person, request);
        });
        if (List.of(403, 404, 409).contains(result.getResponse().getStatus())) {
            return Optional.of(String.valueOf(result.getResolvedException()));
        }
        return Optional.ofNullable(result.getFlashMap().get("notice"))
                .filter(it -> "bad".equals(result.getFlashMap().get("noticeTone")))
                .map(String::valueOf);
    }

    Reply write(Call call) {
        clock.advance(TICK);
        AtomicReference<Reply> response = new AtomicReference<>();
        note(describe(call));
        List<String> committed;
        try {
            committed = Statements.committedBy(() -> response.set(send(call)));
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
        Reply reply = response.get();
        log.add(log.remove(log.size() - 1) + " -> " + reply.summary());
        count(call, reply);
        if (!reply.succeeded()
                && !Chamber.text(reply.body(), "/type").endsWith("-failed")
                && !reply.replacedTheTask()) {
            // A failed step stores an incident, which the next check reports with its cause.
            assertThat(committed)
                    .as("changes by a refused call")
                    .filteredOn(WRITTEN_ON_REFUSAL.asPredicate().negate())
                    .isEmpty();
        }
        return reply;
    }

    private static String describe(Call call) {
        String sent = call.input() instanceof MockMultipartFile file
                ? file.getOriginalFilename()
                : JSON.writeValueAsString(call.input());
        return call.person() + ": " + Coverage.summary(call.route()) + " [" + call.subject() + "] "
                + StringUtils.truncate(sent, LONGEST_LOGGED_INPUT);
    }

    /** The person confirms whatever Hito asks. */
    private Reply send(Call call) {
        Reply reply = call(call.person(), request(call, call.path()));
        if (!Chamber.text(reply.body(), "/type").endsWith(":confirmation-required")) {
            return reply;
        }
        String codes = String.join(",", reply.body().path("warnings").findValuesAsString("code"));
        String path = call.path() + (call.path().contains("?") ? "&" : "?") + "confirm=" + codes;
        return call(call.person(), request(call, path));
    }

    private void count(Call call, Reply reply) {
        coverage.count(call.route(), reply);
        if (reply.succeeded() || reply.replacedTheTask()) {
            forgetReads();
            if (call.route().contains("/people/")) {
                // Closing an account or changing its password revokes its tokens.
                tokens.clear();
            }
        }
    }

    /** @param position where its audit entries stand among those of all raced calls, or 0 if it has committed none */
    record Raced(Reply reply, long position) {}

    /** Sends two calls at the same moment, or a few milliseconds apart. */
    List<Raced> race(Call first, Call second, Duration headStart) {
        clock.advance(TICK);
        List<Call> calls = List.of(first, second);
        calls.forEach(it -> token(it.person()));
        calls.forEach(it -> note("at once, " + describe(it)));
        List<Raced> raced = AtOnce.run(() -> sendRaced(first), () -> {
            LockSupport.parkNanos(headStart.toNanos());
            return sendRaced(second);
        });
        for (int i = 0; i < calls.size(); i++) {
            int line = log.size() - calls.size() + i;
            log.set(line, log.get(line) + " -> " + raced.get(i).reply().summary());
            count(calls.get(i), raced.get(i).reply());
        }
        return raced;
    }

    private Raced sendRaced(Call call) throws Exception {
        AtomicReference<Reply> response = new AtomicReference<>();
        long position = Statements.auditPositionOf(() -> response.set(send(call)));
        return new Raced(response.get(), response.get().succeeded() ? position : 0);
    }

    /** Tries the calls one after the other, and rolls both back. Returns the reply to the second if the first succeeds. */
    Optional<Reply> tryInOrder(Call first, Call second) {
        token(first.person());
        token(second.person());
        return transaction.execute(status -> {
            status.setRollbackOnly();
            return send(first).succeeded() ? Optional.of(send(second)) : Optional.empty();
        });
    }

    /** The name under which requests are sent with a worker's token. */
    String worker(String administrator) {
        String name = "worker of " + administrator;
        tokens.computeIfAbsent(name, it -> as.token(as.view(administrator).id(), TokenScope.WORKER));
        return name;
    }

    void forgetReads() {
        readSinceLastWrite.clear();
        orderedSinceLastWrite.clear();
    }

    /** Sorts an array of a response only once, because people choose from it many times. */
    List<JsonNode> ordered(JsonNode array) {
        return orderedSinceLastWrite.computeIfAbsent(array, it -> Chamber.ordered(it.valueStream()));
    }

    void note(String step) {
        log.add(LocalDate.ofInstant(clock.instant(), TestClock.ZONE) + " " + step);
    }

    List<String> log() {
        return log;
    }

    private static AbstractMockHttpServletRequestBuilder<?> request(Call call, String path) {
        var request = request(call.route(), path, call.input());
        return call.ifMatch() == null ? request : request.header(HttpHeaders.IF_MATCH, call.ifMatch());
    }

    private static AbstractMockHttpServletRequestBuilder<?> request(String route, String path, @Nullable Object input) {
        HttpMethod method = HttpMethod.valueOf(route.substring(0, route.indexOf(' ')));
        if (input instanceof MockMultipartFile file) {
            return MockMvcRequestBuilders.multipart(method, "/api" + path).file(file);
        }
        var request = MockMvcRequestBuilders.request(method, "/api" + path);
        return input == null
                ? request
                : request.contentType(MediaType.APPLICATION_JSON).content(JSON.writeValueAsBytes(input));
    }

    private Reply call(String person, AbstractMockHttpServletRequestBuilder<?> request) {
        return reply(perform(person, request.with(token(person))));
    }

    private RequestPostProcessor token(String person) {
        return As.withToken(
                tokens.computeIfAbsent(person, it -> as.token(as.view(it).id(), TokenScope.WRITE)));
    }

    private MvcResult perform(String person, RequestBuilder request) {
        MvcResult result;
        try {
            result = mvc.perform(request).andReturn();
        } catch (Exception e) {
            throw new AssertionError("A request of " + person + " failed", e);
        }
        if (result.getResponse().getStatus() >= 500) {
            throw new AssertionError(
                    "Server error for " + person + " at " + result.getRequest().getRequestURI(),
                    result.getResolvedException());
        }
        return result;
    }

    private static Reply reply(MvcResult result) {
        MockHttpServletResponse response = result.getResponse();
        String text = new String(response.getContentAsByteArray(), UTF_8);
        boolean json = String.valueOf(response.getContentType()).contains("json") && !text.isEmpty();
        return new Reply(
                response.getStatus(),
                json ? JSON.readTree(text) : JSON.missingNode(),
                text,
                response.getHeader(HttpHeaders.ETAG));
    }
}
