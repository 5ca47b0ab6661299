package org.hito.creation.gap;

import static org.assertj.core.api.Assertions.assertThat;
import static org.hito.creation.gap.PhaseClient.JUSTIFICATION;
import static org.hito.creation.gap.PhaseClient.SUBMISSION;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.hito.council.rule.Vote;
import org.hito.creation.phase.CreationFixture;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.dashboard.timeline.Timeline;
import org.hito.testing.Api;
import org.hito.testing.As;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.web.servlet.MockMvc;
import tools.jackson.databind.JsonNode;

/** Until a milestone is submitted, its council and advisers cannot tell whether its checks found a gap. */
@HitoTest
class UnsubmittedVerdictTest {

    private static final String STEP = "UserTask_JustifyGaps";
    private static final String TITLE = "Justificar lo que falta";

    @Autowired
    CreationFixture creation;

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Autowired
    Timeline timeline;

    private Api api;

    @BeforeEach
    void connect() {
        api = new Api(mvc, as);
    }

    @Test
    void anInitiativeWithAGapLooksLikeOneWithout() {
        Stage gap = checked("LOW");
        Stage none = checked("HIGH");
        assertThat(creation.openSteps(gap)).containsExactly(JUSTIFICATION);
        assertThat(creation.openSteps(none)).containsExactly(SUBMISSION);
        UUID adviser = creation.adviser(gap);
        UUID otherAdviser = creation.adviser(none);

        SoftAssertions.assertSoftly(softly -> {
            Map<String, String> council = views(none, creation.chair(none));
            views(gap, creation.chair(gap))
                    .forEach((name, view) ->
                            softly.assertThat(view).as("council: " + name).isEqualTo(council.get(name)));
            Map<String, String> advisers = views(none, otherAdviser);
            views(gap, adviser)
                    .forEach((name, view) ->
                            softly.assertThat(view).as("adviser: " + name).isEqualTo(advisers.get(name)));
            softly.assertThat(history(gap)).isEqualTo(history(none));
        });
    }

    @Test
    void theCouncilCannotCountTheEntriesAfterTheCheck() {
        Stage stage = checked("LOW");
        UUID chair = creation.chair(stage);
        creation.workOn(stage, JUSTIFICATION);

        List<JsonNode> entries = entries(stage);
        JsonNode last = entries.get(entries.size() - 1);
        String next = "GET /api" + home(stage) + "/history/" + (last.path("seq").asLong() + 1);

        assertThat(last.path("event").asString()).isEqualTo("initiative.check-completed");
        assertThat(api.status(chair, next, null)).isEqualTo(404);
        assertThat(api.status(stage.director(), next, null)).isEqualTo(200);
        creation.workOn(stage, SUBMISSION);
        assertThat(api.status(chair, next, null)).isEqualTo(200);
    }

    @Test
    void aRecusedMemberCannotCountTheEntriesBeforeTheSubmission() {
        Stage stage = checked("LOW");
        creation.completeAllSteps(stage);

        api.call(
                200,
                creation.chair(stage),
                "POST /api/rounds/" + creation.openRound(stage).id() + "/recusals",
                Map.of("grounds", "Mi entidad se beneficia"));

        List<JsonNode> entries = entries(stage);
        assertThat(entries.stream().map(it -> it.path("event").asString()))
                .endsWith("initiative.check-completed")
                .containsOnlyOnce("initiative.check-completed");
        String next = "GET /api" + home(stage) + "/history/"
                + (entries.getLast().path("seq").asLong() + 1);
        assertThat(api.status(creation.chair(stage), next, null)).isEqualTo(404);

        creation.councilWithout(creation.chair(stage), stage, Vote.APPROVE);
        creation.completeAllSteps(stage);

        assertThat(entries(stage)).hasSameSizeAs(entries);
        assertThat(api.status(creation.chair(stage), next, null)).isEqualTo(404);
        assertThat(api.page(creation.chair(stage), home(stage) + "/history")).contains("el historial termina");
    }

    @Test
    void theJustificationAppearsWithEachSubmission() {
        Stage stage = checked("LOW");
        UUID chair = creation.chair(stage);
        for (int round = 1; round <= 2; round++) {
            creation.workUntil(stage, JUSTIFICATION);
            String step = diagram(stage) + "/steps/" + STEP;
            String unreached = text(chair, step);
            creation.workOn(stage, JUSTIFICATION);

            assertThat(text(chair, step)).isEqualTo(unreached);
            assertThat(phase(stage, chair).toString()).doesNotContain(STEP, "UserTask_SubmitMilestone");
            assertThat(phase(stage, stage.director()).toString()).contains(STEP);
            assertThat(justifications(stage)).hasSize(2 * (round - 1));

            creation.workOn(stage, SUBMISSION);

            assertThat(text(chair, step)).isNotEqualTo(unreached);
            assertThat(phase(stage, chair).toString()).contains(STEP);
            assertThat(justifications(stage)).hasSize(2 * round);
            creation.council(stage, Vote.RETURN);
        }
    }

