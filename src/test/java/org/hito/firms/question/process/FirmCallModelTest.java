package org.hito.firms.question.process;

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

@Deployment(resources = "bpmn/business/firm-call.bpmn")
@ExtendWith(StubCleanup.class)
class FirmCallModelTest {

    private static final String QUESTION = "question-1";

    @RegisterExtension
    static final ProcessEngineCoverageExtension COVERAGE = ModelEngine.coveringAllBut();

    @Test
    void asksWhatAFirmNeeds() {
        ProcessInstance call = call("NEEDS");
        assertThat(call).isWaitingAt("UserTask_RecordNeed");
        assertThat(task(call)).hasCandidateGroup("professional");

        complete(task(call));

        assertThat(call).isEnded().hasPassed("EndEvent_NeedHeard");
    }

    @Test
    void asksForTheOutcomeOfAnAnsweredNeed() {
        ProcessInstance call = call("OUTCOME");
        assertThat(call).isWaitingAt("UserTask_RecordOutcome");

        complete(task(call));

        assertThat(call).isEnded().hasPassed("EndEvent_OutcomeHeard");
    }

    @Test
    void invitesAFirmAndAsksLaterWhatItSold() {
        ProcessInstance invitation = call("INVITATION");
        assertThat(invitation).isWaitingAt("UserTask_AnswerInvitation");
        complete(task(invitation));
        assertThat(invitation).isEnded().hasPassed("EndEvent_InvitationAnswered");

        ProcessInstance sales = call("SALES");
        assertThat(sales).isWaitingAt("UserTask_TellSales");
        complete(task(sales));
        assertThat(sales).isEnded().hasPassed("EndEvent_SalesHeard");
    }

    @Test
    void remindsOfWhatAFirmOwes() {
        ProcessInstance payment = call("PAYMENT");
        assertThat(payment).isWaitingAt("UserTask_TellPayment");

        complete(task(payment));

        assertThat(payment).isEnded().hasPassed("EndEvent_PaymentHeard");
    }

    @Test
    void endsWhenTheFirmAnswersOutsideTheTask() {
        ProcessInstance call = call("OUTCOME");

        runtimeService()
                .createMessageCorrelation("business.firm-answered")
                .processInstanceBusinessKey(QUESTION)
                .correlate();

        assertThat(call).isEnded().hasPassed("EndEvent_NobodyToCall");
    }

    private static ProcessInstance call(String about) {
        return runtimeService()
                .startProcessInstanceByKey(
                        "firm-call", QUESTION, withVariables("initiativeId", "initiative-1", "about", about));
    }
}
