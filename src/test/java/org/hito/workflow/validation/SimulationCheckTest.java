package org.hito.workflow.validation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.camunda.bpm.model.bpmn.instance.EndEvent;
import org.camunda.bpm.model.bpmn.instance.ExclusiveGateway;
import org.camunda.bpm.model.bpmn.instance.InclusiveGateway;
import org.camunda.bpm.model.bpmn.instance.IntermediateCatchEvent;
import org.camunda.bpm.model.bpmn.instance.ParallelGateway;
import org.camunda.bpm.model.bpmn.instance.SequenceFlow;
import org.camunda.bpm.model.bpmn.instance.UserTask;
import org.hito.workflow.engine.ShippedModels;
import org.hito.workflow.region.RegionModels;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SimulationCheckTest {

    private static final String STEP = "UserTask_MapCluster";

    private final ModelChangeBuilder phase = new ModelChangeBuilder("creation/phase-strategy");

    @Test
    void theShippedModelsPass() {
        assertThat(new RegionModels(ShippedModels.files(), ShippedModels.files()).faults())
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            askTicked | !askTicked |
            askRisk == 'LOW' | askRisk == 'HIGH' |
            askAmount > 5 | askAmount <= 5 or askAmount == null |
            askAmount > 5 | askAmount <= 5 | no-flow
            askAmount > 5 | askAmount < 5 or askAmount == null | no-flow
            askRisk == 'ALTO' | true | flow-unused
            askAmount > 5 and askAmount < 3 | true | flow-unused
            askRisk > 5 | true | condition-type
            askRisk | true | condition-type
            leftTicked | true | variable-unset
            checksMet | true | variable-unset
            """)
    void conditionsAreTriedWithEveryAnswer(String first, String second, String problem) {
        List<SequenceFlow> branches = phase.branch(afterQuestion(), "", ExclusiveGateway.class, ExclusiveGateway.class);
        phase.when(branches.get(0), first);
        phase.when(branches.get(1), second);

        assertThat(keys(phase)).isEqualTo(problem == null ? List.of() : List.of(problem));
    }

    @Test
    void aGatewayNeedsTheStepThatSetsItsVariable() {
        phase.remove(phase.node("UserTask_ValidateActivity"));

        assertThat(phase.faults()).singleElement().satisfies(it -> {
            assertThat(it.warning()).isFalse();
            assertThat(it.element()).startsWith("Flow_ActivityValidated");
            assertThat(it.message(Locale.ENGLISH)).contains("“activityValidated”", "Put the step");
            assertThat(it.message(Locale.forLanguageTag("es"))).contains("«activityValidated»", "Ponga antes");
        });
    }

    @Test
    void aParallelJoinOfOptionalBranchesIsADeadlock() {
        phase.when(
                phase.branch(afterQuestion(), "", InclusiveGateway.class, ParallelGateway.class)
                        .get(0),
                "askTicked");

        assertThat(keys(phase)).containsExactly("deadlock");
    }

    @Test
    void anInclusiveJoinWaitsOnlyForTheBranchesTaken() {
        phase.when(
                phase.branch(afterQuestion(), "", InclusiveGateway.class, InclusiveGateway.class)
                        .get(0),
                "askTicked");

        assertThat(keys(phase)).isEmpty();
    }

    @Test
    void anAlternativeNeedsAConditionUnlessItIsTheDefault() {
        phase.otherwise(phase.branch(afterQuestion(), "", ExclusiveGateway.class, ExclusiveGateway.class)
                .get(0));

        assertThat(keys(phase)).containsExactly("gateway-flows");
    }

    @Test
    void parallelBranchesNeedAJoin() {
        phase.branch(phase.after(STEP), "", ParallelGateway.class, ExclusiveGateway.class);

        assertThat(keys(phase)).containsExactly("runs-twice");
    }

    @Test
    void aParallelGatewayTakesNoConditions() {
        phase.when(
                phase.branch(afterQuestion(), "", ParallelGateway.class, ParallelGateway.class)
                        .get(0),
                "askTicked");

        assertThat(keys(phase)).containsExactly("condition-ignored");
    }

    @Test
    void aLoopNeedsAnAnswerThatCanChange() {
        UserTask repeated = phase.step("again");
        ExclusiveGateway gateway = phase.add(ExclusiveGateway.class);
        phase.otherwise(phase.insert(phase.insert(afterQuestion(), repeated), gateway));
        SequenceFlow back = phase.connect(gateway, repeated);

        phase.when(back, "againTicked");
        assertThat(keys(phase)).isEmpty();
        phase.when(back, "askTicked");
        assertThat(keys(phase)).containsExactly("endless");
        phase.redirect(back, gateway);
        assertThat(keys(phase)).containsExactly("busy-loop");
    }

    @Test
    void aReminderHasItsOwnEnd() {
        SequenceFlow last = phase.insert(
                phase.connect(phase.timerOn(phase.node(STEP), false), phase.add(EndEvent.class)),
                phase.service(Vocabulary.REMINDER));
        assertThat(keys(phase)).isEmpty();

        phase.connect(last.getSource(), phase.node("UserTask_DefineVision"));
        assertThat(keys(phase)).containsExactly("order-side-branch");
    }

    @Test
    void aServiceOfAnotherProcessIsRejected() {
        phase.insert(phase.after(STEP), phase.service("${closeYearDelegate}"));

        assertThat(keys(phase)).containsExactly("standard-step-misplaced");
    }

    @Test
    void modelThatTheEngineCannotDeployIsAnError() {
        phase.insert(phase.after(STEP), phase.add(IntermediateCatchEvent.class));

        assertThat(keys(phase)).containsExactly("engine");
    }

    @Test
    void thirtyConditionalStepsAreWithinTheLimit() {
        for (int i = 0; i < 30; i++) {
            SequenceFlow asked = phase.insert(phase.after(STEP), phase.step("ask" + i));
            List<SequenceFlow> branches = phase.branch(asked, "", ExclusiveGateway.class, ExclusiveGateway.class);
            phase.when(branches.get(0), "ask" + i + "Amount > 5");
            phase.otherwise(branches.get(1));
        }

        assertThat(keys(phase)).isEmpty();
    }

    @Test
    void twentyParallelStepsAreBeyondTheLimit() {
        ParallelGateway split = phase.add(ParallelGateway.class);
        ParallelGateway join = phase.add(ParallelGateway.class);
        phase.insert(phase.insert(phase.after(STEP), split), join);
        for (int i = 0; i < 20; i++) {
            phase.insert(phase.connect(split, join), phase.step("part" + i));
        }

        assertThat(keys(phase)).containsExactly("too-complex");
    }

    @ParameterizedTest
    @CsvSource({
        "creation/initiative-lifecycle, Gateway_MobilisationResolution, CallActivity_Mobilisation, CallActivity_Strategy",
        "council/council-approval, Gateway_Outcome, ServiceTask_OpenRound, EndEvent_Decided",
        "project/project-gate, Gateway_MustMet, UserTask_DecideUnmet, ServiceTask_AskDecider",
        "operation/operating-year, Gateway_Advised, ServiceTask_SubmitPlan, UserTask_ReportQuarter"
    })
    void aDecisionCannotBeBypassed(String path, String gateway, String target, String shortcut) {
        ModelChangeBuilder model = new ModelChangeBuilder(path);
        model.redirect(model.flow(gateway, target), model.node(shortcut));

        assertThat(model.faults()).isNotEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            i18n/forms_en.properties | key=\\u12
            bpmn/creation/phase-strategy.bpmn | <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" targetNamespace="x"><process id="phase-strategy"/></definitions>
            forms/project/map-cluster.form | {"id":"map-cluster","components":[{"type":"checkbox","key":"a"}]}
            forms/creation/own.form | {"id":"own","components":[{"type":"select","key":"a","valuesKey":"b","validate":{"required":true}}]}
            forms/creation/own.form | {"id":"own","components":[{"type":"image"}]}
            """)
    void anUnusableFileIsAnErrorInBothLanguages(String file, String content) {
        List<ModelFault> faults =
                new RegionModels(ShippedModels.files(), new TreeMap<>(Map.of(file, content.getBytes(UTF_8)))).faults();

        assertThat(faults).isNotEmpty().allSatisfy(it -> {
            assertThat(it.warning()).isFalse();
            assertThat(it.message(Locale.forLanguageTag("es"))).isNotEqualTo(it.message(Locale.ENGLISH));
        });
    }

    @ParameterizedTest
    @CsvSource({
        "creation/phase-strategy, StartEvent_PhaseStarted, ServiceTask_EnterPhase, wait-before-entry",
        "operation/operating-year, ServiceTask_SubmitPlan, CallActivity_ApprovePlan, wait-after-submission",
        "creation/initiative-lifecycle, Gateway_StrategyResolution, EndEvent_StrategyRejected, wait-after-end",
        "council/council-approval, ServiceTask_OpenRound, Gateway_Choosing, process-not-extensible"
    })
    void timerIsRejectedBeforeEntryAfterSubmissionOrEndAndInACouncilVote(
            String path, String source, String target, String problem) {
        ModelChangeBuilder model = new ModelChangeBuilder(path);
        model.insert(model.flow(source, target), model.timer(IntermediateCatchEvent.class));

        assertThat(keys(model)).containsExactly(problem);
    }

    @Test
    void fundingMayRunBesideAnotherStepButCannotTimeOut() {
        ModelChangeBuilder model = new ModelChangeBuilder("creation/phase-structuring");
        UserTask funding = model.node(MethodCheck.FUNDING);
        ParallelGateway split = model.add(ParallelGateway.class);
        ParallelGateway join = model.add(ParallelGateway.class);
        UserTask next = model.step("next");
        model.insert(funding.getIncoming().iterator().next(), split);
        model.insert(model.insert(model.after(funding.getId()), next), join);
        model.insert(model.connect(split, join), model.step("beside"));
        assertThat(keys(model)).isEmpty();

        model.connect(model.timerOn(funding, true), next);
        assertThat(keys(model)).containsExactly("order");
    }

    @Test
    void aFormMayHaveCapitalsInItsFileName() {
        assertThat(ModelFiles.spelledLikeId(
                        "forms/creation/Check-Plan.form", "{\"id\":\"check-plan\"}".getBytes(UTF_8)))
                .isEqualTo("forms/creation/check-plan.form");
    }

    private SequenceFlow afterQuestion() {
        return phase.insert(phase.after(STEP), phase.step("ask"));
    }

    private static List<String> keys(ModelChangeBuilder model) {
        return model.faults().stream().map(ModelFault::key).toList();
    }
}
