package org.hito.journey;

import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.request;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import org.assertj.core.api.SoftAssertions;
import org.hito.testing.As;
import org.hito.testing.Statements;
import org.springframework.http.HttpMethod;
import org.springframework.http.MediaType;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.request.MockHttpServletRequestBuilder;
import tools.jackson.databind.json.JsonMapper;

/**
 * Sends requests and keeps the lowest number of SQL statements for each route and role. A request that fills a cache therefore
 * does not count, provided that it is sent again. Every request has a new token or session.
 */
final class RoundTripCounter implements AutoCloseable {

    record User(String role, UUID id) {}

    private final SortedMap<String, Integer> counts = new TreeMap<>();
    private final JsonMapper json = new JsonMapper();
    private final SoftAssertions checks = new SoftAssertions();
    private final MockMvc mvc;
    private final As as;
    private final JdbcClient jdbc;

    RoundTripCounter(MockMvc mvc, As as, JdbcClient jdbc) {
        this.mvc = mvc;
        this.as = as;
        this.jdbc = jdbc;
    }

    /** Fails if a request did not succeed, because its count would mean nothing. */
    @Override
    public void close() {
        checks.assertAll();
    }

    SortedMap<String, Integer> counts() {
        return counts;
    }

    void read(User user, String... paths) throws Exception {
        for (String path : paths) {
            for (int i = 0; i < 2; i++) {
                MockHttpServletResponse response = send(user, "GET", path, get(path));
                checks.assertThat(response.getStatus()).as(path).isEqualTo(200);
            }
        }
    }

    void sendJson(User user, HttpMethod method, String path, Map<String, ?> body) throws Exception {
        var request = request(method, path).contentType(MediaType.APPLICATION_JSON);
        command(user, method, path, request.content(json.writeValueAsBytes(body)), 200, 201);
    }

    void submitPage(User user, String path, Map<String, ?> fields) throws Exception {
        var request = request(HttpMethod.POST, path);
        fields.forEach((name, value) -> (value instanceof Collection<?> many ? many : List.of(value))
                .forEach(it -> request.param(name, it.toString())));
        command(user, HttpMethod.POST, path, request, 302);
    }

    /** A page also redirects after a rejection, so only a new audit entry shows that the command ran. */
    private void command(
            User user, HttpMethod method, String path, MockHttpServletRequestBuilder request, Integer... statuses)
            throws Exception {
        long before = auditEntries();
        MockHttpServletResponse response = send(user, method.name(), path, request);
        checks.assertThat(response.getStatus())
                .as("%s: %s", path, path.startsWith("/api/") ? response.getContentAsString() : "")
                .isIn(List.of(statuses));
        checks.assertThat(auditEntries()).as("audit entries after %s", path).isGreaterThan(before);
    }

    private long auditEntries() {
        return jdbc.sql("SELECT count(*) FROM audit_entry WHERE event !~ '^identity|refused'")
                .query(Long.class)
                .single();
    }

    private MockHttpServletResponse send(User user, String method, String path, MockHttpServletRequestBuilder request)
            throws Exception {
        request.with(path.startsWith("/api/") ? as.person(user.id()) : as.visitor(user.id()));
        AtomicReference<MockHttpServletResponse> response = new AtomicReference<>();
        int statements = Statements.of(
                        () -> response.set(mvc.perform(request).andReturn().getResponse()))
                .size();
        String route = path.replaceAll("[0-9a-f-]{36}", "{id}").replaceAll("\\d{4}-\\d\\d-\\d\\d", "{date}");
        counts.merge(route + " " + method + " as " + user.role(), statements, Math::min);
        return response.get();
    }
}
