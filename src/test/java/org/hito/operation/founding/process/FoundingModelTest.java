package org.hito.operation.founding.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.camunda.bpm.engine.test.assertions.bpmn.BpmnAwareTests.assertThat;
import static org.camunda.bpm.engine.test.assertions.bpmn.BpmnAwareTests.complete;
import static org.camunda.bpm.engine.test.assertions.bpmn.BpmnAwareTests.execute;
import static org.camunda.bpm.engine.test.assertions.bpmn.BpmnAwareTests.job;
import static org.camunda.bpm.engine.test.assertions.bpmn.BpmnAwareTests.runtimeService;
import static org.camunda.bpm.engine.test.assertions.bpmn.BpmnAwareTests.task;
import static org.camunda.bpm.engine.test.assertions.bpmn.BpmnAwareTests.withVariables;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import org.camunda.bpm.engine.runtime.ProcessInstance;
import org.camunda.bpm.engine.test.Deployment;
import org.camunda.community.process_test_coverage.junit5.platform7.ProcessEngineCoverageExtension;
import org.hito.workflow.engine.ModelEngine;
import org.hito.workflow.engine.StubCleanup;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Tests the BPMN process that sets up a new initiative's advisory council, working groups or director's appointment.
 * Each takes its own path.
 */
@Deployment(resources = "bpmn/operation/founding.bpmn")
@ExtendWith(StubCleanup.class)
class FoundingModelTest {

    @RegisterExtension
    static final ProcessEngineCoverageExtension COVERAGE = ModelEngine.coveringAllBut();

    private final List<String> founded = new ArrayList<>();

    @BeforeEach
    void delegates() {
        ModelEngine.delegate("foundCouncilDelegate", execution -> founded.add("council"));
        ModelEngine.delegate("formGroupsDelegate", execution -> founded.add("groups"));
        ModelEngine.delegate("recordAppointmentDelegate", execution -> founded.add("term"));
        ModelEngine.date("termEnding", execution -> Date.from(Instant.parse("2030-09-01T05:00:00Z")));
    }

    @Test
    void foundsTheAdvisoryCouncil() {
        ProcessInstance founding = begun("ADVISERS");

        does(founding, "NameAdvisers");

        assertThat(founding).isEnded().hasPassed("EndEvent_CouncilFounded");
        assertThat(founded).containsExactly("council");
    }

    @Test
    void formsTheGroups() {
        ProcessInstance founding = begun("GROUPS");

        does(founding, "ProposeGroups");

        assertThat(founding).isEnded().hasPassed("EndEvent_GroupsFormed");
        assertThat(founded).containsExactly("groups");
    }

    @Test
    void reopensTheAppointmentBeforeATermEndsAndWhenTheDirectorChanges() {
        ProcessInstance founding = begun("DIRECTION");
        does(founding, "AppointDirector");
        assertThat(job("CatchEvent_TermEnding", founding)).hasDueDate(Date.from(Instant.parse("2030-09-01T05:00:00Z")));

        execute(job("CatchEvent_TermEnding", founding));
        does(founding, "AppointDirector");
        tell("operation.direction-changed");
        does(founding, "AppointDirector");

        assertThat(founding).isNotEnded();
        assertThat(founded).containsExactly("term", "term", "term");
    }

    @Test
    void endsWithTheInitiative() {
        ProcessInstance founding = begun("ADVISERS");

        tell("initiative.withdrawn");

        assertThat(founding).isEnded().hasPassed("EndEvent_EndedWithInitiative");
        assertThat(founded).isEmpty();
    }

    private static ProcessInstance begun(String thing) {
        return runtimeService()
                .startProcessInstanceByKey(
                        "founding", "founding-1", withVariables("initiativeId", "initiative-1", "founds", thing));
    }

    private static void does(ProcessInstance founding, String task) {
        assertThat(founding).isWaitingAtExactly("UserTask_" + task);
        assertThat(task(founding)).hasCandidateGroup("director");
        complete(task(founding));
    }

    private static void tell(String message) {
        runtimeService()
                .createMessageCorrelation(message)
                .processInstanceBusinessKey("founding-1")
                .correlate();
    }
}
