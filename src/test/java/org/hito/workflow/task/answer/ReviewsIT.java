package org.hito.workflow.task.answer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import org.camunda.bpm.engine.ManagementService;
import org.camunda.bpm.model.bpmn.Bpmn;
import org.hito.council.rule.Vote;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.initiative.Phase;
import org.hito.testing.Answer;
import org.hito.testing.AtDepth;
import org.hito.testing.ChangedProcess;
import org.hito.testing.Depth;
import org.hito.testing.ReleaseTestBase;
import org.hito.workflow.logic.ChangedPhase;
import org.hito.workflow.task.TaskOperations;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;

/**
 * Tests that the answers from review steps which a chamber has added are shown to the people who do the next tasks, and
 * to those who decide.
 */
@AtDepth(Depth.CI)
class ReviewsIT extends ReleaseTestBase {

    private static final String PHASE = "creation/phase-mobilisation";
    private static final String FIRST = "UserTask_FormulateHypothesis";
    private static final String DIRECTOR = "camunda:candidateGroups=\"director\"";
    private static final String OPINION = "Concepto con reservas";

    @Autowired
    ManagementService management;

    @Autowired
    TaskOperations taskList;

    @Autowired
    JdbcClient jdbc;

    @Test
    void aReopenedTaskShowsTheReviewThatSentItBack() {
        activateUnchecked(ChangedPhase.asking(ChangedPhase.CHECKBOX, ChangedPhase.NOTES)
                .branch("exclusiveGateway", "needsPermit")
                .replace(
                        "sourceRef='UserTask_Extra0' targetRef='Join'",
                        "sourceRef='UserTask_Extra0' targetRef='" + FIRST + "'")
                .files());
        Stage stage = creation.registered();
        work(stage);
        creation.work(stage, data -> data.put("needsPermit", true).put("notes", OPINION));
        work(stage);

        assertThat(creation.openSteps(stage)).containsExactly("formulate-hypothesis");
        assertThat(openTask(stage)).contains(OPINION).containsPattern("<details class=\"act\" open");
    }

    @Test
    void theDossierHasEveryMembersAnswerAndNoMemberReadsAnothers() {
        activateUnchecked(new ChangedProcess(PHASE)
                .step(FIRST, "review", "camunda:candidateGroups=\"director,professional\"")
                .replace("Flow_FormulateHypothesis_AssessEnvironment</bpmn:outgoing>\n</bpmn:userTask>", """
                        Flow_FormulateHypothesis_AssessEnvironment</bpmn:outgoing>
                        <bpmn:multiInstanceLoopCharacteristics>
                          <bpmn:loopCardinality>2</bpmn:loopCardinality>
                        </bpmn:multiInstanceLoopCharacteristics></bpmn:userTask>
                        """)
                .files());
        Stage stage = creation.registered();
        Stage colleague = new Stage(creation.member(stage, "PROFESSIONAL"), stage.initiative(), stage.client());
        work(stage);
        creation.work(stage, data -> data.put("opinion", OPINION));
        assertThat(openTask(colleague)).doesNotContain(OPINION);
        creation.work(colleague, data -> data.put("opinion", "Sin reparos"));
        creation.completeAllSteps(stage);

        assertThat(dossier(stage, Phase.MOBILISATION))
                .contains(OPINION, "Sin reparos")
                .containsOnlyOnce("id=\"review\"");
        creation.council(stage, Vote.RETURN);
        assertThat(openTask(stage)).doesNotContain("value=\"review\"");
    }

    @Test
    void theStepsOfACalledProcessAreInTheCallersDossier() {
        Map<String, String> files = new TreeMap<>(new ChangedPhase("phase-mobilisation", FIRST)
                .then("Call", "<bpmn:callActivity id='Call' name='Verificar' calledElement='due-diligence'/>")
                .form("diligence", ChangedPhase.NOTES)
                .files());
        files.put(
                "bpmn/creation/due-diligence.bpmn",
                Bpmn.convertToString(Bpmn.createExecutableProcess("due-diligence")
                        .camundaHistoryTimeToLive(3650)
                        .startEvent()
                        .userTask("UserTask_Diligence")
                        .name("Verificar")
                        .camundaFormRef("diligence")
                        .camundaFormRefBinding("deployment")
                        .camundaCandidateGroups("director")
                        .endEvent()
                        .done()));
        activateUnchecked(files);
        Stage stage = creation.registered();
        work(stage);
        creation.workOn(stage, "diligence", data -> data.put("notes", OPINION));
        creation.completeAllSteps(stage);

        assertThat(dossier(stage, Phase.MOBILISATION)).contains(OPINION);
    }

