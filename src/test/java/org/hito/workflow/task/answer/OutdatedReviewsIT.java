package org.hito.workflow.task.answer;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.hito.council.rule.Vote;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.journey.DownloadedText;
import org.hito.modelling.editor.GuidedEditor;
import org.hito.testing.Answer;
import org.hito.testing.AtDepth;
import org.hito.testing.ChangedProcess;
import org.hito.testing.Depth;
import org.hito.testing.ReleaseTestBase;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Tests that reviews and opinions are shown as outdated once their answers change, and can be asked for again. */
@AtDepth(Depth.CI)
class OutdatedReviewsIT extends ReleaseTestBase {

    private static final JsonMapper JSON = JsonMapper.shared();
    private static final String HYPOTHESIS = "formulate-hypothesis";
    private static final String REVIEW_PROPERTY =
            "<bpmn:extensionElements><camunda:properties><camunda:property name='review' value='true'/>"
                    + "</camunda:properties></bpmn:extensionElements>";

    private Stage stage;
    private String home;

    /** Keeps the release between tests, because each activation takes seconds. */
    @Override
    @BeforeEach
    protected void restoreStandardRelease() {
        if (!releases.ownFiles(releases.active().id()).containsKey("forms/creation/fiscal.form")) {
            Map<String, String> files = new TreeMap<>();
            new GuidedEditor()
                    .apply(
                            "step",
                            "bpmn/creation/phase-mobilisation.bpmn",
                            "UserTask_FormulateHypothesis",
                            "{name:'Fiscal',instructions:'Revise',who:'director',review:true}")
                    .files()
                    .forEach((name, content) -> files.put(name, new String(content, UTF_8)));
            files.putAll(changedAfterReview("operation/operating-year", "StartEvent_YearBegun", "year"));
            files.putAll(changedAfterReview("project/project-stage", "UserTask_FormulateProject", "project"));
            activate(files);
        }
        stage = creation.registered();
        home = "/initiatives/" + stage.initiative();
    }

    /** A form, its review, and the same form again. */
    private static Map<String, String> changedAfterReview(String process, String after, String name) {
        String director = "camunda:candidateGroups=\"director\"";
        String review = "</bpmn:documentation>\n  <bpmn:incoming>To_" + name + "-review";
        Map<String, String> files = new TreeMap<>(new ChangedProcess(process)
                .step(after, name + "-figures", director)
                .step("Task_" + name + "-figures", name + "-review", director)
                .step("Task_" + name + "-review", "again", director)
                .replace("formRef=\"again\"", "formRef=\"" + name + "-figures\"")
                .replace(review, review.replace("\n", REVIEW_PROPERTY))
                .files());
        files.keySet().removeIf(it -> it.endsWith("/again.form"));
        return files;
    }

    @Test
    void aCorrectionOutdatesTheReviewAndTheCouncilIsTold() {
        creation.workUntil(stage, "submit-milestone");
        assertThat(review().path("outdated").asBoolean()).isFalse();

        correctHypothesis("Otra apuesta");
        creation.completeAllSteps(stage);

        UUID chair = creation.chair(stage);
        assertThat(page(chair, home + "/dossier?phase=MOBILISATION&round=1"))
                .contains("Revisión desactualizada", "Después: Otra apuesta");
        assertThat(page(chair, "/rounds/" + creation.openRound(stage).id())).contains("Revisiones desactualizadas");
        Answer.bytes(
                mvc, 200, get(home + "/dossier.pdf?phase=MOBILISATION&round=1").with(as.visitor(chair)));
        send(409, stage.director(), "/api/tasks/" + review().path("task").asString() + "/ask-again");
    }

    @Test
    void theQuestionsOfThePhaseHaveTheReviewWithoutItsAnswers() throws IOException {
        creation.workUntil(stage, "submit-milestone");

        String text = DownloadedText.of(Answer.bytes(
                mvc, 200, get(home + "/phases/MOBILISATION/questions.docx").with(as.visitor(stage.director()))));

        String review =
                text.substring(text.lastIndexOf("\n2. Fiscal\n"), text.lastIndexOf("\n3. Valorar el entorno\n"));
        assertThat(review).contains("Hecho", "Sus respuestas no aparecen aquí").doesNotContain("☒", "☐");
    }

