package org.hito.assurance.finding.process;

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

@Deployment(resources = "bpmn/finding/audit-finding.bpmn")
@ExtendWith(StubCleanup.class)
class AuditFindingModelTest {

    @RegisterExtension
    static final ProcessEngineCoverageExtension COVERAGE = ModelEngine.coveringAllBut();

    @Test
    void findingReturnsToItsOwnerUntilItIsSettled() {
        ProcessInstance finding = runtimeService().startProcessInstanceByKey("audit-finding", "finding-1");
        assertThat(task(finding)).hasDefinitionKey("UserTask_AnswerFinding").hasCandidateGroup("owner");
        complete(task(finding));
        complete(task(finding), withVariables("settled", false));
        assertThat(task(finding)).hasDefinitionKey("UserTask_AnswerFinding");
        complete(task(finding));
        complete(task(finding), withVariables("settled", true));

        assertThat(finding).isEnded().hasPassed("EndEvent_FindingClosed");
    }
}
