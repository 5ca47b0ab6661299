package org.hito.results.measurement.process;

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

@Deployment(resources = "bpmn/results/indicator-measurement.bpmn")
@ExtendWith(StubCleanup.class)
class IndicatorMeasurementModelTest {

    private static final String INDICATOR = "indicator-1";

    @RegisterExtension
    static final ProcessEngineCoverageExtension COVERAGE = ModelEngine.coveringAllBut();

    @Test
    void asksTheTeamForTheMeasurement() {
        ProcessInstance late = late();
        assertThat(late).isWaitingAt("UserTask_RecordMeasurement");
        assertThat(task(late)).hasCandidateGroup("professional");

        complete(task(late));

        assertThat(late).isEnded().hasPassed("EndEvent_Measured");
    }

    @Test
    void endsWhenTheIndicatorIsMeasuredOutsideTheTask() {
        ProcessInstance late = late();

        runtimeService()
                .createMessageCorrelation("results.indicator-measured")
                .processInstanceBusinessKey(INDICATOR)
                .correlate();

        assertThat(late).isEnded().hasPassed("EndEvent_NothingToMeasure");
    }

    private static ProcessInstance late() {
        return runtimeService()
                .startProcessInstanceByKey(
                        "indicator-measurement", INDICATOR, withVariables("initiativeId", "initiative-1"));
    }
}