    @Test
    void aStepThatATimerEndsIsNotAssessed() {
        activateUnchecked(new ChangedProcess("creation/phase-mobilisation")
                .replace(
                        "<bpmn:userTask id=\"" + FIRST,
                        timeout("AssessEnvironment", "IdentifyActors")
                                + timeout("IdentifyActors", "ConveneActors")
                                + timeout("RecordCommitments", "SubmitMilestone")
                                        .replace("UserTask_SubmitMilestone", "ServiceTask_CheckMobilisation")
                                + "<bpmn:userTask id=\"" + FIRST)
                .files());
        Stage stage = creation.registered();
        work(stage);
        fire(stage, "AfterAssessEnvironment");
        fire(stage, "AfterIdentifyActors");
        creation.workUntil(stage, "record-commitments");
        fire(stage, "AfterRecordCommitments");
        creation.completeAllSteps(stage);

        assertThat(dossier(stage, Phase.MOBILISATION))
                .contains("Sin evaluar: las condiciones del entorno", "Sin evaluar: los tipos de organización")
                .doesNotContain("Con faltantes");
        for (Phase phase : List.of(Phase.STRATEGY, Phase.STRUCTURING)) {
            creation.council(stage, Vote.APPROVE);
            creation.completeAllSteps(stage);
            assertThat(creation.openRound(stage).item().phase()).isEqualTo(phase);
        }
        assertThat(dossier(stage, Phase.STRUCTURING))
                .contains("Sin evaluar: los compromisos")
                .doesNotContain("No hay suficientes empresas");
    }

    @Test
    void theMilestoneSaysWhichTaskItsVoteWaitsFor() {
        String side = """
                <bpmn:userTask id="Side" name="Explicar la demora" camunda:formRef="review"
                    camunda:formRefBinding="deployment" camunda:candidateGroups="professional"/>
                <bpmn:sequenceFlow id="ToSide" sourceRef="Timer" targetRef="Side"/>
                """;
        activateUnchecked(new ChangedProcess(PHASE)
                .step(FIRST, "review", DIRECTOR)
                .reminder(FIRST, "P2D", "remindDelegate", "")
                .replace("<bpmn:endEvent id=\"Reminded\"", side + "<bpmn:endEvent id=\"Reminded\"")
                .files());
        Stage stage = creation.registered();
        Stage colleague = new Stage(creation.member(stage, "PROFESSIONAL"), stage.initiative(), stage.client());
        String home = "/initiatives/" + stage.initiative();
        fire(stage, "Timer");
        creation.workUntil(stage, "submit-milestone");
        assertThat(openTask(stage)).contains("se abrirá cuando termine: Explicar la demora");
        assertThat(creation.open(colleague).get(0).subject()).isNull();
        work(stage);

        assertThat(page(stage.director(), home + "/dossier"))
                .contains("ya presentó el hito", "cuando termine: Explicar la demora");
        assertThat(page(stage.director(), home)).contains("La votación del hito 1 espera esta tarea");
        work(colleague);
        assertThat(creation.openRound(stage).item().phase()).isEqualTo(Phase.MOBILISATION);
        assertThat(page(stage.director(), home + "/dossier")).doesNotContain("ya presentó el hito");
    }

