package org.hito.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;

import com.jayway.jsonpath.JsonPath;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.creation.phase.CreationFixture;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.testing.As;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.test.web.servlet.MockMvc;

/** Tests the auditor's audit log functions through the REST API, and that other users are rejected. */
@HitoTest
class AuditApiTest {

    @Autowired
    CreationFixture fixture;

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Test
    void accessDenialsCanBeFilteredByKindAndPerson() {
        Stage stage = fixture.registered();
        UUID stranger = fixture.person("stranger", null);
        String asked = "/api/initiatives/" + stage.initiative();
        read(404, stranger, asked);
        String found = read(200, auditor(), "/api/audit?kind=access&person=stranger-" + stranger);
        assertThat(JsonPath.<List<String>>read(found, "$.items[*].event")).containsExactly("access.refused");
        assertThat(JsonPath.<String>read(found, "$.items[0].actor.username")).isEqualTo("stranger-" + stranger);
        assertThat(JsonPath.<String>read(found, "$.items[0].data.path")).isEqualTo(asked);
        assertThat(JsonPath.<String>read(found, "$.items[0].summary"))
                .startsWith("A stranger se le negó una solicitud en «Iniciativa ")
                .endsWith("»: No encontramos esa iniciativa.");
        int seq = JsonPath.read(found, "$.items[0].seq");
        String one = read(200, auditor(), "/api/audit/streams/system/entries/" + seq);
        assertThat(JsonPath.<String>read(one, "$.hash")).isEqualTo(JsonPath.read(found, "$.items[0].hash"));
        read(404, auditor(), "/api/audit/streams/system/entries/99999999");
        assertThat(items(read(200, auditor(), "/api/audit?person=nobody-at-all")))
                .isEmpty();
    }

    @Test
    void dateFiltersAreInclusiveAndPagesUseKeysetPagination() {
        Stage stage = fixture.registered();
        UUID auditor = auditor();
        String stream = "/api/audit?stream=initiative:" + stage.initiative();
        String first = read(200, auditor, stream + "&limit=2");
        List<Integer> newest = JsonPath.read(first, "$.items[*].seq");
        assertThat(newest.get(0)).isEqualTo(newest.get(1) + 1);
        String second = read(200, auditor, stream + "&limit=2&after=" + JsonPath.read(first, "$.next"));
        assertThat(JsonPath.<List<Integer>>read(second, "$.items[*].seq").get(0))
                .isEqualTo(newest.get(1) - 1);
        String day = JsonPath.<String>read(first, "$.items[0].at").substring(0, 10);
        assertThat(items(read(200, auditor, stream + "&from=" + day + "&until=" + day)))
                .isNotEmpty();
        assertThat(items(read(200, auditor, stream + "&until=2001-01-01"))).isEmpty();
        assertThat(items(read(200, auditor, stream + "&from=2199-01-01"))).isEmpty();
        read(400, auditor, stream + "&from=yesterday");
        assertThat(items(read(200, auditor, "/api/audit?stream=nothing"))).isEmpty();
    }

    @Test
    void streamsAreListedAndVerifiedAndBothActionsAreLogged() {
        Stage stage = fixture.registered();
        UUID auditor = auditor();
        assertThat(streams(auditor))
                .containsEntry(
                        "initiative:" + stage.initiative(),
                        fixture.initiative(stage).name())
                .containsEntry("system", "system")
                .containsValue("Consejo Promotor");
        String verdicts = read(200, auditor, "/api/audit/verification");
        // other tests tamper with their own streams to check that it is detected
        assertThat(JsonPath.<List<Boolean>>read(
                        verdicts, "$[?(@.stream == 'initiative:" + stage.initiative() + "')].whole"))
                .containsExactly(true);
        String own = read(200, auditor, "/api/audit?kind=audit&person=auditor-" + auditor);
        assertThat(JsonPath.<List<String>>read(own, "$.items[*].event")).contains("audit.verified", "audit.read");
    }

    @Test
    void anInitiativesHistoryCanBeFilteredByPersonKindAndPhase() {
        Stage stage = fixture.registered();
        fixture.work(stage);
        String history = "/api/initiatives/" + stage.initiative() + "/history";
        String all = read(200, stage.director(), history);
        String tasks = read(200, stage.director(), history + "?kind=task");
        assertThat(JsonPath.<List<String>>read(tasks, "$.items[*].event"))
                .isNotEmpty()
                .allMatch(it -> it.startsWith("task."));
        String mine = read(200, stage.director(), history + "?person=director-" + stage.director());
        assertThat(JsonPath.<List<String>>read(mine, "$.items[*].actor.kind")).containsOnly("PERSON");
        assertThat(items(mine).size()).isLessThan(items(all).size());
        assertThat(items(read(200, stage.director(), history + "?phase=MOBILISATION")))
                .hasSameSizeAs(items(all));
        assertThat(items(read(200, stage.director(), history + "?phase=STRATEGY")))
                .isEmpty();
        String first = read(200, stage.director(), history + "/1");
        assertThat(JsonPath.<String>read(first, "$.hash")).isEqualTo(JsonPath.read(all, "$.items[0].hash"));
        read(404, fixture.person("stranger", null), history + "/1");
    }

    @Test
    void onlyAuditorsCanUseTheAuditApi() {
        Stage stage = fixture.registered();
        for (UUID other : List.of(
                stage.director(),
                fixture.chair(stage),
                fixture.person("admin", "ADMINISTRATOR"),
                fixture.adviser(stage))) {
            for (String path : List.of(
                    "/api/audit",
                    "/api/audit?stream=initiative:" + stage.initiative(),
                    "/api/audit/streams",
                    "/api/audit/streams/system/entries/1",
                    "/api/audit/verification")) {
                read(403, other, path);
            }
        }
    }

    private UUID auditor() {
        return fixture.person("auditor", "AUDITOR");
    }

    /** Returns the name of each stream, reading all pages. */
    private Map<String, String> streams(UUID auditor) {
        Map<String, String> names = new HashMap<>();
        String after = "";
        while (after != null) {
            String page = read(200, auditor, "/api/audit/streams?limit=200" + after);
            JsonPath.<List<Map<String, String>>>read(page, "$.items[*]")
                    .forEach(it -> names.put(it.get("stream"), it.get("name")));
            String next = JsonPath.read(page, "$.next");
            after = next == null ? null : "&after=" + next;
        }
        return names;
    }

    private static List<Object> items(String page) {
        return JsonPath.read(page, "$.items");
    }

    private String read(int status, UUID person, String path) {
        try {
            MockHttpServletResponse answer = mvc.perform(
                            get(java.net.URI.create(path)).with(as.person(person)))
                    .andReturn()
                    .getResponse();
            String content = answer.getContentAsString(StandardCharsets.UTF_8);
            assertThat(answer.getStatus()).as(path + ": " + content).isEqualTo(status);
            return content;
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }
}
