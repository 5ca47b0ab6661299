package org.hito.project.gate.process;

import static org.camunda.bpm.engine.test.assertions.bpmn.BpmnAwareTests.assertThat;
import static org.camunda.bpm.engine.test.assertions.bpmn.BpmnAwareTests.complete;
import static org.camunda.bpm.engine.test.assertions.bpmn.BpmnAwareTests.repositoryService;
import static org.camunda.bpm.engine.test.assertions.bpmn.BpmnAwareTests.runtimeService;
import static org.camunda.bpm.engine.test.assertions.bpmn.BpmnAwareTests.task;
import static org.camunda.bpm.engine.test.assertions.bpmn.BpmnAwareTests.withVariables;

import org.camunda.bpm.engine.runtime.ProcessInstance;
import org.camunda.bpm.engine.test.Deployment;
import org.camunda.community.process_test_coverage.junit5.platform7.ProcessEngineCoverageExtension;
import org.hito.workflow.engine.ModelEngine;
import org.hito.workflow.engine.ModelStubs;
import org.hito.workflow.engine.StubCleanup;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the BPMN process of one stage of a small project. The review at its end is a stub. */
@Deployment(resources = "bpmn/project/project-short-stage.bpmn")
@ExtendWith(StubCleanup.class)
class ProjectShortStageModelTest {

    @RegisterExtension
    static final ProcessEngineCoverageExtension COVERAGE = ModelEngine.coveringAllBut("project-gate");

    private String standIns = "";

    @BeforeEach
    void gate() {
        standIns = ModelStubs.deploy("project-gate");
        ModelEngine.delegate("checkScopeDelegate", execution -> execution.setVariable("flagged", false));
    }

    @AfterEach
    void removeStandIns() {
        repositoryService().deleteDeployment(standIns, true);
    }

    @ParameterizedTest
    @CsvSource({"NONE,", "REVISE_IDEA, ProposeSmallProject", "REPORT_RESULTS, CloseSmallProject"})
    void leadsToTheGateAfterAtMostOneForm(String work, @Nullable String step) {
        ProcessInstance stage = started(work);
        if (step != null) {
            assertThat(stage).isWaitingAtExactly("UserTask_" + step);
            complete(task(stage));
        }

        ModelStubs.answer("project-gate", stage, "gateOutcome", "GO");

        assertThat(stage).isEnded().hasPassed("EndEvent_StageDecided");
    }

    @Test
    void endsWithoutAGateIfTheProjectHasOutgrownTheLimit() {
        ProcessInstance stage = started("REVISE_IDEA");

        complete(task(stage), withVariables("work", "FORMULATE_PROJECT"));

        assertThat(stage).isEnded().hasPassed("EndEvent_Grown").hasNotPassed("CallActivity_PassGate");
    }

    private static ProcessInstance started(String work) {
        ModelEngine.delegate("enterStageDelegate", execution -> execution.setVariable("work", work));
        return runtimeService()
                .startProcessInstanceByKey(
                        "project-short-stage", "project-1", withVariables("initiativeId", "initiative-1"));
    }
}
