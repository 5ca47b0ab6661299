package org.hito.modelling.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.put;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.camunda.bpm.engine.ManagementService;
import org.camunda.bpm.engine.RuntimeService;
import org.camunda.bpm.engine.runtime.ProcessInstance;
import org.camunda.bpm.model.bpmn.Bpmn;
import org.hito.audit.Difference;
import org.hito.council.rule.Vote;
import org.hito.creation.gap.PhaseClient;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.initiative.Phase;
import org.hito.modelling.editor.GuidedEditor;
import org.hito.platform.community.CommunityCalendar;
import org.hito.testing.Answer;
import org.hito.testing.Api;
import org.hito.testing.AtDepth;
import org.hito.testing.ChangedProcess;
import org.hito.testing.Depth;
import org.hito.workflow.engine.ModelsUsed;
import org.hito.workflow.task.TaskOpened;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.context.event.ApplicationEvents;
import org.springframework.test.context.event.RecordApplicationEvents;
import tools.jackson.databind.JsonNode;

/**
 * Tests migrating one initiative's running processes to changed process models, such as those with added or removed
 * steps.
 */
@RecordApplicationEvents
@AtDepth(Depth.THOROUGH)
class MigrationIT extends MigrationTestBase {

    private static final String SKIPPED = "STEP_SKIPPED Task_review";

    @Autowired
    ManagementService management;

    @Autowired
    RuntimeService runtime;

    @Autowired
    OutdatedProcessFinder outdated;

    @Autowired
    ModelsUsed modelsUsed;

    @Autowired
    CommunityCalendar calendar;

    @Autowired
    ApplicationEvents events;

    @Test
    void aNewStepAheadIsDoneInItsTurn() {
        Stage stage = at("formulate-hypothesis");
        activate(withReview().files());
        events.clear();

        assertThat(migrate(stage, "WAIVE")).isEmpty();

        assertThat(events.stream(TaskOpened.class)).isEmpty();
        assertThat(rehearse(stage).path("changes")).isEmpty();
        creation.work(stage);
        assertThat(creation.openSteps(stage)).containsExactly("review");
    }

    @Test
    void aCatchUpTaskComesBeforeTheVoteAndStartsNothingAgain() {
        Stage stage = at("submit-milestone");
        activate(withReview()
                .reminder("Task_review", "P2D", "remindDelegate", "")
                .files());
        assertThat(migrate(stage, "CATCH_UP")).containsExactly(SKIPPED);
        activate(withReview().files());
        assertThat(migrate(stage, "CATCH_UP")).containsExactly("TIMER_CHANGED Timer");

        assertThatThrownBy(() -> creation.workOn(stage, "submit-milestone"))
                .hasMessage("problem.migration.catch-up-first");
        creation.workOn(stage, "review", data -> data.put("opinion", "Sin reparos"));
        assertThat(creation.openSteps(stage)).containsExactly("submit-milestone");
        creation.work(stage);

        assertThat(dossier(stage, 1)).contains("Sin reparos").doesNotContain("Pasos eximidos");
    }

    @Test
    void aNewGapWaitsForACatchUpTaskAfterTheJustification() {
        Stage stage = at("submit-milestone");
        activate(phase().step("UserTask_JustifyGaps", "endorsement", DIRECTOR).files());
        migrate(stage, "CATCH_UP");
        PhaseClient client = new PhaseClient(
                new Api(mvc, as),
                stage.director(),
                stage.initiative(),
                Phase.MOBILISATION,
                creation.upload(stage),
                clock);

        client.correct("assess-environment", it -> it.put("politicalWill", "LOW"));
        assertThat(creation.openSteps(stage)).containsExactlyInAnyOrder("endorsement", "submit-milestone");

        creation.workOn(stage, "endorsement");
        assertThat(creation.openSteps(stage)).containsExactly("justify-gaps");
    }

    @Test
    void aCatchUpTaskOfTheLifecycleComesBeforeTheSubmissionOfThePhase() {
        Stage stage = at("submit-milestone");
        activateUnchecked(new ChangedProcess("creation/initiative-lifecycle")
                .step("StartEvent_InitiativeRegistered", "review", DIRECTOR)
                .files());
        assertThat(migrate(stage, "CATCH_UP")).containsExactly(SKIPPED);

        assertThatThrownBy(() -> creation.workOn(stage, "submit-milestone"))
                .hasMessage("problem.migration.catch-up-first");
        creation.workOn(stage, "review");

        reachesOneVote(stage);
    }

