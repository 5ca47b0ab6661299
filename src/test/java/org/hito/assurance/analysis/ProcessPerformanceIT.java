package org.hito.assurance.analysis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.modelling.migration.OutdatedProcessFinder;
import org.hito.modelling.release.ModelRelease;
import org.hito.testing.Answer;
import org.hito.testing.AtDepth;
import org.hito.testing.ChangedProcess;
import org.hito.testing.Depth;
import org.hito.testing.ReleaseTestBase;
import org.hito.workflow.engine.ProcessStatistics.Count;
import org.hito.workflow.logic.ChangedPhase;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Checks that process statistics (step durations and paths taken) are correct for each release of the process models,
 * and that an administrator cannot infer an initiative's form answers from them.
 */
@AtDepth(Depth.THOROUGH)
class ProcessPerformanceIT extends ReleaseTestBase {

    private static final String PHASE = "/performance?model=phase-mobilisation";
    private static final String FIRST = "UserTask_FormulateHypothesis";
    private static final String ASK = "UserTask_Ask";
    private static final String EXTRA = "Split_UserTask_Extra0";
    private static final String DEFAULT = "Split_Join";

    @Autowired
    OutdatedProcessFinder outdated;

    @Test
    void aDirectorSeesExactMetricsOfOwnInitiativesOnly() {
        int release = activate(asking("inclusiveGateway", "needsPermit", "needsPermit"))
                .number();
        Stage late = answered(true, 20);
        Stage punctual = answered(false, 1);
        Stage overdue = creation.registered();
        creation.work(overdue);
        clock.advance(Duration.ofDays(20));

        JsonNode own = read(late.director(), "").path("metrics");
        assertThat(step(own, ASK).path("cases").asInt()).isOne();
        assertThat(Duration.ofSeconds(step(own, ASK).path("medianSeconds").asLong())
                        .toDays())
                .isEqualTo(20);
        assertThat(step(own, ASK).path("onTimePercent").intValue()).isZero();
        assertThat(percents(own, EXTRA, "Split_UserTask_Extra1", DEFAULT)).containsExactly("100", "100", "0");

        JsonNode all = read(creation.person("auditor", "AUDITOR"), "&release=" + release)
                .path("metrics");
        assertThat(step(all, ASK).path("cases").asInt()).isEqualTo(2);
        assertThat(step(all, ASK).path("onTimePercent").asInt()).isEqualTo(33);
        assertThat(percents(all, EXTRA, DEFAULT)).containsExactly("50", "50");

        assertThat(page(punctual.director(), "&initiative=" + punctual.initiative()))
                .contains("data-note=\"" + ASK, "24 h · 100\u00a0%", "¿Cuál? → Paso Extra0");
        api(404, late.director(), "&initiative=" + punctual.initiative());
        api(404, late.director(), "&release=99999");
        api(400, late.director(), "&compare=latest");
        api(403, creation.chair(late), "");
    }

    @Test
    void anAdministratorSeesOnlyRoundedTotalsOfAtLeastFiveInitiatives() {
        String release = "&release="
                + activate(asking("exclusiveGateway", "needsPermit")).number();
        UUID admin = creation.person("admin", "ADMINISTRATOR");
        Stage one = answered(true, 0);
        IntStream.range(0, 3).forEach(it -> answered(false, 0));

        JsonNode four = step(read(admin, release).path("metrics"), ASK);
        assertThat(List.of("cases", "medianSeconds", "onTimePercent")).noneMatch(four::hasNonNull);
        api(404, admin, "&initiative=" + one.initiative());

        IntStream.range(0, 2).forEach(it -> answered(false, 0));
        JsonNode six = read(admin, release).path("metrics");
        assertThat(step(six, ASK).path("cases").asInt()).isEqualTo(5);
        assertThat(step(six, ASK).path("onTimePercent").asInt()).isEqualTo(100);
        assertThat(percents(six, EXTRA, DEFAULT)).containsExactly("null", "null");

        IntStream.range(0, 4).forEach(it -> answered(true, 0));
        assertThat(percents(read(admin, release).path("metrics"), EXTRA, DEFAULT))
                .containsExactly("50", "50");
        assertThat(page(admin, release))
                .contains("Reservado")
                .doesNotContain(
                        creation.initiative(one).name(), one.initiative().toString());
    }

    @Test
    void aChoiceIsWithheldFromAdministratorsIfEverybodyChoseAlike() {
        assertThat(Disclosure.ANONYMOUS.showsChoice(List.of(new Count(40, 40)))).isFalse();
        assertThat(Disclosure.ANONYMOUS.showsChoice(List.of(new Count(40, 40), new Count(9, 1))))
                .isFalse();
    }

