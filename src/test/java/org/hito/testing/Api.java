package org.hito.testing;

import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpMethod;
import org.springframework.http.MediaType;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.assertj.MockMvcTester;
import org.springframework.test.web.servlet.request.MockMvcRequestBuilders;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Calls the REST API as a person, and checks the status. */
public record Api(MockMvc mvc, As as) {

    private static final JsonMapper JSON = JsonMapper.builder().build();

    public JsonNode get(UUID user, String path) {
        return call(200, user, "GET " + path, null);
    }

    /** @param route the method and the path, such as {@code DELETE /api/tokens/1} */
    public JsonNode call(int status, UUID user, String route, @Nullable Object body) {
        String[] parts = route.split(" ", 2);
        return JSON.readTree(Answer.of(
                mvc,
                status,
                MockMvcRequestBuilders.request(HttpMethod.valueOf(parts[0]), parts[1])
                        .with(as.person(user)),
                body == null ? null : JSON.writeValueAsString(body)));
    }

    /** The same, for a call that may be refused. */
    public int status(UUID user, String route, Object body) {
        String[] parts = route.split(" ", 2);
        return MockMvcTester.create(mvc)
                .perform(MockMvcRequestBuilders.request(HttpMethod.valueOf(parts[0]), parts[1])
                        .with(as.person(user))
                        .contentType(MediaType.APPLICATION_JSON)
                        .content(JSON.writeValueAsString(body)))
                .getResponse()
                .getStatus();
    }

    /** The HTML of a page. */
    public String page(UUID user, String path) {
        return Answer.of(mvc, 200, MockMvcRequestBuilders.get(path).with(as.visitor(user)));
    }

    public void setting(UUID administrator, String name, String value) {
        call(200, administrator, "PUT /api/community/" + name, Map.of("value", value));
    }
}
