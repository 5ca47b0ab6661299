package org.hito.operation.year.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.camunda.bpm.engine.test.assertions.bpmn.BpmnAwareTests.assertThat;
import static org.camunda.bpm.engine.test.assertions.bpmn.BpmnAwareTests.complete;
import static org.camunda.bpm.engine.test.assertions.bpmn.BpmnAwareTests.execute;
import static org.camunda.bpm.engine.test.assertions.bpmn.BpmnAwareTests.job;
import static org.camunda.bpm.engine.test.assertions.bpmn.BpmnAwareTests.repositoryService;
import static org.camunda.bpm.engine.test.assertions.bpmn.BpmnAwareTests.runtimeService;
import static org.camunda.bpm.engine.test.assertions.bpmn.BpmnAwareTests.task;
import static org.camunda.bpm.engine.test.assertions.bpmn.BpmnAwareTests.withVariables;

import java.time.Instant;
import java.util.Date;
import org.camunda.bpm.engine.runtime.ProcessInstance;
import org.camunda.bpm.engine.test.Deployment;
import org.camunda.community.process_test_coverage.junit5.platform7.ProcessEngineCoverageExtension;
import org.hito.workflow.engine.ModelEngine;
import org.hito.workflow.engine.ModelStubs;
import org.hito.workflow.engine.StubCleanup;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the operating year's model alone. The council and advisers are stubs. */
@Deployment(resources = "bpmn/operation/operating-year.bpmn")
@ExtendWith(StubCleanup.class)
class OperatingYearModelTest {

    private static final String YEAR = "year-1";

    @RegisterExtension
    static final ProcessEngineCoverageExtension COVERAGE =
            ModelEngine.coveringAllBut("council-approval", "advisory-opinion");

    private String standIns = "";
    private boolean advised;
    private int closed;
    private int holdsOver;

    @BeforeEach
    void others() {
        standIns = ModelStubs.deploy("council-approval", "advisory-opinion");
        ModelEngine.delegate("consultOnPlanDelegate", execution -> {
            execution.setVariable("advised", advised);
            execution.setVariable("opinionRequestId", "request-1");
        });
        ModelEngine.delegate("submitPlanDelegate", execution -> execution.setVariable("itemId", "plan-1"));
        ModelEngine.delegate("closeYearDelegate", execution -> closed++);
        ModelEngine.delegate("endHoldDelegate", execution -> holdsOver++);
        ModelEngine.date("yearHeldUntil", execution -> Date.from(Instant.parse("2030-09-01T05:00:00Z")));
    }

    @AfterEach
    void removeStandIns() {
        repositoryService().deleteDeployment(standIns, true);
    }

    @ParameterizedTest
    @ValueSource(strings = {"APPROVED", "RETURNED"})
    void goesFromThePlanThroughFourQuartersToTheNextYear(String resolution) {
        advised = true;
        ProcessInstance year = begun();
        does(year, "PlanYear");
        assertThat(year).isWaitingAtExactly("CallActivity_ConsultAdvisers");
        ModelStubs.answer("advisory-opinion", year, "given", "9");
        resolve(year, "CallActivity_ApprovePlan", "APPROVED_WITH_CONDITIONS");

        reported(year);
        resolve(year, "CallActivity_ApproveReport", resolution);

        assertThat(year).isEnded().hasPassed("EndEvent_YearClosed");
        assertThat(closed).isOne();
    }

    @ParameterizedTest
    @ValueSource(strings = {"RETURNED", "REJECTED"})
    void isPlannedAgainUntilTheCouncilApproves(String resolution) {
        ProcessInstance year = begun();
        does(year, "PlanYear");

        resolve(year, "CallActivity_ApprovePlan", resolution);

        does(year, "PlanYear");
        resolve(year, "CallActivity_ApprovePlan", "APPROVED");
        assertThat(year).isWaitingAtExactly("UserTask_ReportQuarter").hasNotPassed("CallActivity_ConsultAdvisers");
    }

    @Test
    void endsWithTheInitiativeWhereTheCouncilClosesIt() {
        ProcessInstance year = begun();
        does(year, "PlanYear");
        resolve(year, "CallActivity_ApprovePlan", "APPROVED");
        reported(year);
        resolve(year, "CallActivity_ApproveReport", "REJECTED");

        does(year, "CloseInOrder");

        assertThat(year).isEnded().hasPassed("EndEvent_InitiativeClosed");
        assertThat(closed).isZero();
    }

    @Test
    void waitsWhileTheInitiativeIsOnHoldAgainAndAgain() {
        ProcessInstance year = begun();
        tell("initiative.held");
        tell("initiative.resumed");
        assertThat(year).hasPassed("EndEvent_YearGoesOn");

        tell("initiative.held");
        assertThat(job("CatchEvent_HoldOver", year)).hasDueDate(Date.from(Instant.parse("2030-09-01T05:00:00Z")));
        execute(job("CatchEvent_HoldOver", year));

        assertThat(holdsOver).isOne();
        assertThat(year).hasPassed("EndEvent_HoldEnded").isWaitingAtExactly("UserTask_PlanYear");
    }

    @Test
    void endsWithAnInitiativeThatIsWithdrawn() {
        ProcessInstance year = begun();
        does(year, "PlanYear");

        tell("initiative.withdrawn");

        assertThat(year).isEnded().hasPassed("EndEvent_EndedWithInitiative");
    }

    private static ProcessInstance begun() {
        return runtimeService()
                .startProcessInstanceByKey("operating-year", YEAR, withVariables("initiativeId", "initiative-1"));
    }

    private static void reported(ProcessInstance year) {
        for (int left = 3; left >= 0; left--) {
            assertThat(year).isWaitingAtExactly("UserTask_ReportQuarter");
            complete(task(year), withVariables("quartersLeft", left));
        }
        does(year, "ReviewFactors");
        does(year, "EvaluateYear");
        assertThat(year).isWaitingAtExactly("UserTask_ReportYear");
        complete(task(year), withVariables("itemId", "report-1"));
    }

    private static void does(ProcessInstance year, String task) {
        assertThat(year).isWaitingAtExactly("UserTask_" + task);
        assertThat(task(year)).hasCandidateGroup("director");
        complete(task(year));
    }

    private static void resolve(ProcessInstance year, String call, String resolution) {
        assertThat(year).isWaitingAtExactly(call);
        ModelStubs.answer("council-approval", year, "resolution", resolution);
    }

    private static void tell(String message) {
        runtimeService()
                .createMessageCorrelation(message)
                .processInstanceBusinessKey(YEAR)
                .correlate();
    }
}