    /** An initiative whose first phase has just been checked. */
    private Stage checked(String markets) {
        Stage stage = creation.registered();
        creation.workUntil(stage, GapRules.ENVIRONMENT);
        creation.work(stage, it -> it.put("businessCapacity", "HIGH").put("marketDynamics", markets));
        creation.workUntil(stage, GapRules.ACTORS);
        creation.work(stage, GapRules::everyKind);
        creation.workUntil(stage, "record-commitments");
        creation.work(stage);
        return stage;
    }

    /** What councils and advisers both read, without the ids, names and times that differ between any two initiatives. */
    private Map<String, String> views(Stage stage, UUID reader) {
        Map<String, String> views = new LinkedHashMap<>();
        String home = home(stage);
        JsonNode phase = phase(stage, reader);
        views.put("process", phase.path("activeElements") + " " + phase.path("finishedElements"));
        views.put("diagram", masked(stage, text(reader, diagram(stage))));
        for (String step : List.of(STEP, "UserTask_SubmitMilestone")) {
            views.put(step, masked(stage, text(reader, diagram(stage) + "/steps/" + step)));
        }
        views.put(
                "status",
                masked(stage, api.get(reader, "/api" + home + "/status").toString()));
        for (String list : List.of("/api/tasks", "/api/events")) {
            String items =
                    api.get(reader, list + "?initiative=" + stage.initiative()).toString();
            views.put(list, String.valueOf(items.contains("/tasks/") || items.contains(JUSTIFICATION)));
        }
        views.put("overview with the step count", masked(stage, text(reader, home)));
        JsonNode line = api.get(reader, "/api/portfolio?limit=200")
                .path("items")
                .valueStream()
                .filter(it -> it.toString().contains(stage.initiative().toString()))
                .findFirst()
                .orElseThrow();
        views.put(
                "forecast",
                String.valueOf(creation.as(reader, () -> timeline.of(List.of(stage.initiative())))
                        .get(0)
                        .outlook()
                        .pace()));
        views.put("timeline", masked(stage, line.toString()));
        return views;
    }

    /** The entries from the last check on as the chair reads them: in the API, in the list and on their pages. */
    private List<String> history(Stage stage) {
        UUID chair = creation.chair(stage);
        List<JsonNode> entries = entries(stage);
        int check = entries.stream()
                .map(it -> it.path("event").asString())
                .toList()
                .lastIndexOf("initiative.check-completed");
        assertThat(api.page(chair, home(stage) + "/history?routine=true")).doesNotContain(TITLE);
        assertThat(api.page(chair, home(stage) + "/story")).doesNotContain(TITLE);
        List<String> shown = entries.stream()
                .skip(check)
                .map(it -> it.path("event") + " " + it.path("summary") + it.path("reference") + it.path("data")
                        + api.page(chair, home(stage) + "/history/" + it.path("seq"))
                                .contains(TITLE))
                .map(it -> masked(stage, it))
                .toList();
        assertThat(shown).hasSize(1);
        return shown;
    }

    private List<JsonNode> entries(Stage stage) {
        return api.get(creation.chair(stage), "/api" + home(stage) + "/history?limit=200")
                .path("items")
                .valueStream()
                .toList();
    }

    private List<JsonNode> justifications(Stage stage) {
        return entries(stage).stream()
                .filter(it -> it.toString().contains(STEP) || it.toString().contains(JUSTIFICATION))
                .toList();
    }

    /** The latest run of the phase's process. */
    private JsonNode phase(Stage stage, UUID reader) {
        return withDescendants(api.get(reader, "/api" + home(stage) + "/processes"))
                .filter(it -> it.path("definition").asString().equals("phase-mobilisation"))
                .reduce((earlier, later) -> later)
                .orElseThrow();
    }

    private static Stream<JsonNode> withDescendants(JsonNode process) {
        return Stream.concat(
                Stream.of(process),
                process.path("children").valueStream().flatMap(UnsubmittedVerdictTest::withDescendants));
    }

    private String diagram(Stage stage) {
        return home(stage) + "/diagram/"
                + phase(stage, stage.director()).path("id").asString();
    }

    private String text(UUID reader, String path) {
        String page = api.page(reader, path);
        return page.substring(page.indexOf("<main"), page.indexOf("</main>"))
                .replaceAll("name=\"_csrf\" value=\"[^\"]*\"", "")
                .replaceAll("\\s+", " ");
    }

    private String masked(Stage stage, String text) {
        return text.replace(creation.initiative(stage).name(), "NAME")
                .replace(creation.initiative(stage).reference(), "REFERENCE")
                .replaceAll("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}", "ID")
                .replaceAll("\\d+:\\d\\d(:[\\d.]+)?(.[ap]\\..m\\.)?", "TIME");
    }

    private static String home(Stage stage) {
        return "/initiatives/" + stage.initiative();
    }
}
