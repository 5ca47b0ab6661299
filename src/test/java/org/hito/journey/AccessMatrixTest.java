package org.hito.journey;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.request;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.testing.As;
import org.hito.testing.DemoTest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.http.HttpMethod;
import org.springframework.http.MediaType;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.request.RequestPostProcessor;
import org.springframework.web.bind.annotation.RequestMethod;
import org.springframework.web.servlet.mvc.method.RequestMappingInfo;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerMapping;

/**
 * Calls every endpoint as every role, on an own, a foreign and an unknown object. The endpoints are read from the running
 * application, so a new one cannot be forgotten.
 */
@DemoTest
class AccessMatrixTest {

    private static final List<String> EVERYBODY = List.of(
            "admin", "auditor", "director", "professional", "secretary", "chair", "council1", "council3", "advisor1");

    /** Together, these users pass every permission check. */
    private static final List<String> MAY_MOST = List.of("admin", "auditor", "director", "chair");

    private static final Set<String> OPEN_TO_ALL = Set.of(
            "POST /api/tokens",
            "POST /api/first-administrator",
            "POST /api/new-password",
            "POST /api/new-password/decline",
            "POST /api/forgotten-password",
            "POST /api/invitations/taken-up");

    /** The routes open to a firm's user: the start page, which redirects, their own firm, and their own account. */
    private static final Set<String> OF_ONES_OWN = Set.of(
            "GET /",
            "GET /firm",
            "GET /firm/initiatives/{id}/needs",
            "POST /firm/initiatives/{id}/needs",
            "GET /firm/initiatives/{id}/directory",
            "GET /firm/initiatives/{id}/listing",
            "POST /firm/initiatives/{id}/listing",
            "POST /firm/initiatives/{id}/listing/draft",
            "POST /firm/initiatives/{id}/listing/withdraw",
            "GET /api/firm/initiatives/{id}/directory",
            "POST /api/firm/initiatives/{id}/listing",
            "POST /api/firm/initiatives/{id}/listing/withdraw",
            "GET /firm/questions/{id}",
            "POST /firm/questions/{id}",
            "GET /api/firm",
            "POST /firm/consents/withdraw",
            "POST /api/firm/consents/withdraw",
            "POST /api/firm/initiatives/{id}/needs",
            "POST /api/firm/questions/{id}/answer",
            "GET /me",
            "GET /me/signed-in",
            "GET /me/password",
            "POST /me/password",
            "POST /me/password-check",
            "GET /me/accounts",
            "GET /api/me/accounts",
            "GET /me/tokens",
            "POST /me/tokens",
            "POST /me/tokens/{id}/revoke",
            "GET /api/me",
            "PUT /api/me/password",
            "GET /api/tokens",
            "POST /api/tokens",
            "DELETE /api/tokens/{id}",
            "GET /sign-in",
            "POST /sign-in",
            "POST /sign-in/demo",
            "GET /sign-in/link",
            "POST /sign-in/link",
            "POST /sign-in/link/confirm",
            "GET /sign-in/passkey",
            "POST /sign-in/passkey",
            "POST /sign-out",
            "GET /new-password",
            "POST /new-password",
            "POST /new-password/decline",
            "POST /api/new-password",
            "POST /api/new-password/decline",
            "GET /forgotten-password",
            "POST /forgotten-password",
            "POST /api/forgotten-password",
            "GET /invitation",
            "POST /invitation",
            "POST /api/invitations/taken-up");

    private static final Pattern OPEN_TO_STRANGERS =
            Pattern.compile("/(public|firms|progress|calendar/personal|v3|swagger-ui|api-docs|error)(\\W.*)?");

    private static final Set<Integer> REFUSED = Set.of(400, 401, 403, 404, 409, 415, 422);

    @LocalServerPort
    int port;

    @Autowired
    As as;

    @Autowired
    @Qualifier("requestMappingHandlerMapping")
    RequestMappingHandlerMapping mappings;

    @Autowired
    JdbcTemplate jdbc;

    @Autowired
    MockMvc mvc;

    private ApiClient client;

    @BeforeEach
    void connect() {
        client = new ApiClient(port, as);
    }

    record Endpoint(String method, String path) {
        Endpoint with(String id) {
            return new Endpoint(method, path.replaceAll("\\{[^}]+}", id));
        }

        boolean takesId() {
            return path.contains("{");
        }

        @Override
        public String toString() {
            return method + " " + path;
        }
    }

