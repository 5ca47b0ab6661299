package org.hito.modelling.editor;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.hito.workflow.engine.ShippedModels;
import org.hito.workflow.region.RegionModels;
import org.hito.workflow.validation.ModelFault;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that every change to process steps that the model editor offers gives a valid model and a tidy diagram. */
@AtDepth(Depth.CI)
class GuidedStepsTest {

    private static final String PHASE = "bpmn/creation/phase-strategy.bpmn";
    private static final String REVIEW = "UserTask_RevisionJuridica";
    private static final String SPONSORSHIP =
            "{name: 'Patrocinio', nameEnglish: 'Sponsorship', starters: ['professional'], who: 'director', %s}";
    private static final String WITH_LIMITS = "review: 'ABOVE', reviewLimit: 1000, vote: 'ABOVE', voteLimit: 5000000";

    private final GuidedEditor editor = new GuidedEditor();

    static Stream<String> processes() {
        GuidedEditor editor = new GuidedEditor();
        return ShippedModels.files().keySet().stream()
                .filter(it ->
                        it.endsWith(".bpmn") && !editor.elements("step", it).isEmpty());
    }

    static List<String> sampledProcesses() {
        return Depth.sample(processes().toList(), 3);
    }

    static List<String> sampledPhases() {
        return Depth.sample(List.of("mobilisation", "strategy", "structuring", "implementation"), 1);
    }

    @ParameterizedTest
    @MethodSource("sampledProcesses")
    void aReviewFitsAfterEveryOfferedStepAndCanBeRemoved(String file) {
        for (String after : editor.elements("step", file)) {
            List<String> conditions = editor.reset(new TreeMap<>()).options("step", file, after, "condition");
            editor.reset(new TreeMap<>())
                    .apply("step", file, after, review("legal", conditions.get(conditions.size() - 1)));
            assertTidy(file, "a review after " + after);
            // The check takes a second, and it treats all questionnaires alike.
            if (!editor.file(file)
                    .isFreeStep(editor.file(file)
                            .xml()
                            .where("userTask", "id", after)
                            .get(0))) {
                assertUsable(file, "a review after " + after);
            }

            editor.apply("remove", file, REVIEW, "{}");

            assertTidy(file, "the removal after " + after);
            assertThat(editor.files().keySet()).isNotEmpty().noneMatch(it -> it.endsWith(".form"));
            assertThat(flows(editor.file(file)))
                    .containsExactlyInAnyOrderElementsOf(flows(editor.file(file).shipped()));
        }
    }

    @ParameterizedTest
    @MethodSource("sampledPhases")
    void theStepsOfAPhaseAreReassignedMovedAndRemoved(String phase) {
        String file = "bpmn/creation/phase-" + phase + ".bpmn";
        for (String task : editor.elements("reassign", file)) {
            editor.apply("reassign", file, task, "{who: 'legal', dueDays: 3}");
            assertTidy(file, "reassigning " + task);
        }
        assertUsable(file, "reassigning all");
        for (String task : editor.reset(new TreeMap<>()).elements("move", file)) {
            String after = editor.reset(new TreeMap<>())
                    .options("move", file, task, "after")
                    .get(0);
            editor.apply("move", file, task, "{after: '" + after + "'}");
            assertUsable(file, "moving " + task);
        }
        for (String task : editor.reset(new TreeMap<>()).elements("remove", file)) {
            editor.apply("remove", file, task, "{}");
            assertUsable(file, "removing " + task);
        }
    }

    @Test
    void nothingIsOfferedThatTheMethodForbids() {
        assertThat(processes()).contains(PHASE).noneMatch(it -> it.contains("council"));
        assertThat(editor.elements("remove", PHASE))
                .contains("UserTask_MapCluster")
                .doesNotContain("UserTask_SubmitMilestone");
        String year = "bpmn/operation/operating-year.bpmn";
        assertThat(editor.elements("step", year))
                .map(it -> editor.file(year)
                        .formOf(new ProcessGraph(editor.file(year).xml(), Map.of()).node(it))
                        .id())
                .isNotEmpty()
                .doesNotContain("report-year", "close-in-order");
        assertThat(editor.elements("reassign", year)).isEmpty();
        assertThat(editor.elements("new-question", "forms/council/verify-condition.form"))
                .isEmpty();
    }