    @Test
    void aReturnedMilestoneCatchesUpOnTheStepsOfItsFirstRound() {
        Stage stage = at("submit-milestone");
        creation.work(stage);
        creation.council(stage, Vote.RETURN);
        activateUnchecked(withCheckbox(new Rewiring(withReview().step(SECOND, "permit", DIRECTOR))
                .onlyIf("Task_permit", "${needsPermit}")
                .files()));

        assertThat(migrate(stage, "CATCH_UP")).containsExactly("STEP_SKIPPED Task_permit", SKIPPED);

        creation.workOn(stage, "review", data -> data.put("needsPermit", true));
        assertThat(creation.openSteps(stage)).containsExactlyInAnyOrder("answer-remarks", "permit");
        creation.workOn(stage, "permit", data -> data.put("opinion", "Permiso concedido"));
        creation.completeAllSteps(stage);
        assertThat(dossier(stage, 2)).contains("Permiso concedido");
    }

    @Test
    void aCorrectionCannotBypassAConditionOfTheNewModel() {
        activate(withCheckbox(withReview().files()));
        Stage stage = at("review");
        creation.work(stage, data -> data.put("needsPermit", false));
        creation.work(stage);
        activateUnchecked(withCheckbox(new Rewiring(withReview().step(SECOND, "permit", DIRECTOR))
                .onlyIf("Task_permit", "${needsPermit}")
                .files()));
        assertThat(migrate(stage, "CATCH_UP")).isEmpty();

        Map<String, Object> data = Map.of("opinion", "Otra", "needsPermit", true, "correctionGrounds", GROUNDS);
        JsonNode problem =
                call(stage.director(), 409, path(stage) + "/dossier/review/correction", Map.of("data", data));

        assertThat(problem.path("detail").asString()).contains("determina los pasos");
    }

    @Test
    void theCouncilSeesAWaiverInTheNextDossierOnly() {
        Stage stage = at("identify-actors");
        activate(withReview().files());
        assertThat(migrate(stage, "WAIVE")).containsExactly(SKIPPED);
        activate(withReview().replace("Dé su concepto.", "Opine.").files());
        assertThat(migrate(stage, "WAIVE")).isEmpty();
        assertThat(creation.openSteps(stage)).containsExactly("identify-actors");

        creation.completeAllSteps(stage);
        assertThat(creation.openRound(stage).item().text()).contains("Revisión jurídica", GROUNDS);
        creation.council(stage, Vote.RETURN);
        creation.completeAllSteps(stage);

        assertThat(dossier(stage, 1)).contains("Pasos eximidos", "Revisión jurídica", GROUNDS);
        assertThat(dossier(stage, 2)).doesNotContain("Pasos eximidos");
        assertThat(read(stage.director(), path(stage) + "/dossier.pdf?phase=MOBILISATION&round=1"))
                .startsWith("%PDF");
        assertThat(read(stage.director(), path(stage) + "/history")).contains("migró la iniciativa");
        String change = "UPDATE inbox_waiver SET grounds = ? WHERE initiative = ?";
        jdbc.sql(change).params("Otro", stage.initiative()).update();
        assertThat(differences()).extracting(Difference::field).containsExactly("grounds");
        jdbc.sql(change).params(GROUNDS, stage.initiative()).update();
    }

    @Test
    void anOperatingInitiativeReportsAWaiverWithItsNextPlan() {
        Stage stage = at("formulate-hypothesis");
        for (int milestone = 0; milestone < Phase.values().length; milestone++) {
            creation.completeAllSteps(stage);
            creation.council(stage, Vote.APPROVE);
        }
        activate(new ChangedProcess("operation/operating-year")
                .step("StartEvent_YearBegun", "review", DIRECTOR)
                .files());
        assertThat(migrate(stage, "WAIVE")).containsExactly(SKIPPED);

        creation.workOn(stage, "plan-year");
        assertThat(creation.openRound(stage).item().text()).contains("Revisión jurídica", GROUNDS);
        creation.council(stage, Vote.RETURN);
        creation.workOn(stage, "plan-year");
        assertThat(creation.openRound(stage).item().text()).doesNotContain(GROUNDS);
    }

    @Test
    void aStepOnThePathOfAReturnIsNotSkippedOnceTheWorkIsApproved() {
        Stage stage = at("submit-milestone");
        creation.work(stage);
        creation.council(stage, Vote.RETURN);
        creation.completeAllSteps(stage);
        creation.council(stage, Vote.APPROVE);
        activateUnchecked(new Rewiring(new ChangedProcess("creation/initiative-lifecycle")
                        .step("CallActivity_ApproveMobilisation", "review", DIRECTOR))
                .moveOnto("Task_review", "Flow_MobilisationResolution_Returned")
                .files());

        assertThat(migrate(stage, "CATCH_UP")).isEmpty();
        assertThat(creation.openSteps(stage)).isNotEmpty().doesNotContain("review");
    }