    @Test
    void everyProtectedEndpointRequiresAToken() {
        List<String> wrong = new ArrayList<>();
        for (Endpoint endpoint : endpoints()) {
            Endpoint asked = endpoint.with(UUID.randomUUID().toString());
            int status = client.anonymous(asked.method, asked.path).status();
            if (status != 401 && !OPEN_TO_ALL.contains(endpoint.toString())) {
                wrong.add(status + " " + endpoint);
            }
        }

        assertThat(wrong).isEmpty();
    }

    @Test
    void unknownOrMalformedIdsAreRejectedForEveryRole() {
        List<Endpoint> endpoints = endpoints().stream()
                .filter(it -> it.takesId() && !it.path.contains("{formId}") && !it.path.contains("{definitionId}"))
                .toList();
        List<String> wrong = new ArrayList<>();
        for (String person : MAY_MOST) {
            endpoints.forEach(it -> refuse(person, it, UUID.randomUUID().toString(), wrong));
        }
        // other users are rejected earlier or in the same way, so they take turns, and also try malformed ids
        for (int at = 0; at < endpoints.size(); at++) {
            for (String id : List.of(UUID.randomUUID().toString(), "..%2f", "0")) {
                refuse(EVERYBODY.get(at % EVERYBODY.size()), endpoints.get(at), id, wrong);
            }
        }

        assertThat(wrong).isEmpty();
    }

    private void refuse(String person, Endpoint endpoint, String id, List<String> wrong) {
        Endpoint asked = endpoint.with(id);
        int status = client.sendJson(person, asked.method, asked.path).status();
        if (!REFUSED.contains(status)) {
            wrong.add(person + " " + status + " " + asked);
        }
    }

    @Test
    void inaccessibleInitiativeReturnsNotFoundOnEveryEndpoint() {
        String initiative = one("SELECT id::text FROM initiative WHERE name = 'Construcción'");
        List<String> wrong = new ArrayList<>();
        for (String stranger : List.of("advisor9", "admin")) {
            for (Endpoint endpoint : endpoints()) {
                // Administrators know its name, change its director, team and council, and migrate it.
                boolean nameOnly = stranger.equals("admin")
                        && (endpoint.toString().equals("GET /api/initiatives/{id}")
                                || endpoint.path.startsWith("/api/initiatives/{id}/migration")
                                || endpoint.path.matches("/api/initiatives/\\{id}/(direction|team|council)(/.*)?"));
                if (endpoint.path.startsWith("/api/initiatives/{") && !nameOnly) {
                    int status = client.sendJson(stranger, endpoint.method, endpoint.with(initiative).path)
                            .status();
                    if (status != 404) {
                        wrong.add(stranger + " " + status + " " + endpoint);
                    }
                }
            }
        }

        assertThat(wrong).isEmpty();
    }

    @Test
    void administratorSeesAnInitiativesNameButNotItsStatusOrMilestones() {
        String initiative = one("SELECT id::text FROM initiative WHERE name = 'Construcción'");

        var seen =
                client.get("admin", "/api/initiatives/" + initiative).must(200).body();

        assertThat(seen.path("name").asString()).isEqualTo("Construcción");
        assertThat(seen.path("status").isNull()).isTrue();
        assertThat(seen.path("milestones").isEmpty()).isTrue();
    }

    @Test
    void anotherPersonsTaskReturnsNotFoundOnEveryEndpoint() {
        String task = one(
                "SELECT t.id FROM inbox_task t JOIN initiative i ON i.id = t.initiative WHERE t.state = 'OPEN' AND i.demo AND t.element = 'UserTask_AnswerRemarks' LIMIT 1");
        List<String> wrong = new ArrayList<>();
        for (String stranger :
                List.of("admin", "auditor", "professional", "secretary", "chair", "council1", "advisor1")) {
            for (Endpoint endpoint : endpoints()) {
                if (endpoint.path.startsWith("/api/tasks/{")) {
                    int status = client.sendJson(stranger, endpoint.method, endpoint.with(task).path)
                            .status();
                    if (status != 404) {
                        wrong.add(stranger + " " + status + " " + endpoint);
                    }
                }
            }
        }

        assertThat(wrong).isEmpty();
    }

