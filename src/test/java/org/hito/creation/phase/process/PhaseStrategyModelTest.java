package org.hito.creation.phase.process;

import static org.camunda.bpm.engine.test.assertions.bpmn.BpmnAwareTests.assertThat;
import static org.camunda.bpm.engine.test.assertions.bpmn.BpmnAwareTests.complete;
import static org.camunda.bpm.engine.test.assertions.bpmn.BpmnAwareTests.task;
import static org.camunda.bpm.engine.test.assertions.bpmn.BpmnAwareTests.withVariables;

import org.camunda.bpm.engine.runtime.ProcessInstance;
import org.camunda.bpm.engine.test.Deployment;
import org.camunda.community.process_test_coverage.junit5.platform7.ProcessEngineCoverageExtension;
import org.hito.workflow.engine.ModelEngine;
import org.hito.workflow.engine.StubCleanup;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;

@Deployment(resources = "bpmn/creation/phase-strategy.bpmn")
@ExtendWith(StubCleanup.class)
class PhaseStrategyModelTest {

    @RegisterExtension
    static final ProcessEngineCoverageExtension COVERAGE = ModelEngine.coveringAllBut();

    private PhaseModelDriver play;

    @BeforeEach
    void phase() {
        play = new PhaseModelDriver("phase-strategy");
    }

    @Test
    void runsTheMethodStepByStepAndSubmits() {
        ProcessInstance phase = play.start();
        PhaseModelDriver.work(phase, "DescribeBackground");
        studyTheCluster(phase);
        validate(phase, true);

        PhaseModelDriver.work(phase, "MapCluster", "DefineVision", "WriteNarrative");

        PhaseModelDriver.submits(phase);
    }

    @Test
    void goesBackToTheCharacterisationUntilTheActivityIsValidated() {
        ProcessInstance phase = play.start();
        PhaseModelDriver.work(phase, "DescribeBackground");
        studyTheCluster(phase);

        validate(phase, false);

        studyTheCluster(phase);
        validate(phase, true);
        assertThat(phase).isWaitingAtExactly("UserTask_MapCluster");
    }

    @Test
    void reopensChosenStepsInALaterRound() {
        ProcessInstance phase = play.inRound(2, "map-cluster", "define-vision").start();
        PhaseModelDriver.work(phase, "AnswerRemarks");

        PhaseModelDriver.rework(phase, "map-cluster", "define-vision");

        assertThat(phase).hasNotPassed("UserTask_DescribeBackground");
        PhaseModelDriver.submits(phase);
    }

    @Test
    void aDelayDoesNotInterruptTheOpenTask() {
        ProcessInstance phase = play.start();

        play.passPlannedDate(phase);

        assertThat(phase).isWaitingAt("UserTask_DescribeBackground");
    }

    private static void studyTheCluster(ProcessInstance phase) {
        PhaseModelDriver.work(phase, "CharacteriseCluster", "IdentifyMarkets", "IdentifyCriticalActivities");
    }

    private static void validate(ProcessInstance phase, boolean validated) {
        assertThat(phase).isWaitingAtExactly("UserTask_ValidateActivity");
        complete(task(phase), withVariables("activityValidated", validated));
    }
}
