package org.hito.operation.continuity.process;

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

@Deployment(resources = "bpmn/operation/coming-end.bpmn")
@ExtendWith(StubCleanup.class)
class ComingEndModelTest {

    private static final String BACKING = "backing-1";

    @RegisterExtension
    static final ProcessEngineCoverageExtension COVERAGE = ModelEngine.coveringAllBut();

    @Test
    void asksTheDirectorToPrepare() {
        ProcessInstance near = near();
        assertThat(near).isWaitingAt("UserTask_PrepareComingEnd");
        assertThat(task(near)).hasCandidateGroup("director");

        complete(task(near));

        assertThat(near).isEnded().hasPassed("EndEvent_Prepared");
    }

    @Test
    void processEndsWhenThePreparationIsRecordedOnThePage() {
        ProcessInstance near = near();

        runtimeService()
                .createMessageCorrelation("operation.end-prepared")
                .processInstanceBusinessKey(BACKING)
                .correlate();

        assertThat(near).isEnded().hasPassed("EndEvent_NothingToPrepare");
    }

    private static ProcessInstance near() {
        return runtimeService()
                .startProcessInstanceByKey("coming-end", BACKING, withVariables("initiativeId", "initiative-1"));
    }
}