    @Test
    void theTeamAsksForItAgainAndTheSubmissionWaits() {
        creation.workUntil(stage, "submit-milestone");
        correctHypothesis("Otra apuesta");
        String again = "/tasks/" + review().path("task").asString() + "/ask-again";
        assertThat(page(stage.director(), home + "/dossier")).contains(again);

        send(404, creation.chair(stage), "/api" + again);
        send(204, stage.director(), "/api" + again);
        send(409, stage.director(), "/api" + again);

        assertThat(page(stage.director(), task("submit-milestone"))).contains("hay que completar estas tareas: Fiscal");
        creation.workOn(stage, "fiscal");
        assertThat(review().path("outdated").asBoolean()).isFalse();
        assertThat(creation.openSteps(stage)).containsExactly("submit-milestone");
        creation.completeAllSteps(stage);
        assertThat(page(stage.director(), home + "/history")).contains("pidió de nuevo la revisión «Fiscal»");
        assertThat(creation.openRound(stage).open()).isTrue();
    }

    @Test
    void aReviewThatSentTheWorkBackOpensAgainOnlyOnce() {
        creation.workUntil(stage, "fiscal");
        creation.work(
                stage,
                data -> data.put("reviewDecision", "SEND_BACK")
                        .put("reviewReason", "Falta precisar la apuesta")
                        .remove("approvalReason"));
        correctHypothesis("Otra apuesta");

        send(409, stage.director(), "/api/tasks/" + review().path("task").asString() + "/ask-again");

        creation.workOn(stage, HYPOTHESIS);
        assertThat(creation.openSteps(stage)).containsExactly("fiscal");
    }

    @Test
    void aReviewerIsShownWhatChangedWhileHerPageWasOpen() {
        creation.workUntil(stage, "fiscal");
        String task = task("fiscal");
        String shown = reviewedUpTo(page(stage.director(), task));
        correctHypothesis("Otra apuesta");

        String refused = approve(409, task, shown);

        assertThat(refused).contains("cambiaron mientras usted revisaba", "Después: Otra apuesta");
        approve(302, task, reviewedUpTo(refused));
    }

    @Test
    void aReviewWhoseAnswersChangedSinceItsTagWasReadIsRefused() throws Exception {
        creation.workUntil(stage, "fiscal");
        String task = "/api" + task("fiscal");
        String read = tag(task);
        correctHypothesis("Otra apuesta");

        approveIfMatch(412, task, read);

        assertThat(creation.openSteps(stage)).contains("fiscal");
        approveIfMatch(200, task, tag(task));
    }

    private String tag(String task) throws Exception {
        return mvc.perform(get(task + "/form").with(as.person(stage.director())))
                .andReturn()
                .getResponse()
                .getHeader("ETag");
    }

    private void approveIfMatch(int status, String task, String tag) {
        Answer.of(
                mvc,
                status,
                post(task + "/complete").header("If-Match", tag).with(as.person(stage.director())),
                "{\"data\":{\"reviewDecision\":\"APPROVE\"}}");
    }

    @Test
    void reworkOutdatesTheAdvisersOpinionsAndTheyCanBeConsultedAgain() {
        for (int milestone = 0; milestone < 2; milestone++) {
            creation.completeAllSteps(stage);
            creation.council(stage, Vote.APPROVE);
        }
        Stage adviser = new Stage(creation.adviser(stage), stage.initiative(), stage.client());
        creation.completeAllSteps(stage);
        creation.completeAllSteps(adviser);
        creation.completeAllSteps(stage);
        String opinion = "/api/opinions/"
                + read(stage.director(), "/api/opinions?initiative=" + stage.initiative())
                        .at("/items/0/id")
                        .asString();
        creation.council(stage, Vote.RETURN);
        send(409, stage.director(), opinion + "/ask-again");

        creation.work(stage, data -> data.putArray("reopen").add("plan-actions"));
        creation.work(stage, data -> ((ObjectNode) data.at("/strategies/0")).put("strategy", "Exportar"));

        assertThat(read(stage.director(), opinion).at("/changedSince/0/after").asString())
                .contains("Exportar");
        assertThat(read(adviser.director(), opinion).toString())
                .contains("\"outdated\":true")
                .doesNotContain("Exportar");
        assertThat(page(stage.director(), home + "/dossier?phase=STRUCTURING"))
                .contains("Conceptos desactualizados", "Consultar de nuevo");
        send(204, stage.director(), opinion + "/ask-again");
        send(200, stage.director(), "/api" + home + "/hold");
        send(200, stage.director(), "/api" + home + "/resume");
        creation.completeAllSteps(adviser);
        assertThat(read(stage.director(), "/api/opinions?initiative=" + stage.initiative())
                        .path("items")
                        .valueStream()
                        .map(it -> it.path("status").asString() + " " + it.path("outdated")))
                .containsExactly("CLOSED false", "CLOSED true");
    }

