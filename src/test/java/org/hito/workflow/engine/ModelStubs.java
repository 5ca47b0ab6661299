package org.hito.workflow.engine;

import static org.camunda.bpm.engine.test.assertions.bpmn.BpmnAwareTests.calledProcessInstance;
import static org.camunda.bpm.engine.test.assertions.bpmn.BpmnAwareTests.complete;
import static org.camunda.bpm.engine.test.assertions.bpmn.BpmnAwareTests.repositoryService;
import static org.camunda.bpm.engine.test.assertions.bpmn.BpmnAwareTests.task;
import static org.camunda.bpm.engine.test.assertions.bpmn.BpmnAwareTests.withVariables;

import java.util.stream.Stream;
import org.camunda.bpm.engine.repository.DeploymentBuilder;
import org.camunda.bpm.engine.runtime.ProcessInstance;
import org.camunda.bpm.model.bpmn.Bpmn;
import org.camunda.bpm.model.bpmn.BpmnModelInstance;

/** Stubs for called process models. Each has a single task, which a test completes with a result. */
public final class ModelStubs {

    private ModelStubs() {}

    /** Deploys stub models and returns the deployment's id, for removal after the test. */
    public static String deploy(String... ids) {
        DeploymentBuilder deployment = repositoryService().createDeployment();
        Stream.of(ids).forEach(id -> deployment.addModelInstance(id + ".bpmn", model(id)));
        return deployment.deploy().getId();
    }

    /** Ends the called process with a result variable. */
    public static void answer(String process, ProcessInstance caller, String fact, String value) {
        complete(task("UserTask_Answer", calledProcessInstance(process, caller)), withVariables(fact, value));
    }

    private static BpmnModelInstance model(String id) {
        return Bpmn.createExecutableProcess(id)
                .camundaHistoryTimeToLive(1)
                .startEvent()
                .userTask("UserTask_Answer")
                .endEvent()
                .done();
    }
}
