package org.hito.assurance.search;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;

import java.nio.charset.StandardCharsets;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.council.rule.Vote;
import org.hito.creation.phase.CreationFixture;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.testing.As;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.web.servlet.MockMvc;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Checks that the exported event log conforms to OCEL 2.0, and that an initiative's lifecycle can be read from the file
 * alone.
 */
@HitoTest
@AtDepth(Depth.CI)
class OcelExportIT {

    @Autowired
    CreationFixture fixture;

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Test
    void exportContainsTheLifecycleAndNameOfAnInitiative() {
        Stage stage = fixture.registered();
        fixture.completeAllSteps(stage);
        fixture.council(stage, Vote.APPROVE);

        JsonNode log = log(stage.director(), "?initiative=" + stage.initiative());

        mustKeepTheRules(log);
        List<String> life = log.path("events")
                .valueStream()
                .filter(it -> it.path("relationships")
                        .valueStream()
                        .anyMatch(to -> to.path("objectId").asString().equals("initiative:" + stage.initiative())))
                .map(it -> it.path("type").asString())
                .toList();
        assertThat(life)
                .containsSubsequence(
                        "initiative.registered",
                        "task.submitted",
                        "initiative.milestone-submitted",
                        "council.ballot-cast",
                        "council.round-closed");
        assertThat(log.path("objects")
                        .valueStream()
                        .filter(it -> it.path("id").asString().equals("initiative:" + stage.initiative()))
                        .map(it -> it.at("/attributes/0/value").asString()))
                .containsExactly(fixture.initiative(stage).name());
    }

    @Test
    void onlyAuditorsCanExportAllHistories() throws Exception {
        Stage stage = fixture.registered();
        mustKeepTheRules(log(fixture.person("auditor", "AUDITOR"), ""));
        mvc.perform(get("/api/audit/events.ocel.json").with(as.person(stage.director())))
                .andExpect(it -> assertThat(it.getResponse().getStatus()).isEqualTo(403));
        mvc.perform(get("/api/audit/events.ocel.json?initiative=" + stage.initiative())
                        .with(as.person(fixture.person("stranger", null))))
                .andExpect(it -> assertThat(it.getResponse().getStatus()).isEqualTo(404));
    }

    /** Every type is declared with its attributes, every relation leads somewhere, and times are UTC with seconds, oldest first. */
    private static void mustKeepTheRules(JsonNode log) {
        for (String kind : List.of("event", "object")) {
            Map<String, Set<String>> types = log.path(kind + "Types")
                    .valueStream()
                    .collect(Collectors.toMap(it -> it.path("name").asString(), OcelExportIT::attributes));
            assertThat(log.path(kind + "s")).isNotEmpty().allSatisfy(it -> {
                assertThat(types).containsKey(it.path("type").asString());
                assertThat(types.get(it.path("type").asString())).containsAll(attributes(it));
            });
        }
        Set<String> objects = log.path("objects")
                .valueStream()
                .map(it -> it.path("id").asString())
                .collect(Collectors.toSet());
        assertThat(objects).hasSize(log.path("objects").size());
        assertThat(log.path("events").valueStream().map(it -> it.path("id").asString()))
                .isNotEmpty()
                .doesNotHaveDuplicates();
        assertThat(log.path("events")
                        .valueStream()
                        .map(it -> it.path("time").asString())
                        .toList())
                .isNotEmpty()
                .isSorted()
                .allMatch(it -> it.matches("[\\d-]{10}T\\d\\d:\\d\\d:\\d\\d\\.\\d{3}Z"));
        assertThat(log.path("events")).isNotEmpty().allSatisfy(it -> {
            assertThat(OffsetDateTime.parse(it.path("time").asString())).isNotNull();
            assertThat(it.path("relationships")
                            .valueStream()
                            .map(to -> to.path("objectId").asString()))
                    .isNotEmpty()
                    .isSubsetOf(objects);
        });
    }

    private static Set<String> attributes(JsonNode of) {
        return of.path("attributes")
                .valueStream()
                .map(it -> it.path("name").asString())
                .collect(Collectors.toSet());
    }

    private JsonNode log(UUID person, String query) {
        try {
            return JsonMapper.shared()
                    .readTree(mvc.perform(
                                    get("/api/audit/events.ocel.json" + query).with(as.person(person)))
                            .andReturn()
                            .getResponse()
                            .getContentAsString(StandardCharsets.UTF_8));
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }
}