    @Test
    void correctionTaskShowsTheReasonAndIsRemovedWithItsReview() {
        activateUnchecked(twoReviews());
        Stage stage = at("dos");
        creation.work(
                stage,
                data -> data.put("reviewDecision2", "SEND_BACK")
                        .put("reviewReason2", "Falta la firma")
                        .remove("approvalReason2"));

        assertThat(taskPage(stage, "correct-dos")).contains("Falta la firma");

        activate(Map.of());
        assertThat(migrate(stage, "CATCH_UP")).contains("TASK_REMOVED UserTask_CorrectDos");
        assertThat(creation.openSteps(stage)).containsExactly("assess-environment");
    }

    @Test
    void aReviewThatSentWorkBackIsAskedAgainWhenItsReleaseReturns() {
        activateUnchecked(twoReviews());
        Stage first = at("uno");
        creation.work(
                first,
                data -> data.put("reviewDecision", "SEND_BACK")
                        .put("reviewReason", "Falta")
                        .remove("approvalReason"));
        Stage second = at("dos");
        creation.work(
                second,
                data -> data.put("reviewDecision2", "SEND_BACK")
                        .put("reviewReason2", "Falta")
                        .remove("approvalReason2"));
        creation.workOn(second, "correct-dos");
        Stage approved = at("assess-environment");
        activate(Map.of());
        List.of(first, second, approved).forEach(it -> migrate(it, "CATCH_UP"));
        creation.workOn(first, "formulate-hypothesis");
        activateUnchecked(twoReviews());

        assertThat(migrate(approved, "CATCH_UP")).isEmpty();
        assertThat(migrate(first, "CATCH_UP")).contains("STEP_SKIPPED UserTask_Uno");
        assertThat(creation.openSteps(first)).containsExactlyInAnyOrder("assess-environment", "uno");
        assertThat(migrate(second, "CATCH_UP")).contains("STEP_SKIPPED UserTask_Dos");
        creation.workOn(
                second,
                "dos",
                data -> data.put("reviewDecision2", "SEND_BACK")
                        .put("reviewReason2", "Aún")
                        .remove("approvalReason2"));
        creation.workOn(second, "correct-dos");
        assertThat(creation.openSteps(second)).containsExactlyInAnyOrder("assess-environment", "dos");
        creation.workOn(
                second, "dos", data -> data.put("reviewDecision2", "APPROVE").remove("reviewReason2"));
        assertThat(creation.openSteps(second)).containsExactly("assess-environment");
    }

    @Test
    void aFinishedStepIsNotOpenedAgainWhenItsParallelBranchIsRemoved() {
        activateUnchecked(new Rewiring(phase().step(SECOND, "review", DIRECTOR))
                .parallelWithNext(SECOND)
                .files());
        Stage stage = at("review");
        creation.workOn(stage, "assess-environment");
        activate(Map.of());

        assertThat(migrate(stage, "CATCH_UP")).doesNotContain("TASK_ADDED " + SECOND);
        assertThat(creation.openSteps(stage)).containsExactly("identify-actors");
    }

    @Test
    void aFinishedStepThatCannotBeRepeatedIsNeverPutAhead() {
        String submission = "UserTask_SubmitMilestone";
        activateUnchecked(phase().step(submission, "review", DIRECTOR).files());
        Stage stage = at("review");
        activateUnchecked(new Rewiring(phase().step(submission, "review", DIRECTOR))
                .swapWithNext(submission)
                .files());

        assertThat(changes(rehearse(stage))).containsExactly("BLOCKED " + submission);
    }

    @Test
    void aRemovedOpenStepGivesWayToWhatReplacesItEvenOnHold() {
        activate(withReview().files());
        Stage stage = at("review");
        saveDraft(stage, Map.of("opinion", "A medias"));
        command(stage, "hold");
        activate(phase().step(FIRST, "other", DIRECTOR).files());

        assertThat(migrate(stage, "WAIVE"))
                .containsExactly("TASK_REMOVED Task_review", "TASK_ADDED Task_other", "DRAFT_CHANGED Task_review");

        assertThat(creation.openSteps(stage)).isEmpty();
        assertThat(read(stage.director(), "/api" + path(stage) + "/processes")).contains("SUSPENDED");
        command(stage, "resume");
        assertThat(creation.openSteps(stage)).containsExactly("other");
        reachesOneVote(stage);
    }

