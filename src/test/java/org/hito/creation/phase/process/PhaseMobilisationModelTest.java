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

@Deployment(resources = "bpmn/creation/phase-mobilisation.bpmn")
@ExtendWith(StubCleanup.class)
class PhaseMobilisationModelTest {

    @RegisterExtension
    static final ProcessEngineCoverageExtension COVERAGE = ModelEngine.coveringAllBut();

    private PhaseModelDriver play;

    @BeforeEach
    void phase() {
        play = new PhaseModelDriver("phase-mobilisation");
    }

    @Test
    void runsTheMethodStepByStepAndSubmits() {
        ProcessInstance phase = play.start();

        workAllSteps(phase);

        PhaseModelDriver.submits(phase);
    }

    @Test
    void asksForAJustificationOfWhatTheCheckFoundMissing() {
        ProcessInstance phase = play.withGaps().start();
        workAllSteps(phase);

        PhaseModelDriver.work(phase, "JustifyGaps");

        PhaseModelDriver.submits(phase);
    }

    @Test
    void reopensChosenStepsInALaterRoundAndChecksAgain() {
        ProcessInstance phase =
                play.inRound(2, "assess-environment", "record-commitments").start();
        PhaseModelDriver.work(phase, "AnswerRemarks");

        PhaseModelDriver.rework(phase, "assess-environment", "record-commitments");

        assertThat(phase).hasPassed("ServiceTask_CheckMobilisation").hasNotPassed("UserTask_FormulateHypothesis");
        PhaseModelDriver.submits(phase);
    }

    @Test
    void submitsAgainWithAnswersAloneWhenNoStepIsReopened() {
        ProcessInstance phase = play.inRound(3).start();

        PhaseModelDriver.work(phase, "AnswerRemarks");

        PhaseModelDriver.submits(phase);
    }

    @Test
    void aDelayDoesNotInterruptTheOpenTask() {
        ProcessInstance phase = play.start();
        PhaseModelDriver.work(phase, "FormulateHypothesis");

        play.passPlannedDate(phase);

        assertThat(phase).isWaitingAt("UserTask_AssessEnvironment");
    }

    private static void workAllSteps(ProcessInstance phase) {
        PhaseModelDriver.work(
                phase,
                "FormulateHypothesis",
                "AssessEnvironment",
                "IdentifyActors",
                "ConveneActors",
                "BenchmarkExperiences",
                "RecordCommitments");
    }
}
