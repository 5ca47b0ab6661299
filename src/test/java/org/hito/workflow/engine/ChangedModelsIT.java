package org.hito.workflow.engine;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import org.camunda.bpm.engine.ManagementService;
import org.camunda.bpm.engine.RepositoryService;
import org.camunda.bpm.engine.TaskService;
import org.camunda.bpm.engine.runtime.Job;
import org.camunda.bpm.engine.task.Task;
import org.hito.admin.JobRunner;
import org.hito.creation.phase.CreationFixture;
import org.hito.platform.startup.StartupRefused;
import org.hito.testing.Answer;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.hito.testing.ReleaseTestBase;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.annotation.Autowired;

/** Tests how a change to a chamber's customised models affects running processes and the next application startup. */
@AtDepth(Depth.CI)
class ChangedModelsIT extends ReleaseTestBase {

    private static final String MODEL = "bpmn/creation/phase-mobilisation.bpmn";
    private static final String STEP = "UserTask_FormulateHypothesis";

    @Autowired
    ModelDeployment deployment;

    @Autowired
    RepositoryService repository;

    @Autowired
    ManagementService management;

    @Autowired
    TaskService tasks;

    @Autowired
    JobRunner jobRunner;

    @Test
    void runningWorkShowsTheDiagramStepsAndTextsOfItsOwnVersion() {
        deploy(
                shipped(MODEL).replace("Formular la hipótesis", "Plantear la apuesta"),
                Map.of(
                        "i18n/models_en.properties",
                        "phase-mobilisation.%1$s=State the bet\nphase-mobilisation.%1$s.documentation=Earlier help"
                                .formatted(STEP),
                        "i18n/forms_en.properties",
                        "creation.formulate-hypothesis=Earlier form"));
        CreationFixture.Stage stage = creation.registered();
        Task task = task(stage);
        String xml = "/models/phase-mobilisation?version="
                + repository.getProcessDefinition(task.getProcessDefinitionId()).getVersion();
        String diagram = "/initiatives/" + stage.initiative() + "/diagram/" + task.getProcessInstanceId();

        deploy(
                shipped(MODEL).replace(STEP, "UserTask_Replacement").replace("Valorar el entorno", "Paso nuevo"),
                Map.of());

        assertThat(page(stage, diagram, "es"))
                .contains("Plantear la apuesta", xml)
                .doesNotContain("Paso nuevo");
        assertThat(page(stage, diagram + "/steps/" + STEP, "en")).contains("State the bet", "Earlier help");
        assertThat(page(stage, "/tasks/" + task.getId(), "en"))
                .contains("State the bet", "Earlier help")
                .doesNotContain("Paso nuevo");
        assertThat(page(stage, "/tasks/" + task.getId() + "/diagram", "en"))
                .contains("State the bet", xml)
                .doesNotContain("Paso nuevo");
        assertThat(page(stage, xml, "en")).contains("State the bet");
        assertThat(Answer.of(
                        mvc,
                        200,
                        get("/api/tasks/" + task.getId() + "/form")
                                .header("Accept-Language", "en")
                                .with(as.person(stage.director()))))
                .contains("Earlier form");
        creation.work(stage);
        assertThat(page(stage, "/initiatives/" + stage.initiative() + "/history", "es"))
                .contains("Plantear la apuesta");
    }

    @Test
    void anErrorInDeployedModelsIsShownAndOnlyANewOneStopsTheStart(@TempDir Path folder) throws IOException {
        String faulty =
                shipped(MODEL).replace("id=\"" + STEP + "\"", "id=\"" + STEP + "\" camunda:candidateUsers=\"ana\"");
        deploy(faulty, Map.of());

        deployment.start();
        assertThat(Answer.of(mvc, 200, get("/setup-warnings").with(as.visitor("admin"))))
                .contains(MODEL, STEP, "Candidate Users");

        Files.createDirectories(folder.resolve(MODEL).getParent());
        Files.writeString(folder.resolve(MODEL), faulty);
        deployment.start(folder.toString(), ShippedModels.files());
        assertThat(releases.ownFiles(releases.active().id()).get(MODEL))
                .asString(UTF_8)
                .isEqualTo(faulty);

        Files.writeString(folder.resolve(MODEL), faulty.replace("${!checksMet}", "${now()}"));
        assertThatThrownBy(() -> deployment.start(folder.toString(), ShippedModels.files()))
                .isInstanceOf(StartupRefused.class)
                .hasMessageContaining("now()")
                .hasMessageNotContaining("Candidate Users");
    }

    @Test
    void aDurationCountsFromWhenItsTimerWasSet() {
        String timer = """
                <bpmn:boundaryEvent id="Timeout" attachedToRef="UserTask_FormulateHypothesis">
                  <bpmn:timerEventDefinition><bpmn:timeDuration>P2D</bpmn:timeDuration></bpmn:timerEventDefinition>
                </bpmn:boundaryEvent>
                <bpmn:sequenceFlow id="Flow_Timeout" sourceRef="Timeout" targetRef="UserTask_AssessEnvironment" />
                """;
        deploy(shipped(MODEL).replace("</bpmn:process>", timer + "</bpmn:process>"), Map.of());
        CreationFixture.Stage stage = creation.registered();
        Job job = management
                .createJobQuery()
                .processInstanceId(task(stage).getProcessInstanceId())
                .activityId("Timeout")
                .singleResult();

        clock.advance(Duration.ofDays(1));
        assertThat(jobRunner.run(job.getId())).isFalse();
        clock.advance(Duration.ofHours(25));
        assertThat(jobRunner.run(job.getId())).isTrue();

        assertThat(task(stage).getTaskDefinitionKey()).isEqualTo("UserTask_AssessEnvironment");
    }

    private void deploy(String model, Map<String, String> translations) {
        Map<String, String> files = new TreeMap<>(translations);
        files.put(MODEL, model);
        activateUnchecked(files);
    }

    private Task task(CreationFixture.Stage stage) {
        return tasks.createTaskQuery()
                .processInstanceBusinessKey(stage.initiative().toString())
                .singleResult();
    }

    private String page(CreationFixture.Stage stage, String path, String language) {
        return Answer.of(mvc, 200, get(path).param("lang", language).with(as.visitor(stage.director())));
    }
}