    @Test
    void aReviewSendsBackThePreviousStepWhereverItIsMoved() {
        editor.apply("step", PHASE, "UserTask_MapCluster", review("legal", "ALWAYS"));
        assertThat(flows(editor.file(PHASE))).contains("Gateway_DecisionOnRevisionJuridica > UserTask_MapCluster");
        assertThat(editor.elements("remove", PHASE)).doesNotContain("UserTask_MapCluster");

        editor.apply("move", PHASE, REVIEW, "{after: 'UserTask_DefineVision'}");

        assertUsable(PHASE, "the move");
        assertThat(flows(editor.file(PHASE)))
                .contains(
                        "UserTask_DefineVision > " + REVIEW,
                        "Gateway_DecisionOnRevisionJuridica > UserTask_DefineVision")
                .doesNotContain("Gateway_DecisionOnRevisionJuridica > UserTask_MapCluster");
    }

    @Test
    void aStepAfterAReviewWaitsForTheApprovalAndSharesItsLane() {
        editor.apply("step", PHASE, "UserTask_MapCluster", review("legal", "ALWAYS"))
                .apply("step", PHASE, REVIEW, review("legal", "ALWAYS"));

        assertUsable(PHASE, "two reviews");
        assertThat(flows(editor.file(PHASE)))
                .contains("Gateway_DecisionOnRevisionJuridica > " + REVIEW + "2 if reviewDecision == 'APPROVE'");
        assertThat(editor.file(PHASE).xml().where("lane", "name", "legal")).hasSize(1);
    }

