package org.hito.firms.commitment.process;

import static org.camunda.bpm.engine.test.assertions.bpmn.BpmnAwareTests.assertThat;
import static org.camunda.bpm.engine.test.assertions.bpmn.BpmnAwareTests.complete;
import static org.camunda.bpm.engine.test.assertions.bpmn.BpmnAwareTests.runtimeService;
import static org.camunda.bpm.engine.test.assertions.bpmn.BpmnAwareTests.task;
import static org.camunda.bpm.engine.test.assertions.bpmn.BpmnAwareTests.withVariables;

import org.camunda.bpm.engine.runtime.ProcessInstance;
import org.camunda.bpm.engine.test.Deployment;
import org.camunda.community.process_test_coverage.junit5.platform7.ProcessEngineCoverageExtension;
import org.hito.workflow.engine.ModelEngine;
import org.hito.workflow.engine.StubCleanup;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;

@Deployment(resources = "bpmn/business/commitment-check.bpmn")
@ExtendWith(StubCleanup.class)
class CommitmentCheckModelTest {

    private static final String ASK = "ask-1";

    @RegisterExtension
    static final ProcessEngineCoverageExtension COVERAGE = ModelEngine.coveringAllBut();

    @Test
    void createsATaskForTheDirectorToCheckCommitments() {
        ProcessInstance passed = passed();
        assertThat(passed).isWaitingAt("UserTask_CheckCommitments");
        assertThat(task(passed)).hasCandidateGroup("director");

        complete(task(passed));

        assertThat(passed).isEnded().hasPassed("EndEvent_Told");
    }

    @Test
    void endsWhenTheResultsAreRecordedOutsideTheTask() {
        ProcessInstance passed = passed();

        runtimeService()
                .createMessageCorrelation("business.commitments-told")
                .processInstanceBusinessKey(ASK)
                .correlate();

        assertThat(passed).isEnded().hasPassed("EndEvent_NothingToTell");
    }

    private static ProcessInstance passed() {
        return runtimeService()
                .startProcessInstanceByKey("commitment-check", ASK, withVariables("initiativeId", "initiative-1"));
    }
}