    @Test
    void removingTheLastStepOpensTheVoteButNotOnHold() {
        activateUnchecked(
                phase().step("UserTask_SubmitMilestone", "review", DIRECTOR).files());
        Stage stage = at("review");
        activate(Map.of());
        command(stage, "hold");
        assertThat(changes(rehearse(stage))).containsExactly("BLOCKED phase-mobilisation");
        command(stage, "resume");

        assertThat(migrate(stage, "CATCH_UP")).containsExactly("TASK_REMOVED Task_review");

        reachesOneVote(stage);
    }

    @Test
    void migrationRepairsAnInitiativeBlockedByAFaultyModel() {
        activateUnchecked(
                new Rewiring(withReview()).onlyIf("Task_review", "${neverSet}").files());
        Stage stage = at("formulate-hypothesis");
        assertThatThrownBy(() -> creation.work(stage)).isInstanceOf(RuntimeException.class);
        activate(Map.of());

        migrate(stage, "CATCH_UP");

        reachesOneVote(stage);
    }

    @Test
    void aVoteIsNeverSkippedOrCancelled() {
        Stage working = at("identify-actors");
        Stage voting = at("submit-milestone");
        creation.work(voting);
        Map<String, String> files = new Rewiring(phase()).voteBefore(SECOND).files();
        files.putAll(new Rewiring(new ChangedProcess("creation/initiative-lifecycle"))
                .remove("CallActivity_ApproveMobilisation")
                .files());
        activateUnchecked(files);
        List<String> before = state(working);

        assertThat(changes(rehearse(voting))).containsExactly("BLOCKED CallActivity_ApproveMobilisation");
        assertThat(changes(rehearse(working))).containsExactly("BLOCKED Before_" + SECOND);
        assertThat(rehearse(working).path("possible").asBoolean()).isFalse();
        call(working.director(), 409, path(working) + "/migration", request("WAIVE"));
        assertThat(state(working)).isEqualTo(before);
    }

    @Test
    void aNewConditionReadsAnEarlierAnswerOrWaitsForTheCatchUpTask() {
        List<Stage> notAsked = List.of(at("identify-actors"), at("identify-actors"));
        activate(withCheckbox(withReview().files()));
        List<Stage> asked = List.of(at("review"), at("review"), at("review"));
        asked.forEach(it -> creation.work(it, data -> data.put("needsPermit", !it.equals(asked.get(1)))));
        asked.subList(0, 2).forEach(creation::work);
        activateUnchecked(withCheckbox(new Rewiring(withReview().step(SECOND, "permit", DIRECTOR))
                .onlyIf("Task_permit", "${needsPermit}")
                .files()));

        assertThat(migrate(asked.get(0), "CATCH_UP")).containsExactly("STEP_SKIPPED Task_permit");
        assertThat(migrate(asked.get(1), "CATCH_UP")).isEmpty();
        assertThat(migrate(asked.get(2), "CATCH_UP")).isEmpty();
        creation.work(asked.get(2));
        assertThat(creation.openSteps(asked.get(2))).containsExactly("permit");

        for (Stage stage : notAsked) {
            assertThat(migrate(stage, "CATCH_UP")).containsExactly("STEP_SKIPPED Task_permit", SKIPPED);
            assertThat(creation.openSteps(stage)).containsExactlyInAnyOrder("identify-actors", "review");
            creation.workOn(stage, "review", data -> data.put("needsPermit", stage.equals(notAsked.get(0))));
        }
        assertThat(creation.openSteps(notAsked.get(1))).containsExactly("identify-actors");
        creation.workOn(notAsked.get(0), "permit");
        assertThat(creation.openSteps(notAsked.get(0))).containsExactly("identify-actors");
    }

    @Test
    void aConditionThatFormatElevenLeftUndecidedFollowsTheCatchUpTask() {
        List<Stage> stages = List.of(at("identify-actors"), at("identify-actors"));
        activateUnchecked(withCheckbox(new Rewiring(withReview().step(SECOND, "permit", DIRECTOR))
                .onlyIf("Task_permit", "${needsPermit}")
                .files()));
        for (Stage stage : stages) {
            migrate(stage, "CATCH_UP");
            storePlanAsFormatEleven(stage);
            creation.workOn(stage, "review", data -> data.put("needsPermit", stage.equals(stages.get(0))));
        }

        assertThat(creation.openSteps(stages.get(0))).containsExactlyInAnyOrder("identify-actors", "permit");
        creation.workOn(stages.get(0), "permit");
        for (Stage stage : stages) {
            assertThat(creation.openSteps(stage)).containsExactly("identify-actors");
            reachesOneVote(stage);
        }
    }