    @Test
    void aStepWhoseAnswerIsReadStaysAndItsReaderStaysBehindIt() {
        String costs =
                "{name: 'Costos', instructions: 'x', who: 'director', questions: [{label: 'Costo', type: 'NUMBER', required: true}]}";
        editor.apply("step", PHASE, "UserTask_MapCluster", costs)
                .apply("step", PHASE, "UserTask_DefineVision", review("legal", "costo >="));

        assertThat(editor.elements("remove", PHASE)).contains(REVIEW).doesNotContain("UserTask_Costos");
        assertThat(editor.options("move", PHASE, REVIEW, "after"))
                .contains("UserTask_Costos")
                .doesNotContain("UserTask_MapCluster");

        editor.apply("move", PHASE, REVIEW, "{after: 'UserTask_Costos'}");

        assertUsable(PHASE, "the move");
        assertThat(flows(editor.file(PHASE))).contains("Gateway_NeedsRevisionJuridica > " + REVIEW + " if costo >= 7");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                WITH_LIMITS,
                "review: 'ALWAYS', vote: 'NEVER'",
                "review: 'ALWAYS', vote: 'ALWAYS'",
                "review: 'NEVER', vote: 'ABOVE', voteLimit: 0",
                "review: 'NEVER', vote: 'NEVER'"
            })
    void everyRequestFromTheTemplateIsUsableAndTakesMoreReviews(String choices) {
        String file = editor.createRequest(SPONSORSHIP.formatted(choices));
        assertUsable(file, "the template");

        SortedMap<String, byte[]> created = editor.files();
        for (String after : editor.elements("step", file)) {
            editor.reset(created).apply("step", file, after, review("secretary", "amount >="));
            assertUsable(file, "a review after " + after);
            editor.apply("remove", file, REVIEW, "{}");
            assertUsable(file, "the removal after " + after);
        }
    }

    @Test
    void aRequestGoesThroughItsLimitsItsReviewAndItsVote() {
        String file = editor.createRequest(SPONSORSHIP.formatted(WITH_LIMITS));
        editor.apply("limit", file, "Flow_ToVote", "{value: 8000000}")
                .apply("starters", file, "", "{starters: ['director', 'secretary']}");

        assertUsable(file, "the changes");
        assertThat(editor.file(file).xml().first("process").getAttributeNS(ModelXml.CAMUNDA, "candidateStarterGroups"))
                .isEqualTo("director,secretary");
        assertThat(flows(editor.file(file)))
                .contains(
                        "Gateway_NeedsReview > UserTask_Review if amount > 1000 || reviewDecision == 'SEND_BACK'",
                        "Gateway_DecisionOnReview > Gateway_AfterReview if reviewDecision == 'APPROVE'",
                        "Gateway_DecisionOnReview > EndEvent_DeniedInReview if reviewDecision == 'DENY'",
                        "Gateway_DecisionOnReview > UserTask_CorrectReview",
                        "UserTask_CorrectReview > Gateway_NeedsReview",
                        "Gateway_NeedsVote > CallActivity_Vote if amount > 8000000 || councilReturned",
                        "Gateway_DecisionOnVote > UserTask_CorrectVote if councilReturned",
                        "UserTask_CorrectVote > Gateway_NeedsReview",
                        "Gateway_DecisionOnVote > Gateway_AfterVote if councilApproved");
    }

    @Test
    void aLimitCanIncludeItsAmountAndTheReviewHasTheChambersName() {
        String file = editor.createRequest(SPONSORSHIP.formatted(
                "review: 'ALWAYS', reviewName: 'Revisión jurídica', vote: 'FROM', voteLimit: 20000000"));

        assertThat(new RegionModels(ShippedModels.files(), editor.files()).faults())
                .isEmpty();
        assertThat(flows(editor.file(file)))
                .contains("Gateway_NeedsVote > CallActivity_Vote if amount >= 20000000 || councilReturned");
        assertThat(editor.file(file).xml().where("userTask", "name", "Revisión jurídica"))
                .hasSize(1);
    }

    @Test
    void aLimitForgetsARemovedReviewAndKeepsAMovedOne() {
        String file = editor.createRequest(SPONSORSHIP.formatted(WITH_LIMITS));
        editor.apply("step", file, "UserTask_Review", review("secretary", "amount >="));
        editor.apply(
                "move",
                file,
                REVIEW,
                "{after: '%s'}".formatted(ModelXml.id(editor.file(file).xml().first("startEvent"))));
        editor.apply("remove", file, "UserTask_Review", "{}");

        assertUsable(file, "the changes");
        assertThat(flows(editor.file(file)))
                .filteredOn(it -> it.contains("SEND_BACK"))
                .singleElement()
                .asString()
                .matches("Gateway_NeedsRevisionJuridica > .* if amount >= 7 \\|\\| \\w+ == 'SEND_BACK'");
    }

    @Test
    void twoTypesOfRequestCannotShareAName() {
        editor.createRequest(SPONSORSHIP.formatted(WITH_LIMITS));
        editor.createRequest(SPONSORSHIP.formatted(WITH_LIMITS));

        assertThat(new RegionModels(ShippedModels.files(), editor.files()).faults())
                .filteredOn(ModelFault::blocksUpload)
                .extracting(ModelFault::key)
                .containsExactly("request-name-taken");
    }

    @Test
    void noReviewIsOfferedAfterAGateDecision() {
        assertThat(editor.form("step", "bpmn/project/project-gate.bpmn", "UserTask_DecideGate")
                        .field("review"))
                .isEmpty();
        assertThat(editor.form("step", PHASE, "UserTask_MapCluster").field("review"))
                .isPresent();
    }

    @Test
    void aRequestThatALaterReviewSendsBackStartsOver() {
        String file = editor.createRequest(SPONSORSHIP.formatted(WITH_LIMITS));

        editor.apply("step", file, "UserTask_Review", review("secretary", "ALWAYS"));

        assertThat(flows(editor.file(file))).contains("UserTask_CorrectRevisionJuridica > Gateway_NeedsReview");
    }

    @Test
    void aListOfOptionsIsAddedExtendedAndOfferedAsACondition() {
        String form = "forms/creation/map-cluster.form";
        editor.apply(
                        "new-question",
                        form,
                        "",
                        "{label: 'Riesgo', type: 'LIST', required: true, options: 'Bajo\\n\\nAlto\\nAlto\\nAlto!', optionsEnglish: 'Low'}")
                .apply(
                        "question",
                        form,
                        "riesgo",
                        "{label: 'Riesgo', options: [{label: 'a'}, {label: 'b'}, {label: 'c'}], newOptions: 'Crítico'}");

        assertUsable(PHASE, "the question");
        assertThat(editor.options("step", PHASE, "UserTask_MapCluster", "condition"))
                .contains("riesgo == 'BAJO'", "riesgo == 'ALTO'", "riesgo == 'ALTO2'", "riesgo == 'CRITICO'")
                .doesNotContain("riesgo == 'ALTO3'");
    }

    private static String review(String who, String condition) {
        return """
                {name: 'Revisión jurídica', nameEnglish: 'Legal review', instructions: 'Revise.', review: true,
                 who: '%s', condition: "%s", limit: 7}""".formatted(who, condition);
    }

    private void assertUsable(String file, String change) {
        assertTidy(file, change);
        assertThat(new RegionModels(ShippedModels.files(), editor.files()).faults())
                .as("%s after %s", file, change)
                .filteredOn(ModelFault::blocksUpload)
                .isEmpty();
    }

    private void assertTidy(String file, String change) {
        assertThat(DiagramFlaws.of(editor.file(file).xml()))
                .as("%s after %s", file, change)
                .isEmpty();
    }

    private static List<String> flows(DraftFile process) {
        return process.xml().all("sequenceFlow").stream()
                .map(it -> it.getAttribute("sourceRef") + " > " + it.getAttribute("targetRef")
                        + (ProcessGraph.condition(it).isEmpty() ? "" : " if " + ProcessGraph.wholeCondition(it)))
                .toList();
    }
}
