package org.hito.workflow.validation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Collectors;
import org.hito.testing.ChangedProcess;
import org.hito.workflow.engine.ShippedModels;
import org.hito.workflow.region.RegionModels;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StepChecksTest {

    private static final String PHASE = "creation/phase-mobilisation";
    private static final String TASK = "UserTask_FormulateHypothesis";
    private static final String DIRECTOR = "camunda:candidateGroups=\"director\"";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            camunda:candidateGroups="legal, chair" camunda:dueDate="P365D" | ''
            camunda:assignee="ana"                                         | ''
            camunda:candidateGroups="adviser"                              | NOTICE role-not-held
            camunda:candidateGroups="área legal"                           | ERROR group-key
            camunda:candidateGroups=" , "                                  | ERROR unassigned
            camunda:assignee="ana" camunda:dueDate="P0D"                   | WARNING due-date
            camunda:assignee="ana" camunda:dueDate="P366D"                 | WARNING due-date
            camunda:assignee="ana" camunda:dueDate="2030-01-01"            | WARNING due-date
            """)
    void checksHoldersAndDueDates(String attributes, String expected) {
        assertThat(faults(new ChangedProcess(PHASE).step(TASK, "review", attributes)))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "P5D,''",
        "PT20S,''",
        "R3/P7D,''",
        "R/P1W,''",
        "R/PT1S,ERROR timer",
        "R0/P1D,ERROR timer",
        "R101/P1D,ERROR timer",
        "R3/P0D,ERROR timer",
        "P0D,WARNING timer",
        "mañana,ERROR timer"
    })
    void checksTimers(String when, String expected) {
        assertThat(faults(new ChangedProcess(PHASE).reminder(TASK, when, "remindDelegate", "")))
                .isEqualTo(expected);
    }

    @Test
    void anInterruptingEventCannotRepeat() {
        assertThat(faults(new ChangedProcess(PHASE)
                        .reminder(TASK, "R3/P7D", "remindDelegate", "")
                        .replace("cancelActivity=\"false\"", "")))
                .contains("ERROR cycle-fires-once");
    }

    @Test
    void reusingANotificationDelegateAsAReminderIsOnlyAWarning() {
        assertThat(faults(new ChangedProcess(PHASE).reminder(TASK, "P1D", "notifyDelayDelegate", "")))
                .isEqualTo("NOTICE use-standard-reminder");
        assertThat(faults(new ChangedProcess("project/project-stage")
                        .reminder("UserTask_ScreenProject", "P1D", "remindOwnerDelegate", "")))
                .contains("NOTICE use-standard-reminder")
                .doesNotContain("ERROR");
    }

    @Test
    void stepsAreRejectedWhereTheyCannotRun() {
        assertThat(faults(new ChangedProcess("finding/audit-finding").step("UserTask_JudgeAnswer", "review", DIRECTOR)))
                .contains("WARNING process-not-extensible");
        assertThat(faults(new ChangedProcess("creation/initiative-lifecycle")
                        .step("ServiceTask_SuspendWork", "review", DIRECTOR)))
                .contains("WARNING step-in-hold");
    }

    @Test
    void votesAndGateDecisionsCannotBeReassigned() {
        assertThat(faults(
                        new ChangedProcess("council/council-approval").replace("Groups=\"seat\"", "Groups=\"legal\"")))
                .contains("ERROR assignment-fixed");
        assertThat(faults(new ChangedProcess("project/project-gate").replace(DIRECTOR, "camunda:assignee=\"ana\"")))
                .contains("WARNING gate-decider");
    }

    @Test
    void theStandardStepsOfAYearStayWithTheTeam() {
        assertThat(faults(new ChangedProcess("operation/operating-year").replace(DIRECTOR, "camunda:assignee=\"ana\"")))
                .contains("WARNING team-step");
    }

    private static String faults(ChangedProcess process) {
        return new RegionModels(ShippedModels.files(), process.bytes())
                .faults().stream().map(it -> it.severity() + " " + it.key()).collect(Collectors.joining(", "));
    }
}