    @Test
    void advisersCouncilsAndGatesReadTheStepsBeforeTheirDecision() {
        Map<String, String> files = new TreeMap<>();
        Map.of(
                        "creation/phase-structuring", "UserTask_PlanActions",
                        "operation/founding", "StartEvent_DesignApproved",
                        "operation/operating-year", "UserTask_EvaluateYear",
                        "project/project-stage", "UserTask_FormulateProject")
                .forEach((process, after) -> files.putAll(new ChangedProcess(process)
                        .step(after, "review-" + process.split("/")[1], DIRECTOR)
                        .files()));
        files.computeIfPresent(
                "forms/operation/review-operating-year.form", (name, form) -> form.replace("\"components\": [", """
                        "components": [{"id": "Field_0", "type": "filepicker", "key": "files", "label": "Soporte"},
                        """));
        activate(files);
        Stage stage = creation.registered();
        String home = "/initiatives/" + stage.initiative();
        for (int milestone = 0; milestone < 2; milestone++) {
            creation.completeAllSteps(stage);
            creation.council(stage, Vote.APPROVE);
        }
        UUID adviser = creation.adviser(stage);
        review(stage, "review-phase-structuring", "Del plan");
        creation.completeAllSteps(stage);
        assertThat(question(stage)).contains("Concepto: Del plan");
        advise(stage, adviser);
        creation.council(stage, Vote.APPROVE);

        review(stage, "review-founding", "De la fundación");
        creation.completeAllSteps(stage);
        assertThat(dossier(stage, Phase.IMPLEMENTATION)).contains("De la fundación");
        creation.council(stage, Vote.APPROVE);

        creation.completeAllSteps(stage);
        advise(stage, adviser);
        creation.council(stage, Vote.APPROVE);
        creation.workUntil(stage, "review-operating-year");
        String file = creation.upload(stage);
        creation.work(
                stage, data -> data.put("opinion", "Del año").putArray("files").add(file));
        UUID chair = creation.chair(stage);
        Answer.of(mvc, 404, get("/api/documents/" + file).with(as.person(chair)));
        String year = home + "/years/"
                + jdbc.sql("SELECT year FROM operation_year WHERE initiative = ?")
                        .param(stage.initiative())
                        .query(Integer.class)
                        .single();
        assertThat(page(stage.director(), year)).contains("Del año");
        assertThat(page(chair, year)).doesNotContain("Del año");
        work(stage);
        assertThat(page(chair, creation.openRound(stage).item().papers().get(0).href()))
                .contains("Del año", file);
        Answer.of(mvc, 200, get("/api/documents/" + file).with(as.person(chair)));

        String project = "/projects/" + proposeProject(stage);
        review(stage, "review-project-stage", "Del proyecto");
        creation.completeAllSteps(stage);
        assertThat(page(stage.director(), project)).contains("Del proyecto");
        assertThat(page(adviser, project + "/sheets/1")).contains("Del proyecto");
        advise(stage, adviser, () -> assertThat(openTask(stage)).contains("Del proyecto"));
    }

    private void review(Stage stage, String step, String opinion) {
        creation.workUntil(stage, step);
        creation.workOn(stage, step, data -> data.put("opinion", opinion));
    }

    private void advise(Stage stage, UUID adviser) {
        advise(stage, adviser, () -> creation.completeAllSteps(stage));
    }

    private void advise(Stage stage, UUID adviser, Runnable then) {
        creation.completeAllSteps(new Stage(adviser, stage.initiative(), stage.client()));
        then.run();
    }

    private String question(Stage stage) {
        return jdbc.sql("SELECT text FROM council_opinion_request WHERE initiative = ?")
                .param(stage.initiative())
                .query(String.class)
                .single();
    }

    private static String timeout(String step, String next) {
        return """
                <bpmn:boundaryEvent id="After%1$s" name="Plazo" attachedToRef="UserTask_%1$s">
                  <bpmn:timerEventDefinition><bpmn:timeDuration>P5D</bpmn:timeDuration></bpmn:timerEventDefinition>
                </bpmn:boundaryEvent>
                <bpmn:sequenceFlow id="Past%1$s" sourceRef="After%1$s" targetRef="UserTask_%2$s"/>
                """.formatted(step, next);
    }

    private void fire(Stage stage, String timer) {
        management.executeJob(management
                .createJobQuery()
                .processInstanceId(taskList.openIn(stage.initiative()).get(0).processInstance())
                .activityId(timer)
                .singleResult()
                .getId());
    }

    private void work(Stage stage) {
        creation.work(stage);
        clock.advance(Duration.ofMinutes(1));
    }

    private String openTask(Stage stage) {
        return page(stage.director(), "/tasks/" + creation.open(stage).get(0).id());
    }

    private String dossier(Stage stage, Phase phase) {
        return page(creation.chair(stage), "/initiatives/" + stage.initiative() + "/dossier?round=1&phase=" + phase);
    }

    private String page(UUID person, String path) {
        return Answer.of(mvc, 200, get(path).accept("text/html").with(as.visitor(person)));
    }
}