    @Test
    void catchUpTasksOpenInTheirOrderAndSendWorkBack() {
        Stage stage = at("convene-actors");
        Map<String, String> files = withCheckbox(
                new Rewiring(phase().step(SECOND, "review", DIRECTOR).step("Task_review", "permit", DIRECTOR))
                        .sendBack("Task_review", "${needsPermit}", FIRST)
                        .files());
        activateUnchecked(files);
        assertThat(migrate(stage, "CATCH_UP")).containsExactly("STEP_SKIPPED Task_permit", SKIPPED);
        assertThat(creation.openSteps(stage)).containsExactlyInAnyOrder("convene-actors", "review");

        creation.workOn(stage, "review", data -> data.put("needsPermit", true));
        assertThat(creation.openSteps(stage)).containsExactlyInAnyOrder("convene-actors", "formulate-hypothesis");
        files.replaceAll((name, text) -> text.replace("Dé su concepto.", "Opine."));
        activateUnchecked(files);
        migrate(stage, "CATCH_UP");
        for (String step : List.of("formulate-hypothesis", "assess-environment", "review", "permit")) {
            assertThat(creation.openSteps(stage)).containsExactlyInAnyOrder("convene-actors", step);
            creation.workOn(stage, step, data -> data.remove("needsPermit"));
        }
        assertThat(creation.openSteps(stage)).containsExactly("convene-actors");
        reachesOneVote(stage);
    }

    @Test
    void theRehearsalNamesWhatSendingBackDoesNotRepeat() {
        Stage stage = at("submit-milestone");
        activateUnchecked(withCheckbox(new Rewiring(phase().step("ServiceTask_CheckMobilisation", "review", DIRECTOR))
                .sendBack("Task_review", "${needsPermit}", "UserTask_RecordCommitments")
                .files()));
        assertThat(rehearse(stage).toString()).contains("ServiceTask_CheckMobilisation", "no se repite");
        migrate(stage, "CATCH_UP");

        creation.workOn(stage, "review", data -> data.put("needsPermit", true));
        creation.workOn(stage, "record-commitments");
        creation.workOn(stage, "review", data -> data.put("needsPermit", false));
        assertThat(creation.openSteps(stage)).containsExactly("submit-milestone");
    }

    @Test
    void aTimerInterruptsACatchUpTaskAndStartsNothingAgain() {
        Stage late = at("convene-actors");
        Stage onTime = at("convene-actors");
        List<String> standard = timers(late);
        activateUnchecked(new Rewiring(
                        withReview().step("Task_review", "escalate", DIRECTOR).step(SECOND, "permit", DIRECTOR))
                .escalateToNext("Task_review")
                .files());
        for (Stage stage : List.of(late, onTime)) {
            assertThat(migrate(stage, "CATCH_UP"))
                    .containsExactly("STEP_SKIPPED Task_escalate", "STEP_SKIPPED Task_permit", SKIPPED);
            assertThat(creation.openSteps(stage)).containsExactlyInAnyOrder("convene-actors", "review");
        }

        timers(late).stream().filter(it -> !standard.contains(it)).forEach(management::executeJob);
        assertThat(creation.openSteps(late)).containsExactlyInAnyOrder("convene-actors", "escalate");
        creation.workOn(late, "escalate");
        creation.workOn(onTime, "review");
        for (Stage stage : List.of(late, onTime)) {
            assertThat(creation.openSteps(stage)).containsExactlyInAnyOrder("convene-actors", "permit");
            reachesOneVote(stage);
        }
    }

    @Test
    void anAnswerThatNoLongerFitsIsAskedAgainEvenIfStepsAreWaived() {
        activate(withField(withReview().files(), "textfield", "amount"));
        Stage stage = at("review");
        creation.work(stage, data -> data.put("amount", "80.000.000"));
        activateUnchecked(withField(
                new Rewiring(withReview().step(SECOND, "permit", DIRECTOR))
                        .onlyIf("Task_permit", "${amount > 50000000}")
                        .files(),
                "number",
                "amount"));

        assertThat(rehearse(stage).toString()).contains("«Requiere permiso»").doesNotContain("80.000.000");
        assertThat(migrate(stage, "WAIVE")).containsExactly("FORM_CHANGED Task_review");
        assertThat(taskPage(stage, "review")).contains("La pregunta «Requiere permiso» cambió");
        assertThat(taskPage(stage, "assess-environment"))
                .contains("Revisión jurídica.")
                .doesNotContain("cambió");
        assertThatThrownBy(() -> creation.workOn(stage, "assess-environment"))
                .hasMessage("problem.migration.catch-up-first");
        creation.workOn(stage, "review", data -> data.put("amount", 80_000_000));
        creation.workOn(stage, "assess-environment");
        assertThat(creation.openSteps(stage)).containsExactly("permit");
    }

