package org.hito.firms.event.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.camunda.bpm.engine.test.assertions.bpmn.BpmnAwareTests.assertThat;
import static org.camunda.bpm.engine.test.assertions.bpmn.BpmnAwareTests.complete;
import static org.camunda.bpm.engine.test.assertions.bpmn.BpmnAwareTests.execute;
import static org.camunda.bpm.engine.test.assertions.bpmn.BpmnAwareTests.job;
import static org.camunda.bpm.engine.test.assertions.bpmn.BpmnAwareTests.runtimeService;
import static org.camunda.bpm.engine.test.assertions.bpmn.BpmnAwareTests.task;
import static org.camunda.bpm.engine.test.assertions.bpmn.BpmnAwareTests.withVariables;

import java.time.Instant;
import java.util.Date;
import org.camunda.bpm.engine.runtime.ProcessInstance;
import org.camunda.bpm.engine.test.Deployment;
import org.camunda.community.process_test_coverage.junit5.platform7.ProcessEngineCoverageExtension;
import org.hito.workflow.engine.ModelEngine;
import org.hito.workflow.engine.StubCleanup;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;

@Deployment(resources = "bpmn/business/encounter.bpmn")
@ExtendWith(StubCleanup.class)
class FirmEventModelTest {

    private static final String ENCOUNTER = "encounter-1";
    private static final int TIMES = 2;

    @RegisterExtension
    static final ProcessEngineCoverageExtension COVERAGE = ModelEngine.coveringAllBut();

    private int invited;
    private int asked;

    @BeforeEach
    void others() {
        ModelEngine.delegate("inviteFirmsDelegate", execution -> invited++);
        ModelEngine.delegate("askSalesDelegate", execution -> execution.setVariable("asksAgain", ++asked < TIMES));
        ModelEngine.date("salesDue", execution -> Date.from(Instant.parse("2030-09-01T05:00:00Z")));
    }

    @Test
    void goesFromTheInvitationToTheSalesOfAYearLater() {
        ProcessInstance encounter = convened();
        assertThat(invited).isOne();
        assertThat(task(encounter)).hasCandidateGroup("professional");
        complete(task(encounter));

        assertThat(encounter).isWaitingAtExactly("UserTask_ConcludeEncounter");
        complete(task(encounter), withVariables("held", true));

        execute(job(encounter));
        assertThat(encounter).isWaitingAtExactly("CatchEvent_SalesDue");
        execute(job(encounter));
        assertThat(encounter).isEnded().hasPassed("EndEvent_SalesKnown");
        assertThat(asked).isEqualTo(TIMES);
    }

    @Test
    void aCancelledEventAsksNoFirmForSales() {
        ProcessInstance encounter = convened();
        complete(task(encounter));

        complete(task(encounter), withVariables("held", false));

        assertThat(encounter).isEnded().hasPassed("EndEvent_CalledOff");
        assertThat(asked).isZero();
    }

    @Test
    void endsOnTheEventEndedMessage() {
        ProcessInstance encounter = convened();

        runtimeService()
                .createMessageCorrelation("business.encounter-ended")
                .processInstanceBusinessKey(ENCOUNTER)
                .correlate();

        assertThat(encounter).isEnded().hasPassed("EndEvent_NothingToFollow");
    }

    private static ProcessInstance convened() {
        ProcessInstance encounter = runtimeService()
                .startProcessInstanceByKey("encounter", ENCOUNTER, withVariables("initiativeId", "initiative-1"));
        assertThat(encounter).isWaitingAtExactly("UserTask_PlanMeetings");
        return encounter;
    }
}
