package org.hito.workflow.validation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.camunda.bpm.model.bpmn.Bpmn;
import org.hito.workflow.engine.ShippedModels;
import org.hito.workflow.region.RegionModels;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProjectAndYearRulesTest {

    private static final String GATING = "bpmn/project/project-gating.bpmn";
    private static final String YEAR = "bpmn/operation/operating-year.bpmn";

    @ParameterizedTest
    @CsvSource({
        "project/project-gating, Gateway_Path, CallActivity_Idea, CallActivity_Screening, gate-first",
        "project/project-gating, Gateway_Path, CallActivity_Idea, CallActivity_SmallApproval, gate-short-path",
        "project/project-gating, Gateway_SmallApprovalOutcome, CallActivity_Formulation, CallActivity_SmallClosing, gate-short-path",
        "project/project-gating, Gateway_FormulationOutcome, CallActivity_Execution, CallActivity_SmallClosing, gate-short-path",
        "project/project-gating, Gateway_ScreeningOutcome, CallActivity_Formulation, CallActivity_Execution, gate-bypassed",
        "project/project-gating, Gateway_ScreeningOutcome, CallActivity_Formulation, EndEvent_ProjectClosed, gate-bypassed",
        "project/project-gating, Gateway_ScreeningOutcome, CallActivity_Idea, CallActivity_Formulation, gate-bypassed",
        "project/project-gating, Gateway_ExecutionOutcome, CallActivity_Execution, CallActivity_Closing, gate-bypassed",
        "project/project-stage, Gateway_Flagged, CallActivity_PassGate, EndEvent_StageDecided, gate-undecided",
        "project/project-gate, Gateway_MustMet, UserTask_DecideUnmet, EndEvent_GateDecided, gate-undecided",
        "operation/operating-year, Gateway_Advised, ServiceTask_SubmitPlan, UserTask_ReviewFactors, year-council",
        "operation/operating-year, Gateway_PlanResolution, UserTask_PlanYear, UserTask_ReportQuarter, year-council",
        "operation/operating-year, Gateway_Advised, ServiceTask_SubmitPlan, UserTask_ReportQuarter, year-progress"
    })
    void aFlowThatBreaksTheMethodIsAnError(String process, String source, String target, String newTarget, String key) {
        ModelChangeBuilder model = new ModelChangeBuilder(process);
        model.redirect(model.flow(source, target), model.node(newTarget));

        assertThat(errors(model.faults())).contains(key);
    }

    @ParameterizedTest
    @CsvSource({"true, CallActivity_Formulation, gate-bypassed", "false, CallActivity_Idea, gate-first"})
    void aTimerCannotStartAnotherStage(boolean interrupting, String stage, String key) {
        ModelChangeBuilder model = new ModelChangeBuilder("project/project-gating");
        model.connect(model.timerOn(model.node("CallActivity_Screening"), interrupting), model.node(stage));

        assertThat(errors(model.faults())).contains(key);
    }

    @Test
    void aCancelledProjectCannotContinue() {
        assertThat(errors(faults(GATING, shipped(GATING).replace("'KILL'", "'HOLD'"))))
                .contains("gate-final");
    }

    @Test
    void theAnnualReportCannotBypassTheCouncil() {
        ModelChangeBuilder model = new ModelChangeBuilder("operation/operating-year");
        model.remove(model.node("CallActivity_ApproveReport"));

        assertThat(errors(model.faults())).contains("year-council");
    }

    @Test
    void anUnknownGateIsRejectedWithTheWayToDrawAReview() {
        assertThat(faults(GATING, shipped(GATING).replace("'G1'", "'G1B'")))
                .filteredOn(it -> !it.warning())
                .singleElement()
                .asString()
                .contains("CallActivity_Screening", "draw a user task");
    }

    @ParameterizedTest
    @CsvSource({"> 0, 4", "> 1, 3", "> 2, 2", ">= 3, 2", "== 3, 2"})
    void theLoopConditionGivesTheNumberOfReports(String comparison, int reports) {
        String model = repeatingReportsWhile(comparison);

        assertThat(faults(YEAR, model)).isEmpty();
        assertThat(ProgressReportCounter.perYear(
                        Bpmn.readModelFromStream(new ByteArrayInputStream(model.getBytes(UTF_8)))))
                .isEqualTo(reports);
    }

    @Test
    void reportsMustEndWithTheLastPeriod() {
        assertThat(faults(YEAR, repeatingReportsWhile("!= 2")))
                .extracting(ModelFault::key)
                .containsExactly("year-periods");
    }

    private static String repeatingReportsWhile(String comparison) {
        return shipped(YEAR).replaceFirst("quartersLeft [^}]+", "quartersLeft " + comparison);
    }

    private static List<String> errors(List<ModelFault> faults) {
        return faults.stream().filter(it -> !it.warning()).map(ModelFault::key).toList();
    }

    private static List<ModelFault> faults(String file, String model) {
        return new RegionModels(ShippedModels.files(), new TreeMap<>(Map.of(file, model.getBytes(UTF_8)))).faults();
    }

    private static String shipped(String file) {
        return new String(ShippedModels.files().get(file), UTF_8);
    }
}