    @Test
    void anOldAnswerThatWouldSendWorkBackHidesNoSkippedStep() {
        activate(withCheckbox(withReview().files()));
        Stage stage = at("identify-actors");
        activateUnchecked(withCheckbox(new Rewiring(withReview().step(SECOND, "permit", DIRECTOR))
                .sendBack("Task_review", "${needsPermit}", FIRST)
                .files()));

        assertThat(migrate(stage, "CATCH_UP")).containsExactly("STEP_SKIPPED Task_permit", SKIPPED);
        creation.workOn(stage, "review", data -> data.put("needsPermit", false));
        assertThat(creation.openSteps(stage)).containsExactlyInAnyOrder("identify-actors", "permit");
        assertThat(taskPage(stage, "permit")).contains("El proceso cambió cuando la iniciativa ya había pasado");
    }

    @Test
    void theRehearsalNamesAFinishedStepThatIsAskedAgain() {
        Stage stage = at("assess-environment");
        activateUnchecked(new Rewiring(phase()).swapWithNext(FIRST).files());

        assertThat(migrate(stage, "CATCH_UP")).containsExactly("TASK_ADDED " + FIRST);
        creation.work(stage);
        assertThat(creation.openSteps(stage)).containsExactly("formulate-hypothesis");
    }

    @Test
    void stepsWithNewIdsAreMatchedByTheirForms() {
        activate(withReview().files());
        Stage stage = at("review");
        saveDraft(stage, Map.of("opinion", "A medias"));
        activate(withReview()
                .replace(FIRST, "Activity_first")
                .replace("Task_review", "Activity_second")
                .files());

        assertThat(migrate(stage, "CATCH_UP")).containsExactly("DRAFT_KEPT Activity_second");
        assertThat(creation.openSteps(stage)).containsExactly("second");
        assertThat(read(
                        stage.director(),
                        "/tasks/" + creation.open(stage).get(0).id()))
                .contains("A medias");
        activate(withReview().files());
        assertThat(migrate(stage, "CATCH_UP")).containsExactly("DRAFT_KEPT Task_review");
        reachesOneVote(stage);
    }

    @Test
    void aMultiInstanceTaskThatReplacesARemovedStepOpensAllItsInstances() {
        activateUnchecked(
                phase().step("UserTask_AnswerRemarks", "pause", DIRECTOR).files());
        Stage stage = creation.registered();
        creation.completeAllSteps(stage);
        creation.council(stage, Vote.RETURN);
        creation.work(
                stage,
                data -> data.putArray("reopen").add("formulate-hypothesis").add("assess-environment"));
        activate(Map.of());

        assertThat(migrate(stage, "CATCH_UP")).contains("TASK_REMOVED Task_pause");
        assertThat(creation.open(stage)).hasSize(2);
        creation.completeAllSteps(stage);
        assertThat(creation.openRound(stage).item().phase()).isEqualTo(Phase.MOBILISATION);
    }

    @Test
    void aReopenedStepDoesNotLoseItsForm() {
        activate(withReview().files());
        Stage stage = at("submit-milestone");
        creation.work(stage);
        creation.council(stage, Vote.RETURN);
        creation.work(stage, data -> data.putArray("reopen").add("review"));
        activate(Map.of());

        assertThat(changes(rehearse(stage))).containsExactly("BLOCKED UserTask_ReworkStep");
    }

    @Test
    void aParallelBranchCanBeAddedAndRemoved() {
        Stage before = at("assess-environment");
        activateUnchecked(
                new Rewiring(withReview()).parallelWithNext("Task_review").files());
        assertThat(migrate(before, "CATCH_UP")).containsExactly(SKIPPED);
        creation.workOn(before, "assess-environment");
        creation.workOn(before, "review");
        assertThat(creation.openSteps(before)).containsExactly("identify-actors");

        Stage bothOpen = at("review");
        Stage waitsAtJoin = at("review");
        creation.workOn(waitsAtJoin, "assess-environment");
        activate(withReview().files());
        assertThat(changes(rehearse(bothOpen))).containsExactly("BLOCKED " + SECOND);
        activate(Map.of());
        migrate(bothOpen, "CATCH_UP");
        migrate(waitsAtJoin, "CATCH_UP");

        assertThat(creation.openSteps(bothOpen)).containsExactly("assess-environment");
        assertThat(creation.openSteps(waitsAtJoin)).containsExactly("identify-actors");
        List.of(before, bothOpen, waitsAtJoin).forEach(this::reachesOneVote);
    }