    @Test
    void yearsAndProjectsShowAnOutdatedReviewToTheTeamAndToThoseWhoDecide() {
        for (int milestone = 0; milestone < 4; milestone++) {
            creation.completeAllSteps(stage);
            creation.council(stage, Vote.APPROVE);
        }
        changeAfterReview("year");
        String year = home + "/years/"
                + read(stage.director(), "/api" + home + "/years").at("/items/0/year");
        assertThat(page(stage.director(), year)).contains("Revisión desactualizada", "/ask-again");
        creation.completeAllSteps(stage);
        assertThat(page(
                        creation.chair(stage),
                        creation.openRound(stage).item().papers().get(0).href()))
                .contains("Antes: Uno", "Después: Noventa");
        creation.council(stage, Vote.APPROVE);
        assertThat(page(stage.director(), year)).doesNotContain("/ask-again");

        String project = "/projects/" + proposeProject(stage);
        changeAfterReview("project");
        Matcher again = Pattern.compile("/tasks/[^/\"]+/ask-again").matcher(page(stage.director(), project));
        assertThat(again.find()).isTrue();
        send(204, stage.director(), "/api" + again.group());
        creation.workOn(stage, "project-review");

        assertThat(page(stage.director(), project)).contains("Noventa").doesNotContain("Revisión desactualizada");
    }

    private void changeAfterReview(String name) {
        creation.workUntil(stage, name + "-figures");
        creation.workOn(stage, name + "-figures", data -> data.put("opinion", "Uno"));
        creation.workOn(stage, name + "-review");
        creation.workOn(stage, "again", data -> data.put("opinion", "Noventa"));
    }

    private String approve(int status, String task, String reviewed) {
        return Answer.of(
                mvc,
                status,
                post(task)
                        .param("reviewDecision", "APPROVE")
                        .param("_reviewed", reviewed)
                        .with(as.visitor(stage.director())));
    }

    private static String reviewedUpTo(String page) {
        return Pattern.compile("name=\"_reviewed\" value=\"([^\"]+)\"")
                .matcher(page)
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
    }

    @Test
    void aCorrectionNeedsAReasonOnceAReviewerHasTheAnswers() {
        creation.workOn(stage, HYPOTHESIS);
        String path = "/api" + home + "/dossier/" + HYPOTHESIS + "/correction";
        ObjectNode data = read(stage.director(), path).path("data").asObject();
        data.put("hypothesis", "Otra apuesta, que nadie ha revisado todavía");

        assertThat(Answer.of(mvc, 422, post(path).with(as.person(stage.director())), "{\"data\":" + data + "}"))
                .contains("correctionGrounds");
    }

    private void correctHypothesis(String text) {
        String path = "/api" + home + "/dossier/" + HYPOTHESIS + "/correction";
        ObjectNode data = read(stage.director(), path).path("data").asObject();
        data.put("hypothesis", text).put("correctionGrounds", "Cambió el mercado");
        Answer.of(mvc, 200, post(path).with(as.person(stage.director())), "{\"data\":" + data + "}");
    }

    private JsonNode review() {
        return read(stage.director(), "/api" + home + "/dossier")
                .at("/dossiers/0/sections")
                .valueStream()
                .filter(it -> it.path("form").asString().equals("fiscal"))
                .findFirst()
                .orElseThrow();
    }

    private String task(String form) {
        return creation.open(stage).stream()
                .filter(it -> it.form().equals(form))
                .map(it -> "/tasks/" + it.id())
                .findFirst()
                .orElseThrow();
    }

    private void send(int status, UUID person, String path) {
        Answer.of(
                mvc,
                status,
                post(path).with(as.person(person)),
                path.endsWith("again") ? null : "{\"grounds\":\"Hace falta\"}");
    }

    private JsonNode read(UUID person, String path) {
        return JSON.readTree(Answer.of(mvc, 200, get(path).with(as.person(person))));
    }

    private String page(UUID person, String path) {
        return Answer.of(mvc, 200, get(path).accept("text/html").with(as.visitor(person)));
    }
}
