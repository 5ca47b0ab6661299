package org.hito.request.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.camunda.bpm.engine.test.assertions.bpmn.BpmnAwareTests.repositoryService;
import static org.camunda.bpm.engine.test.assertions.bpmn.BpmnAwareTests.runtimeService;

import java.util.ArrayList;
import java.util.List;
import org.camunda.bpm.engine.runtime.ProcessInstance;
import org.camunda.bpm.engine.test.Deployment;
import org.camunda.community.process_test_coverage.junit5.platform7.ProcessEngineCoverageExtension;
import org.hito.workflow.engine.ModelEngine;
import org.hito.workflow.engine.ModelStubs;
import org.hito.workflow.engine.StubCleanup;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;

@Deployment(resources = "bpmn/request/request-vote.bpmn")
@ExtendWith(StubCleanup.class)
class RequestVoteModelTest {

    @RegisterExtension
    static final ProcessEngineCoverageExtension COVERAGE = ModelEngine.coveringAllBut("council-approval");

    @Test
    void reportsWhatTheCouncilDecided() {
        List<Object> reported = new ArrayList<>();
        ModelEngine.delegate("putRequestDelegate", it -> it.setVariable("itemId", "item-1"));
        ModelEngine.delegate("reportDecisionDelegate", it -> reported.add(it.getVariable("resolution")));
        String standIn = ModelStubs.deploy("council-approval");
        try {
            ProcessInstance vote = runtimeService().startProcessInstanceByKey("request-vote");

            ModelStubs.answer("council-approval", vote, "resolution", "REJECTED");

            assertThat(reported).containsExactly("REJECTED");
        } finally {
            repositoryService().deleteDeployment(standIn, true);
        }
    }
}
