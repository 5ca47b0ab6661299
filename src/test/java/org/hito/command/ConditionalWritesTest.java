package org.hito.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.put;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.request;

import com.jayway.jsonpath.JsonPath;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.hito.council.round.CouncilFixture;
import org.hito.council.rule.CouncilRule;
import org.hito.creation.phase.CreationFixture;
import org.hito.organisation.register.KnownFirm;
import org.hito.organisation.register.ParticipantRegister;
import org.hito.testing.Answer;
import org.hito.testing.As;
import org.hito.testing.Community;
import org.hito.testing.HitoTest;
import org.hito.workflow.task.command.FormCommands;
import org.hito.workflow.task.form.TaskForms;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.http.HttpMethod;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.MvcResult;
import org.springframework.test.web.servlet.request.MockHttpServletRequestBuilder;
import org.springframework.web.bind.annotation.RequestMethod;
import org.springframework.web.servlet.HandlerMapping;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerMapping;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Checks that every PUT and PATCH route honours {@code If-Match}. A new route fails the first test until it is
 * exercised there.
 */
@HitoTest
class ConditionalWritesTest {

    private static final String STALE = "\"" + "0".repeat(32) + "\"";
    private static final String PASSWORD = "una frase larga y rara 71";

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Autowired
    JsonMapper json;

    @Autowired
    CreationFixture creation;

    @Autowired
    CouncilFixture councils;

    @Autowired
    Community community;

    @Autowired
    ParticipantRegister register;

    @Autowired
    FormCommands forms;

    @Autowired
    @Qualifier("requestMappingHandlerMapping")
    RequestMappingHandlerMapping mappings;

    private final Set<String> exercised = new TreeSet<>();

    @Test
    void everyPutAndPatchHonoursIfMatch() throws Exception {
        initiativeRecords();
        councilRecords();
        accountsAndSettings();

        Set<String> routes = new TreeSet<>();
        mappings.getHandlerMethods()
                .keySet()
                .forEach(route -> route.getMethodsCondition().getMethods().stream()
                        .filter(it -> it == RequestMethod.PUT || it == RequestMethod.PATCH)
                        .forEach(it -> route.getPatternValues().forEach(path -> routes.add(it + " " + path))));
        assertThat(exercised).isEqualTo(routes);
    }

    private void initiativeRecords() throws Exception {
        CreationFixture.Stage stage = creation.registered();
        UUID user = stage.director();
        String initiative = "/api/initiatives/" + stage.initiative();

        String actor = actor(user);
        honours(user, actor, actor, newActor());
        honours(HttpMethod.PATCH, user, actor, actor, Map.of("data", Map.of("municipality", "Pereira")));

        ObjectNode group = answers(stage, "form-working-group");
        group.putArray("members").add(user.toString());
        String path = "/api/groups/" + create(user, initiative + "/groups", data(group));
        honours(user, path, path, data(group.put("theme", "Otro tema")));

        Object matter = data(answers(stage, "record-representation"));
        path = "/api/representations/" + create(user, initiative + "/representation", matter);
        honours(user, path, path, data(answers(stage, "record-representation").put("topic", "Otro tema")));

        String anchor = firm(stage);
        Object pulls = List.of(Map.of("firm", firm(stage), "kind", "INPUT"));
        path = "/api/anchors/" + create(user, initiative + "/anchors", data(Map.of("anchor", anchor, "pulls", pulls)));
        honours(user, path, path, data(Map.of("anchor", anchor, "pulls", List.of())));

        path = initiative + "/evaluation-design";
        Object design = data(answers(stage, "design-evaluation"));
        assertThat(status(user, path, "*", design)).isEqualTo(412);
        assertThat(send(user, put(path), design).getHeader("ETag")).isEqualTo(tag(user, path));
        honours(user, path, path, design);

        path = "/api/tasks/" + creation.open(stage).get(0).id();
        honours(user, path + "/draft", path + "/form", data(Map.of()));

        path = initiative + "/steps/benchmark-experiences";
        honours(HttpMethod.PATCH, user, path + "/draft", path + "/form", data(Map.of("adopt", "La marca común")));

        path = "/api/forms/register-actor/draft";
        assertThat(status(user, path, "*", newActor())).isEqualTo(412);
        assertThat(send(user, put(path), newActor()).getHeader("ETag")).isEqualTo(tag(user, path));
        honours(user, path, path, newActor());
    }