    /**
     * Tries pages and API calls for the user's own firm and its initiative. Any route not listed here must appear not to
     * exist.
     */
    @Test
    void firmUserCanAccessOnlyTheEndpointsOfTheirOwnFirm() throws Exception {
        String firm = one("SELECT organisation::text FROM person WHERE username = 'firm'");
        String initiative = one("SELECT initiative::text FROM actor WHERE organisation = '" + firm + "' LIMIT 1");
        RequestPostProcessor visitor = as.visitor("firm");
        RequestPostProcessor program = as.person("firm");
        List<String> wrong = new ArrayList<>();
        for (RequestMappingInfo info : mappings.getHandlerMethods().keySet()) {
            MediaType taken = info.getConsumesCondition().getConsumableMediaTypes().stream()
                    .findFirst()
                    .orElse(MediaType.APPLICATION_JSON);
            for (Endpoint it :
                    endpoints(info).filter(AccessMatrixTest::isOfOthers).toList()) {
                Endpoint asked = it.with(it.path.contains("/initiatives/{") ? initiative : firm);
                int status = mvc.perform(request(HttpMethod.valueOf(asked.method), asked.path)
                                .contentType(taken)
                                .with(asked.path.startsWith("/api/") ? program : visitor))
                        .andReturn()
                        .getResponse()
                        .getStatus();
                if (status != 404) {
                    wrong.add(status + " " + it);
                }
            }
        }

        assertThat(wrong).isEmpty();
        assertThat(client.get("firm", "/api/firm").must(200).body().path("id").asString())
                .isEqualTo(firm);
        for (String person : EVERYBODY) {
            assertThat(client.get(person, "/api/firm").status()).as(person).isEqualTo(404);
        }
    }

    private static boolean isOfOthers(Endpoint it) {
        return !OF_ONES_OWN.contains(it.toString())
                && !OPEN_TO_STRANGERS.matcher(it.path).matches();
    }

    @Test
    void eachRoleGetsTheExpectedStatusOnReadEndpoints() {
        String voting = one("SELECT id::text FROM initiative WHERE name = 'Construcción'");
        String round =
                one("SELECT r.id::text FROM council_round r JOIN council_item i ON i.id = r.item WHERE i.initiative = '"
                        + voting + "' ORDER BY r.opened_at DESC LIMIT 1");
        Map<String, List<Integer>> table = new LinkedHashMap<>();
        //                                               admin auditor director prof secr chair council1 council3
        // advisor1
        table.put("/api/me", List.of(200, 200, 200, 200, 200, 200, 200, 200, 200));
        table.put("/api/initiatives", List.of(200, 200, 200, 200, 200, 200, 200, 200, 200));
        table.put("/api/initiatives/" + voting, List.of(200, 200, 200, 200, 200, 200, 200, 200, 404));
        table.put("/api/initiatives/" + voting + "/history", List.of(404, 200, 200, 200, 200, 200, 200, 200, 404));
        table.put(
                "/api/initiatives/" + voting + "/history/verification",
                List.of(404, 200, 403, 403, 403, 403, 403, 403, 404));
        table.put("/api/initiatives/" + voting + "/direction", List.of(200, 200, 200, 200, 200, 200, 200, 200, 404));
        table.put("/api/rounds/" + round, List.of(404, 200, 200, 200, 200, 200, 200, 200, 404));
        table.put("/api/forms/register-initiative", List.of(403, 403, 200, 403, 403, 403, 403, 403, 403));
        table.put("/api/initiatives/" + voting + "/funding", List.of(404, 200, 200, 200, 200, 200, 200, 200, 404));
        table.put(
                "/api/actors/"
                        + one(
                                "SELECT min(organisation::text) FROM contribution WHERE project IS NULL AND initiative = '"
                                        + voting + "'")
                        + "/statement?initiative=" + voting,
                List.of(404, 200, 200, 200, 200, 404, 404, 404, 404));
        table.put("/api/initiatives/" + voting + "/movements", List.of(404, 200, 200, 200, 200, 403, 403, 403, 404));
        table.put(
                "/api/initiatives/" + voting + "/funding/budget-lines",
                List.of(404, 200, 200, 200, 200, 200, 200, 200, 404));
        table.put(
                "/api/movements/" + one("SELECT min(id::text) FROM project_spending"),
                List.of(404, 200, 200, 200, 200, 404, 404, 404, 404));
        table.put(
                "/api/actors/" + one("SELECT min(organisation::text) FROM contribution") + "/statements",
                List.of(404, 200, 200, 200, 200, 404, 404, 404, 404));
        table.put("/api/initiatives/" + voting + "/status", List.of(404, 200, 200, 200, 200, 200, 200, 200, 404));
        table.put(
                "/api/forms/record-contribution?initiative=" + voting,
                List.of(404, 403, 200, 200, 403, 403, 403, 403, 404));
        table.put(
                "/api/forms/register-service?initiative=" + voting,
                List.of(404, 403, 200, 200, 403, 403, 403, 403, 404));
        String delivered = one("SELECT id::text FROM service_delivery WHERE free ORDER BY recorded_at LIMIT 1");
        table.put("/api/service-deliveries/" + delivered, List.of(404, 200, 200, 200, 200, 200, 200, 200, 200));
        table.put("/api/forms/deliver-service", List.of(403, 403, 200, 200, 403, 403, 403, 403, 403));
        table.put("/api/actors/duplicates", List.of(403, 403, 200, 200, 403, 403, 403, 403, 403));
        table.put("/api/actors", List.of(403, 200, 200, 200, 200, 200, 200, 200, 200));
        table.put("/api/audit", List.of(403, 200, 403, 403, 403, 403, 403, 403, 403));
        table.put("/api/audit/streams", List.of(403, 200, 403, 403, 403, 403, 403, 403, 403));
        table.put("/api/notices", List.of(200, 200, 200, 200, 200, 200, 200, 200, 200));
        table.put("/api/webhooks", List.of(200, 403, 403, 403, 403, 403, 403, 403, 403));
        table.put("/api/people", List.of(200, 200, 403, 403, 403, 403, 403, 403, 403));

        table.forEach((path, expected) -> {
            List<Integer> found =
                    EVERYBODY.stream().map(it -> client.get(it, path).status()).toList();
            assertThat(found).as(path + " by " + EVERYBODY).isEqualTo(expected);
        });
    }

