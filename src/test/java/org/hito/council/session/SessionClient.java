package org.hito.council.session;

import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import com.jayway.jsonpath.JsonPath;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.UUID;
import org.hito.identity.token.Tokens;
import org.hito.testing.Answer;
import org.springframework.boot.test.context.TestComponent;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.request.MockHttpServletRequestBuilder;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** A test client that runs sessions through the REST API as any user. */
@TestComponent
public class SessionClient {

    private final MockMvc mvc;
    private final Tokens tokens;
    private final JdbcClient jdbc;
    private final JsonMapper json;

    public SessionClient(MockMvc mvc, Tokens tokens, JdbcClient jdbc, JsonMapper json) {
        this.mvc = mvc;
        this.tokens = tokens;
        this.jdbc = jdbc;
        this.json = json;
    }

    /** Convenes a session with all waiting matters on the earliest possible day, and returns its path. */
    public String convened(UUID by, UUID body) {
        return convened(by, filled(by, body));
    }

    public String convened(UUID by, ObjectNode data) {
        String made = answer(
                201,
                by,
                post("/api/sessions"),
                json.createObjectNode().set("data", data).toString());
        return "/api/sessions/" + JsonPath.<String>read(made, "$.id");
    }

    /** Returns the form's initial data, with the empty fields filled in and the running votes ticked. */
    public ObjectNode filled(UUID by, UUID body) {
        String form = ok(by, get("/api/forms/convene-session?body=" + body), null);
        return withRunningVotes(json.readTree(form))
                .put("minutes", 90)
                .put("mode", "MIXED")
                .put("place", "Cámara de Comercio, Sala 3");
    }

    /** Returns the convening form's initial data, and also ticks the matters whose label warns of a running vote. */
    public static ObjectNode withRunningVotes(JsonNode form) {
        ObjectNode data = (ObjectNode) form.path("data").deepCopy();
        List<JsonNode> ticked = form.at("/schema/components")
                .valueStream()
                .flatMap(group -> group.path("components").valueStream())
                .filter(it -> it.path("key").asString("").equals("items"))
                .flatMap(it -> it.path("values").valueStream())
                .filter(it -> it.path("label").asString().contains(" — ")
                        || data.path("items").valueStream().anyMatch(it.path("value")::equals))
                .map(it -> it.path("value"))
                .toList();
        if (!ticked.isEmpty()) {
            data.putArray("items").addAll(ticked);
        }
        return data;
    }

    public Instant planned(String session, UUID by) {
        return OffsetDateTime.parse(JsonPath.read(ok(by, get(session), null), "$.planned"))
                .toInstant();
    }

    public UUID id(String session) {
        return UUID.fromString(session.substring(session.lastIndexOf('/') + 1));
    }

    /** Returns the person's task list. */
    public List<String> tasks(UUID person) {
        return JsonPath.read(ok(person, get("/api/tasks"), null), "$.items[*].definition");
    }

    public List<String> auditLogOf(UUID body) {
        return jdbc.sql("SELECT event FROM audit_entry WHERE stream = ? ORDER BY seq")
                .param("body:" + body)
                .query(String.class)
                .list();
    }

    /** Returns attendance data in which only these seats are present. */
    public String attendance(int seats, String... present) {
        StringBuilder rows = new StringBuilder();
        for (int i = 0; i < seats; i++) {
            boolean there = List.of(present).contains(String.valueOf(i));
            rows.append(i == 0 ? "" : ",")
                    .append("{\"mode\":\"")
                    .append(there ? "IN_PERSON" : "ABSENT")
                    .append("\"}");
        }
        return "{\"data\":{\"seats\":[" + rows + "]}}";
    }

    public String text(UUID person, MockHttpServletRequestBuilder request) {
        return answer(200, person, request, null);
    }

    public String ok(UUID person, MockHttpServletRequestBuilder request, String body) {
        return answer(200, person, request, body);
    }

    public String refused(int status, UUID person, MockHttpServletRequestBuilder request, String body) {
        return answer(status, person, request, body);
    }

    public String token(UUID person) {
        return tokens.create(person).token();
    }

    /** Sends the request with an existing token. */
    public String read(String token, MockHttpServletRequestBuilder request) {
        return Answer.of(mvc, 200, request.header("Authorization", "Bearer " + token));
    }

    private String answer(int status, UUID person, MockHttpServletRequestBuilder request, String body) {
        request.header("Authorization", "Bearer " + tokens.create(person).token());
        if (body != null) {
            request.contentType("application/json").content(body);
        }
        return Answer.of(mvc, status, request);
    }
}