    private void councilRecords() throws Exception {
        CouncilFixture.SubmittedMilestone council = councils.council(3);
        String round = "/api/rounds/" + councils.last(council).id();
        honours(council.chair(), round + "/ballot", round, data(Map.of("vote", "APPROVE")));

        String body = "/api/bodies/" + council.body();
        String seat = body + "/seats/" + council.seats().get(1);
        honours(
                council.admin(),
                body + "/settings",
                body,
                rule().put("substitutes", true).put("noticeDays", 9));
        honours(council.admin(), seat + "/holder", body, Map.of("person", username()));
        honours(council.admin(), seat + "/substitute", body, Map.of("person", username()));
    }

    private void accountsAndSettings() throws Exception {
        UUID admin = community.person("admin", "ADMINISTRATOR");
        UUID user = community.person("user", null);
        String person = "/api/people/" + user;
        honours(HttpMethod.PATCH, admin, person, person, Map.of("displayName", "Otro nombre"));
        honours(admin, person + "/password", person, Map.of("password", PASSWORD));
        honours(user, "/api/me/password", "/api/me", Map.of("current", PASSWORD, "password", PASSWORD + "2"));
        honours(user, "/api/me/notifications", "/api/me/notifications", Map.of("language", "en"));

        String service = "/api/service-accounts/" + create(admin, "/api/service-accounts", Map.of("name", "Nómina"));
        honours(HttpMethod.PATCH, admin, service, service, Map.of("enabled", false));

        String key = "g" + user.toString().substring(0, 8);
        List<String> members = List.of(username());
        String group = "/api/task-groups/"
                + create(admin, "/api/task-groups", data(Map.of("name", key, "key", key, "members", members)));
        honours(admin, group, group, data(Map.of("name", key + " nuevo", "members", members)));
        send(admin, request(HttpMethod.DELETE, group), Map.of());

        // Other tests share the settings, so this one writes the value that is set already.
        JsonNode setting = json.readTree(
                        Answer.of(mvc, 200, get("/api/community").with(as.person(admin))))
                .path("settings")
                .valueStream()
                .filter(it -> it.path("kind").asString().equals("CHOICE"))
                .findFirst()
                .orElseThrow();
        String path = "/api/community/" + setting.path("name").asString();
        Object same = Map.of("value", setting.path("value"));
        assertThat(status(admin, path, STALE, same)).isEqualTo(412);
        assertThat(status(admin, path, tag(admin, "/api/community"), same)).isEqualTo(200);
        assertThat(status(admin, "/api/community/UNKNOWN", STALE, same)).isEqualTo(404);
        exercised.add("PUT /api/community/{setting}");
    }

    @Test
    void theTagIsTheSameForEveryReaderAndSurvivesProxies() throws Exception {
        UUID user = community.person("director", "DIRECTOR");
        String path = actor(user);
        String tag = tag(user, path);

        MockHttpServletResponse again = mvc.perform(get(path)
                        .header("If-None-Match", tag)
                        .header("Accept-Language", "en")
                        .with(as.person(community.person("auditor", "AUDITOR"))))
                .andReturn()
                .getResponse();
        assertThat(again.getStatus()).isEqualTo(200);
        assertThat(again.getHeader("ETag")).isEqualTo(tag);

        for (String header : List.of("*", "W/\"#\"", STALE + ", \"#\"", "\"#-gzip\"")) {
            String sent = header.replace("#", tag(user, path).replace("\"", ""));
            assertThat(status(user, path, sent, newActor())).as(header).isEqualTo(200);
        }
        assertThat(status(user, path, "", newActor())).isEqualTo(412);
        assertThat(send(user, put(path), newActor()).getHeader("ETag")).isEqualTo(tag(user, path));
    }

    @Test
    void accessIsCheckedBeforeTheTag() throws Exception {
        UUID user = community.person("director", "DIRECTOR");

        assertThat(status(user, "/api/actors/" + UUID.randomUUID(), STALE, newActor()))
                .isEqualTo(404);
        assertThat(status(community.person("auditor", "AUDITOR"), actor(user), STALE, newActor()))
                .isEqualTo(403);
    }