    @Test
    void registeringAdjourningClosingAndVotingAreForbiddenToOtherRoles() {
        String voting = one("SELECT id::text FROM initiative WHERE name = 'Construcción'");
        String round =
                one("SELECT r.id::text FROM council_round r JOIN council_item i ON i.id = r.item WHERE i.initiative = '"
                        + voting + "' ORDER BY r.opened_at DESC LIMIT 1");
        for (String person :
                List.of("admin", "auditor", "professional", "secretary", "chair", "council1", "advisor1")) {
            assertThat(client.post(person, "/api/initiatives", Map.of("data", Map.of()))
                            .status())
                    .as(person)
                    .isEqualTo(403);
        }
        for (String person : List.of("auditor", "director", "professional", "secretary", "council1")) {
            for (String act : List.of("/adjourn", "/close")) {
                assertThat(client.post(person, "/api/rounds/" + round + act, Map.of("grounds", "Sin derecho"))
                                .status())
                        .as(person + act)
                        .isEqualTo(403);
            }
        }
        assertThat(client.put("director", "/api/rounds/" + round + "/ballot", Map.of("data", Map.of("vote", "APPROVE")))
                        .status())
                .isEqualTo(403);
        // already so in the demo data, unless another test in this context has opened a new round
        client.post("council3", "/api/rounds/" + round + "/recusals", Map.of("grounds", "Mi firma es parte."));
        assertThat(client.put("council3", "/api/rounds/" + round + "/ballot", Map.of("data", Map.of("vote", "APPROVE")))
                        .status())
                .as("recused")
                .isEqualTo(403);
    }

    @Test
    void engineAndManagementEndpointsAreNotExposed() {
        for (String path : List.of(
                "/engine-rest/task", "/camunda/app", "/h2-console", "/actuator/env", "/actuator", "/nothing/here")) {
            assertThat(client.anonymous("GET", path).status()).as(path).isEqualTo(404);
        }
    }

    private List<Endpoint> endpoints() {
        return mappings.getHandlerMethods().keySet().stream()
                .flatMap(AccessMatrixTest::endpoints)
                .filter(it -> it.path.startsWith("/api/"))
                .toList();
    }

    private static Stream<Endpoint> endpoints(RequestMappingInfo info) {
        Set<RequestMethod> methods = info.getMethodsCondition().getMethods();
        return info.getPatternValues().stream()
                .flatMap(path -> methods.stream().map(method -> new Endpoint(method.name(), path)))
                .collect(Collectors.toSet())
                .stream();
    }

    private String one(String sql) {
        return String.valueOf(jdbc.queryForObject(sql, String.class));
    }
}
