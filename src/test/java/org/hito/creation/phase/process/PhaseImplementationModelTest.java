package org.hito.creation.phase.process;

import static org.camunda.bpm.engine.test.assertions.bpmn.BpmnAwareTests.assertThat;

import org.camunda.bpm.engine.runtime.ProcessInstance;
import org.camunda.bpm.engine.test.Deployment;
import org.camunda.community.process_test_coverage.junit5.platform7.ProcessEngineCoverageExtension;
import org.hito.workflow.engine.ModelEngine;
import org.hito.workflow.engine.StubCleanup;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;

@Deployment(resources = "bpmn/creation/phase-implementation.bpmn")
@ExtendWith(StubCleanup.class)
class PhaseImplementationModelTest {

    @RegisterExtension
    static final ProcessEngineCoverageExtension COVERAGE = ModelEngine.coveringAllBut();

    private PhaseModelDriver play;

    @BeforeEach
    void phase() {
        play = new PhaseModelDriver("phase-implementation");
    }

    @Test
    void runsTheMethodStepByStepAndSubmits() {
        ProcessInstance phase = play.start();

        PhaseModelDriver.work(
                phase,
                "PromoteInitiative",
                "PrioritiseActivities",
                "ScheduleActivities",
                "PlanCommunication",
                "LinkBeneficiaries");

        PhaseModelDriver.submits(phase);
    }

    @Test
    void reopensChosenStepsInALaterRound() {
        ProcessInstance phase = play.inRound(2, "schedule-activities").start();
        PhaseModelDriver.work(phase, "AnswerRemarks");

        PhaseModelDriver.rework(phase, "schedule-activities");

        assertThat(phase).hasNotPassed("UserTask_PromoteInitiative");
        PhaseModelDriver.submits(phase);
    }

    @Test
    void asksForAJustificationOfGapsAfterRework() {
        ProcessInstance phase = play.withGaps().inRound(2, "link-beneficiaries").start();
        PhaseModelDriver.work(phase, "AnswerRemarks");
        PhaseModelDriver.rework(phase, "link-beneficiaries");

        PhaseModelDriver.work(phase, "JustifyGaps");

        PhaseModelDriver.submits(phase);
    }

    @Test
    void aDelayDoesNotInterruptTheOpenTask() {
        ProcessInstance phase = play.start();

        play.passPlannedDate(phase);

        assertThat(phase).isWaitingAt("UserTask_PromoteInitiative");
    }
}