    @Test
    void ofConcurrentWritersWithOneTagExactlyOneWins() throws Exception {
        UUID user = community.person("director", "DIRECTOR");
        String actor = actor(user);
        String tag = tag(user, actor);
        assertThat(concurrently(() -> status(user, actor, tag, newActor()))).containsExactlyInAnyOrder(200, 412, 412);

        UUID admin = community.person("admin", "ADMINISTRATOR");
        String person = "/api/people/" + user;
        String account = tag(admin, person);
        assertThat(concurrently(() -> status(admin, person + "/password", account, Map.of("password", PASSWORD))))
                .containsExactlyInAnyOrder(204, 412, 412);
    }

    private static List<Integer> concurrently(Callable<Integer> write) throws Exception {
        ExecutorService threads = Executors.newFixedThreadPool(3);
        try {
            List<Integer> statuses = new ArrayList<>();
            for (Future<Integer> done : threads.invokeAll(List.of(write, write, write))) {
                statuses.add(done.get());
            }
            return statuses;
        } finally {
            threads.shutdown();
        }
    }

    private void honours(UUID user, String path, String source, Object body) throws Exception {
        honours(HttpMethod.PUT, user, path, source, body);
    }

    /** A wrong tag stores nothing. The right one works once, and the response has the next one. */
    private void honours(HttpMethod method, UUID user, String path, String source, Object body) throws Exception {
        String before = tag(user, source);
        MvcResult stale = perform(user, request(method, path).header("If-Match", STALE), body);
        assertThat(stale.getResponse().getStatus()).as(path).isEqualTo(412);

        MockHttpServletResponse saved = send(user, request(method, path).header("If-Match", before), body);
        assertThat(saved.getHeader("ETag")).as(path).isNotEqualTo(before).isEqualTo(tag(user, source));

        MvcResult repeated = perform(user, request(method, path).header("If-Match", before), body);
        assertThat(repeated.getResponse().getStatus()).as(path).isEqualTo(412);
        exercised.add(method + " " + stale.getRequest().getAttribute(HandlerMapping.BEST_MATCHING_PATTERN_ATTRIBUTE));
    }

    private String tag(UUID user, String path) throws Exception {
        String tag = mvc.perform(get(path).with(as.person(user)))
                .andReturn()
                .getResponse()
                .getHeader("ETag");
        assertThat(tag).as(path).matches("\"\\w+\"");
        return tag;
    }

    private int status(UUID user, String path, String ifMatch, Object body) throws Exception {
        return perform(user, put(path).header("If-Match", ifMatch), body)
                .getResponse()
                .getStatus();
    }

    private MockHttpServletResponse send(UUID user, MockHttpServletRequestBuilder request, Object body)
            throws Exception {
        MockHttpServletResponse response = perform(user, request, body).getResponse();
        assertThat(response.getStatus()).as(response.getContentAsString()).isBetween(200, 204);
        return response;
    }

    private MvcResult perform(UUID user, MockHttpServletRequestBuilder request, Object body) throws Exception {
        return mvc.perform(request.with(as.person(user))
                        .contentType("application/json")
                        .content(json.writeValueAsString(body)))
                .andReturn();
    }

    private String create(UUID user, String path, Object body) throws Exception {
        return JsonPath.read(send(user, post(path), body).getContentAsString(), "$.id");
    }

    private ObjectNode answers(CreationFixture.Stage stage, String formId) {
        TaskForms.PreparedForm form = creation.as(stage.director(), () -> forms.form(formId, stage.initiative(), true));
        return stage.client().answer(form.schema(), form.initial());
    }

    private String firm(CreationFixture.Stage stage) {
        String name = "Telares " + UUID.randomUUID();
        return community.inTransaction(() -> {
            register.register(stage.initiative(), List.of(KnownFirm.named(name)));
            return register.resolve(stage.initiative(), name).orElseThrow().toString();
        });
    }

    private String actor(UUID user) throws Exception {
        return "/api/actors/" + create(user, "/api/actors", newActor());
    }

    private String username() {
        return "member-" + community.person("member", null);
    }

    private ObjectNode rule() {
        return json.valueToTree(CouncilRule.SIMPLE);
    }

    private static Object newActor() {
        return data(Map.of("name", UUID.randomUUID().toString(), "kind", "PUBLIC_NATIONAL"));
    }

    private static Object data(Object answers) {
        return Map.of("data", answers);
    }
}