    @Test
    void openTaskFollowsTheNewModelAndAsOfViewsAreUnchanged() {
        clock.moveTo(clock.instant());
        activate(withCheckbox(withReview().files()));
        Stage stage = at("review");
        saveDraft(stage, Map.of("opinion", "A medias", "needsPermit", true));
        String day = "?at=" + calendar.today();
        clock.advance(Duration.ofDays(2));
        Supplier<List<String>> past = () -> List.of(
                read(stage.director(), "/api" + path(stage) + "/processes" + day),
                read(stage.director(), path(stage) + day).replaceAll("(?s).*id=\"page\"|</main>.*", ""));
        List<String> before = past.get();
        activate(phase().step(
                        FIRST, "review", "camunda:candidateGroups=\"director,professional\" camunda:dueDate=\"P5D\"")
                .replace("Revisión jurídica", "Concepto legal")
                .files());

        assertThat(migrate(stage, "CATCH_UP"))
                .containsExactly(
                        "TASK_RENAMED Task_review",
                        "FORM_CHANGED Task_review",
                        "HOLDERS_CHANGED Task_review",
                        "DUE_DATE_CHANGED Task_review",
                        "DRAFT_CHANGED Task_review");

        assertThat(read(
                        creation.member(stage, "PROFESSIONAL"),
                        "/tasks/" + creation.open(stage).get(0).id()))
                .contains("Concepto legal", "A medias");
        assertThat(past.get()).isEqualTo(before);
    }

    @Test
    void aVoteFinishesOnItsModelsAndItsProofKeepsThem() {
        Stage stage = at("submit-milestone");
        creation.work(stage);
        List<String> item = List.of(creation.openRound(stage).item().id().toString());
        Set<String> before = modelsUsed.of(item);
        activate(new ChangedProcess("creation/initiative-lifecycle")
                .step("CallActivity_Mobilisation", "review", DIRECTOR)
                .files());

        assertThat(migrate(stage, "CATCH_UP")).containsExactly(SKIPPED, "VOTE_UNCHANGED council-approval");

        creation.council(stage, Vote.APPROVE);
        creation.workOn(stage, "review");
        assertThat(creation.initiative(stage).phase()).isEqualTo(Phase.STRATEGY);
        assertThat(modelsUsed.of(item)).isEqualTo(before).anyMatch(it -> it.startsWith("initiative-lifecycle:"));
        activate(Map.of());
        assertThat(migrate(stage, "CATCH_UP")).isEmpty();
    }

    @Test
    void anOpenRequestIsNeitherMigratedNorOutdated() {
        Map<String, String> files = new HashMap<>(Map.of(
                "bpmn/requests/trip.bpmn",
                Bpmn.convertToString(Bpmn.createExecutableProcess("trip")
                        .startEvent()
                        .intermediateCatchEvent()
                        .timerWithDuration("P400D")
                        .endEvent()
                        .done())));
        activateUnchecked(files);
        Stage stage = at("formulate-hypothesis");
        Map<String, Object> variables =
                Map.of("initiativeId", stage.initiative().toString());
        ProcessInstance request = creation.as(
                stage.director(),
                () -> creation.inTransaction(() -> runtime.startProcessInstanceByKey("trip", "trip", variables)));
        files.putAll(withReview().files());
        activateUnchecked(files);

        migrate(stage, "CATCH_UP");
        assertThat(outdated.existsIn(stage.initiative())).isFalse();
        assertThat(runtime.createProcessInstanceQuery()
                        .processDefinitionId(request.getProcessDefinitionId())
                        .count())
                .isOne();
        creation.inTransaction(() -> {
            runtime.deleteProcessInstance(request.getId(), "");
            return request;
        });
    }

    @Test
    void aTimerThatHasFiredIsNotSetAgain() {
        activate(phase().reminder(FIRST, "P2D", "remindDelegate", "").files());
        Stage fired = at("formulate-hypothesis");
        Stage waiting = at("formulate-hypothesis");
        List<String> pending = timers(waiting);
        timers(fired).forEach(management::executeJob);
        activate(withReview().reminder(FIRST, "P2D", "remindDelegate", "").files());

        migrate(fired, "CATCH_UP");
        migrate(waiting, "CATCH_UP");

        assertThat(timers(fired)).isEmpty();
        assertThat(timers(waiting)).hasSize(2).isEqualTo(pending);
    }