    @Test
    void aStepCountsForTheReleaseOnWhichItEnded() {
        int before = releases.active().number();
        Stage stage = creation.registered();
        creation.work(stage);
        clock.advance(Duration.ofHours(1));
        ModelRelease after = activate(new ChangedProcess("creation/phase-mobilisation")
                .step("UserTask_RecordCommitments", "legal-review", "camunda:candidateGroups=\"director\"")
                .files());
        assertThat(outdated.existsIn(stage.initiative())).isTrue();
        Answer.of(
                mvc,
                200,
                post("/api/initiatives/" + stage.initiative() + "/migration")
                        .contentType("application/json")
                        .content(JsonMapper.shared()
                                .writeValueAsString(
                                        Map.of("release", after.id(), "grounds", "Nueva revisión", "skipped", "WAIVE")))
                        .with(as.person(stage.director())));
        creation.work(stage);

        String both = "&release=" + after.number() + "&compare=" + before;
        JsonNode report = read(stage.director(), both);

        assertThat(step(report.path("comparison"), FIRST).path("cases").asInt()).isOne();
        assertThat(step(report.path("metrics"), FIRST).path("cases").asInt()).isZero();
        assertThat(step(report.path("metrics"), "UserTask_AssessEnvironment")
                        .path("cases")
                        .asInt())
                .isOne();
        assertThat(page(stage.director(), both)).contains("Revisión jurídica", "No existe en esta versión");
    }

    @Test
    void aNamedPathIsCountedAcrossReleasesUntilItsNameChanges() {
        activateUnchecked(withPath("First", "Con permiso"));
        answered(true, 0);
        activateUnchecked(withPath("Second", "Con permiso"));
        answered(true, 0);
        activateUnchecked(withPath("Second", "Con licencia"));
        answered(true, 0);

        assertThat(read(creation.person("auditor", "AUDITOR"), "")
                        .path("metrics")
                        .path("paths")
                        .valueStream()
                        .map(it -> it.path("name").asString() + " " + it.path("cases"))
                        .filter(it -> it.startsWith("Con ")))
                .containsExactly("Con licencia 1", "Con permiso 2");
    }

    private static Map<String, String> withPath(String id, String name) {
        Map<String, String> files = new HashMap<>(asking("exclusiveGateway", "needsPermit"));
        files.replaceAll((file, text) -> text.replaceFirst(" id=." + EXTRA + ".", "$0 name='" + name + "'")
                .replace(EXTRA, id));
        return files;
    }

    @Test
    void aStepUnderItsEarlierIdIsMarked() {
        Stage stage = creation.registered();
        creation.work(stage);
        String file = "bpmn/creation/phase-mobilisation.bpmn";
        activateUnchecked(Map.of(file, shipped(file).replace(FIRST, "Activity_Renamed")));

        JsonNode metrics = read(stage.director(), "").path("metrics");

        assertThat(step(metrics, FIRST).path("name").asString())
                .isEqualTo(step(metrics, "Activity_Renamed").path("name").asString() + " (versión anterior)");
    }

    @Test
    void aChangedDrawingLeavesRunningWorkUpToDate() {
        Stage stage = creation.registered();
        String file = "bpmn/creation/phase-mobilisation.bpmn";

        activate(Map.of(file, shipped(file).replace("height=\"80\"", "height=\"82\"")));

        assertThat(releases.active().isStandard()).isFalse();
        assertThat(outdated.existsIn(stage.initiative())).isFalse();
    }

    /** The step {@code Ask} is due after three working days. */
    private static Map<String, String> asking(String gateway, String... conditions) {
        return ChangedPhase.asking(ChangedPhase.CHECKBOX)
                .branch(gateway, conditions)
                .replace("name='Paso Ask'", "name='Paso " + UUID.randomUUID() + "' camunda:dueDate='P3D'")
                .files();
    }

    private Stage answered(boolean needsPermit, int afterDays) {
        Stage stage = creation.registered();
        creation.work(stage);
        clock.advance(Duration.ofDays(afterDays));
        creation.work(stage, data -> data.put("needsPermit", needsPermit));
        return stage;
    }

    private static JsonNode step(JsonNode metrics, String element) {
        return find(metrics.path("steps"), "element", element);
    }

    private static List<String> percents(JsonNode metrics, String... flows) {
        return Stream.of(flows)
                .map(it ->
                        find(metrics.path("paths"), "flow", it).path("percent").toString())
                .toList();
    }

    private static JsonNode find(JsonNode list, String field, String value) {
        return list.valueStream()
                .filter(it -> it.path(field).asString().equals(value))
                .findFirst()
                .orElseThrow();
    }

    private JsonNode read(UUID person, String query) {
        return JsonMapper.shared().readTree(api(200, person, query));
    }

    private String api(int status, UUID person, String query) {
        return Answer.of(mvc, status, get("/api" + PHASE + query).with(as.person(person)));
    }

    private String page(UUID person, String query) {
        return Answer.of(mvc, 200, get(PHASE + query).accept("text/html").with(as.visitor(person)));
    }
}
