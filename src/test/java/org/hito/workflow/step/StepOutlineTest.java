package org.hito.workflow.step;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.camunda.bpm.model.bpmn.Bpmn;
import org.camunda.bpm.model.bpmn.BpmnModelInstance;
import org.camunda.bpm.model.bpmn.builder.AbstractFlowNodeBuilder;
import org.camunda.bpm.model.bpmn.builder.StartEventBuilder;
import org.camunda.bpm.model.bpmn.instance.UserTask;
import org.hito.workflow.engine.ShippedModels;
import org.hito.workflow.validation.ConnectedModel;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A question mark stands for a step that a first round can avoid. */
class StepOutlineTest {

    @Test
    void theStrategyHasEightStepsDespiteItsLoopAndItsLaterRounds() {
        List<ModelStep> steps =
                steps(ConnectedModel.read(ShippedModels.files().get("bpmn/creation/phase-strategy.bpmn")));

        assertThat(names(steps))
                .containsExactly(
                        "describe-background",
                        "characterise-cluster",
                        "identify-markets",
                        "identify-critical-activities",
                        "validate-activity",
                        "map-cluster",
                        "define-vision",
                        "write-narrative",
                        "answer-remarks?",
                        "submit-milestone");
        assertThat(steps.get(2).after()).containsExactlyInAnyOrder("describe-background", "characterise-cluster");
    }

    @Test
    void parallelStepsAreAllRequiredAndDoNotFollowEachOther() {
        List<ModelStep> steps = steps(start().parallelGateway("fork")
                .userTask("a")
                .parallelGateway("join")
                .endEvent()
                .moveToNode("fork")
                .userTask("b")
                .connectTo("join"));

        assertThat(names(steps)).containsExactly("a", "b");
        assertThat(steps.get(1).after()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"${large}, a?", "${round == 1}, a", "${round < 2}, a", "${round > 1}, a?", "${round != 1}, a?"})
    void aConditionalStepIsRequiredIfEveryFirstRoundTakesIt(String condition, String expected) {
        assertThat(names(steps(start().exclusiveGateway("choice")
                        .condition("yes", condition)
                        .userTask("a")
                        .userTask("b")
                        .endEvent()
                        .moveToNode("choice")
                        .connectTo("b"))))
                .containsExactly(expected, "b");
    }

    @Test
    void anInclusiveGatewayRequiresOnlyItsUnconditionalBranch() {
        assertThat(names(steps(start().inclusiveGateway("fork")
                        .userTask("a")
                        .inclusiveGateway("join")
                        .endEvent()
                        .moveToNode("fork")
                        .condition("yes", "${large}")
                        .userTask("b")
                        .connectTo("join"))))
                .containsExactly("a", "b?");
    }

    @ParameterizedTest
    @CsvSource({"true, a?", "false, a"})
    void onlyAnInterruptingTimerAvoidsItsStep(boolean interrupting, String expected) {
        assertThat(names(steps(start().userTask("a")
                        .userTask("b")
                        .endEvent()
                        .moveToActivity("a")
                        .boundaryEvent()
                        .cancelActivity(interrupting)
                        .timerWithDuration("P5D")
                        .connectTo("b"))))
                .containsExactly(expected, "b");
    }

    @Test
    void theStepsOfSubprocessesAndCalledProcessesAreInTheirPlace() {
        assertThat(names(steps(start().subProcess()
                        .embeddedSubProcess()
                        .startEvent()
                        .userTask("a")
                        .endEvent()
                        .subProcessDone()
                        .callActivity()
                        .calledElement("called")
                        .userTask("b")
                        .endEvent())))
                .containsExactly("a", "called", "b");
    }

    private static StartEventBuilder start() {
        return Bpmn.createExecutableProcess("phase").startEvent();
    }

    private static List<ModelStep> steps(AbstractFlowNodeBuilder<?, ?> builder) {
        BpmnModelInstance model = builder.done();
        model.getModelElementsByType(UserTask.class).forEach(it -> it.setCamundaFormRef(it.getId()));
        return steps(model);
    }

    private static List<ModelStep> steps(BpmnModelInstance model) {
        return new StepOutline(model)
                .steps(
                        "phase",
                        "phase:1",
                        form -> false,
                        key -> List.of(new ModelStep(key, key, key, key, true, false, Set.of())));
    }

    private static List<String> names(List<ModelStep> steps) {
        return steps.stream().map(it -> it.form() + (it.required() ? "" : "?")).toList();
    }
}
