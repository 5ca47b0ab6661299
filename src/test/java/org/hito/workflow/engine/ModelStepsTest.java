package org.hito.workflow.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.util.List;
import org.camunda.bpm.model.bpmn.Bpmn;
import org.hito.workflow.engine.Models.Step;
import org.junit.jupiter.api.Test;

class ModelStepsTest {

    private final List<Step> steps =
            ModelSteps.of(Bpmn.readModelFromFile(new File("bpmn/creation/phase-structuring.bpmn")));

    @Test
    void listsStepsInTheOrderOfTheFlowWhateverTheirLane() {
        assertThat(steps)
                .extracting(Step::id)
                .startsWith("StartEvent_PhaseStarted")
                .containsSubsequence(
                        "UserTask_PlanActions",
                        "CallActivity_ConsultAdvisers",
                        "UserTask_AnswerRemarks",
                        "UserTask_ReworkStep",
                        "ServiceTask_CheckReadiness",
                        "UserTask_JustifyGaps",
                        "UserTask_SubmitMilestone",
                        "EndEvent_PhaseSubmitted",
                        "ServiceTask_NotifyDelay");
    }

    @Test
    void aBusinessRuleTaskIsAnAutomaticStep() {
        assertThat(steps)
                .filteredOn(it -> it.kind().name().equals("AUTOMATIC"))
                .extracting(Step::id)
                .contains("ServiceTask_CheckReadiness");
    }
}
