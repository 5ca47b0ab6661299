package org.hito.publication.version.process;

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

@Deployment(resources = "bpmn/publication/page-approval.bpmn")
@ExtendWith(StubCleanup.class)
class PageApprovalModelTest {

    private static final String VERSION = "version-1";

    @RegisterExtension
    static final ProcessEngineCoverageExtension COVERAGE = ModelEngine.coveringAllBut();

    @Test
    void endsWithAPublicPageOnceTheChairApproves() {
        ProcessInstance page = submitted();
        assertThat(page).isWaitingAt("UserTask_ApprovePublication");
        assertThat(task(page)).hasCandidateGroup("chair");

        complete(task(page), withVariables("outcome", "PUBLISH"));

        assertThat(page).isEnded().hasPassed("EndEvent_PagePublished");
    }

    @Test
    void endsWithoutPublishingWhenThePageIsReturned() {
        ProcessInstance page = submitted();

        complete(task(page), withVariables("outcome", "RETURN"));

        assertThat(page).isEnded().hasPassed("EndEvent_PageReturned").hasNotPassed("EndEvent_PagePublished");
    }

    @Test
    void endsWhenTheVersionIsWithdrawn() {
        ProcessInstance page = submitted();

        runtimeService()
                .createMessageCorrelation("publication.version-withdrawn")
                .processInstanceBusinessKey(VERSION)
                .correlate();

        assertThat(page).isEnded().hasPassed("EndEvent_NothingToApprove");
    }

    private static ProcessInstance submitted() {
        return runtimeService()
                .startProcessInstanceByKey("page-approval", VERSION, withVariables("initiativeId", "initiative-1"));
    }
}
