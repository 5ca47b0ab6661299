package org.hito.council.minutes.process;

import static org.camunda.bpm.engine.test.assertions.bpmn.BpmnAwareTests.assertThat;
import static org.camunda.bpm.engine.test.assertions.bpmn.BpmnAwareTests.complete;
import static org.camunda.bpm.engine.test.assertions.bpmn.BpmnAwareTests.runtimeService;
import static org.camunda.bpm.engine.test.assertions.bpmn.BpmnAwareTests.task;

import org.camunda.bpm.engine.runtime.ProcessInstance;
import org.camunda.bpm.engine.test.Deployment;
import org.camunda.community.process_test_coverage.junit5.platform7.ProcessEngineCoverageExtension;
import org.hito.workflow.engine.ModelEngine;
import org.hito.workflow.engine.StubCleanup;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;

@Deployment(resources = "bpmn/council/agreed-task.bpmn")
@ExtendWith(StubCleanup.class)
class AgreedTaskModelTest {

    private static final String TASK = "task-1";

    @RegisterExtension
    static final ProcessEngineCoverageExtension COVERAGE = ModelEngine.coveringAllBut();

    @Test
    void endsWhenTheOwnerReportsTheResult() {
        ProcessInstance agreed = given();
        assertThat(task(agreed)).hasCandidateGroup("owner");
        complete(task(agreed));

        assertThat(agreed).isEnded().hasPassed("EndEvent_TaskReported");
    }

    @Test
    void endsWhenTheActionItemIsRemovedFromTheMinutes() {
        ProcessInstance agreed = given();
        runtimeService()
                .createMessageCorrelation("council.agreed-task-dropped")
                .processInstanceBusinessKey(TASK)
                .correlate();

        assertThat(agreed).isEnded().hasPassed("EndEvent_NothingToDo");
    }

    private static ProcessInstance given() {
        return runtimeService().startProcessInstanceByKey("agreed-task", TASK);
    }
}