    @Test
    void onlyTheDirectorAndAdministratorsMigrateAndAStaleRehearsalIsRejected() {
        Stage stage = at("formulate-hypothesis");
        UUID old = releases.active().id();
        UUID active = activate(withReview().files()).id();
        UUID admin = creation.person("admin", "ADMINISTRATOR");
        String migration = path(stage) + "/migration";

        call(creation.member(stage, "PROFESSIONAL"), 403, migration, request("WAIVE"));
        call(creation.person("stranger", "DIRECTOR"), 404, migration, request("WAIVE"));
        call(creation.chair(stage), 403, migration + "/rehearsal", Map.of("release", active));
        call(admin, 409, migration + "/rehearsal", Map.of("release", old));
        call(admin, 422, migration, request("FORGET"));
        Map<String, Object> rehearsed = request("WAIVE");
        rehearsed.put("fingerprint", rehearse(stage).path("fingerprint"));
        creation.work(stage);
        call(admin, 409, migration, rehearsed);

        assertThat(Answer.of(
                        mvc,
                        200,
                        post(migration + "/rehearsal")
                                .param("release", active.toString())
                                .with(as.visitor(admin))))
                .contains("Paso omitido", "Revisión jurídica");
        Answer.of(
                mvc,
                302,
                post(migration)
                        .param("release", active.toString())
                        .param("grounds", GROUNDS)
                        .param("skipped", "WAIVE")
                        .with(as.visitor(admin)));
        assertThat(read(stage.director(), migration)).contains("No hay nada por migrar", GROUNDS);
    }

    private static Map<String, String> withCheckbox(Map<String, String> files) {
        return withField(files, "checkbox", "needsPermit");
    }

    private static Map<String, String> withField(Map<String, String> files, String type, String key) {
        files.computeIfPresent(
                "forms/creation/review.form",
                (name, form) -> form.replace("\"components\": [", """
                "components": [{"id": "Field_0", "type": "%s", "key": "%s", "label": "Requiere permiso"},
                """.formatted(type, key)));
        return files;
    }

    private void saveDraft(Stage stage, Map<String, Object> data) {
        Answer.of(
                mvc,
                204,
                put("/api/tasks/{id}/draft", creation.open(stage).get(0).id()).with(as.person(stage.director())),
                JSON.writeValueAsString(Map.of("data", data)));
    }

    private String dossier(Stage stage, int round) {
        return read(creation.chair(stage), path(stage) + "/dossier?phase=MOBILISATION&round=" + round);
    }

    /** That format lists only the gateways that wait for an answer. */
    private void storePlanAsFormatEleven(Stage stage) {
        String instance = runtime.createProcessInstanceQuery()
                .processDefinitionKey("phase-mobilisation")
                .variableValueEquals("initiativeId", stage.initiative().toString())
                .singleResult()
                .getId();
        List<String> gateways = Stream.of(runtime.getVariable(instance, "migration.pending")
                        .toString()
                        .split(" "))
                .filter(it -> !it.startsWith("Task_"))
                .toList();
        assertThat(gateways).hasSize(1);
        runtime.removeVariable(instance, "migration.pending");
        runtime.setVariable(instance, "migration.undecided", gateways.get(0));
    }

    /** The first sends the hypothesis back, and the second opens a correction. */
    private static Map<String, String> twoReviews() {
        GuidedEditor editor = new GuidedEditor();
        String file = "bpmn/creation/phase-mobilisation.bpmn";
        String review = "{name: '%s', instructions: 'Revise.', review: true, who: 'director,professional'}";
        editor.apply("step", file, FIRST, review.formatted("Uno"))
                .apply("step", file, "UserTask_Uno", review.formatted("Dos"));
        Map<String, String> files = new TreeMap<>();
        editor.files().forEach((name, content) -> files.put(name, new String(content, StandardCharsets.UTF_8)));
        return files;
    }

    private void reachesOneVote(Stage stage) {
        creation.completeAllSteps(stage);
        assertThat(creation.openRound(stage).item().phase()).isEqualTo(Phase.MOBILISATION);
        assertThat(creation.auditEvents(stage)).containsOnlyOnce("initiative.milestone-submitted");
    }

    private List<String> timers(Stage stage) {
        return jdbc.sql(
                        "SELECT j.id_ FROM act_ru_job j JOIN engine_process p ON p.id = j.process_instance_id_ WHERE p.about = ? ORDER BY 1")
                .param(stage.initiative().toString())
                .query(String.class)
                .list();
    }
}
