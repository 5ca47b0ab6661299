package org.hito.workflow.validation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;

import java.math.BigDecimal;
import java.time.Month;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.camunda.bpm.model.bpmn.instance.ExclusiveGateway;
import org.camunda.bpm.model.bpmn.instance.SequenceFlow;
import org.camunda.bpm.model.bpmn.instance.UserTask;
import org.hito.audit.AuditStream;
import org.hito.audit.RecordCheck;
import org.hito.council.rule.Vote;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.operation.year.OperatingYearRepository;
import org.hito.operation.year.YearDueDates;
import org.hito.project.proposal.ProposeProjectStart;
import org.hito.project.register.Gate;
import org.hito.project.register.ProjectStatus;
import org.hito.project.register.Projects;
import org.hito.testing.Answer;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.hito.testing.RegionArchive;
import org.hito.testing.ReleaseTestBase;
import org.hito.workflow.task.command.FormCommands;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;

/**
 * Tests that projects and operating years follow their BPMN models, whether those are customised, come from an earlier
 * version of Hito, or are a mix of both.
 */
@AtDepth(Depth.THOROUGH)
class ProjectAndYearModelsIT extends ReleaseTestBase {

    private static final String RELEASED = "18e81ffd";
    private static final String YEAR = "bpmn/operation/operating-year.bpmn";

    @Autowired
    FormCommands commands;

    @Autowired
    Projects projects;

    @Autowired
    OperatingYearRepository operatingYearRepository;

    @Autowired
    YearDueDates yearDueDates;

    @Autowired
    RecordCheck recordCheck;

    /** Deployments are ordered by time, so the standard release must not be restored in the future. */
    @AfterEach
    void releaseClock() {
        clock.release();
    }

    @Test
    void aProjectFollowsTheReviewAndTheReturnPathsOfItsModel() {
        ModelChangeBuilder model = new ModelChangeBuilder("project/project-gating");
        UserTask review = model.step("pilot");
        review.setId("UserTask_ReviewPilot");
        ExclusiveGateway repeat = model.add(ExclusiveGateway.class);
        SequenceFlow reviewed =
                model.insert(model.flow("Gateway_ScreeningOutcome", "CallActivity_Formulation"), review);
        model.otherwise(model.insert(reviewed, repeat));
        model.when(model.connect(repeat, model.node("CallActivity_Screening")), "pilotTicked");
        model.redirect(
                model.flow("Gateway_FormulationOutcome", "CallActivity_Screening"), model.node("CallActivity_Idea"));
        Map<String, String> files = new HashMap<>();
        model.files().forEach((name, content) -> files.put(name, new String(content, UTF_8)));
        activate(files);
        Stage stage = creation.registered();
        UUID project = propose(stage);
        work(stage, "decide-gate", "screen-project", "decide-gate");
        BigDecimal released = projects.get(project).budget().released();
        assertNoTamperAlarm(stage);

        creation.workOn(stage, "review-pilot", data -> data.put("pilotTicked", true));
        work(stage, "screen-project", "decide-gate");
        creation.workOn(stage, "review-pilot", data -> data.put("pilotTicked", false));
        work(stage, "formulate-project");
        creation.workOn(stage, "decide-gate", data -> data.put("decision", "RECYCLE"));

        assertThat(creation.openSteps(stage)).contains("revise-idea");
        assertThat(projects.get(project).gate()).isEqualTo(Gate.G0);
        assertThat(projects.get(project).budget().released()).isEqualByComparingTo(released);
        assertNoTamperAlarm(stage);
    }

    @ParameterizedTest
    @ValueSource(strings = {"project/project-gating", "project/project-stage", "project/project-gate"})
    void aProjectStartsOnOneReleasedModelAndEndsAfterItIsReplaced(String process) {
        activate(released(process));
        Stage stage = creation.registered();
        UUID project = propose(stage);
        work(stage, "decide-gate", "screen-project", "decide-gate", "formulate-project");

        activate(Map.of());
        work(stage, "decide-gate", "report-progress", "decide-gate", "report-results", "decide-gate");

        assertThat(projects.get(project).status()).isEqualTo(ProjectStatus.CLOSED);
        assertNoTamperAlarm(stage);
    }

    @Test
    void theLifecycleRunsWithReleasedPhasesAndVotes() {
        activate(released(
                "creation/phase-mobilisation",
                "creation/phase-strategy",
                "creation/phase-structuring",
                "creation/phase-implementation",
                "council/council-approval"));

        assertThat(creation.openSteps(operating())).contains("plan-year");
    }

    @Test
    void twoReportsAYearCoverHalfYearsUnderTheReleasedLifecycle() {
        Map<String, String> files = released("creation/initiative-lifecycle");
        files.put(YEAR, shipped(YEAR).replaceFirst("quartersLeft [^}]+", "quartersLeft > 2"));
        activate(files);
        clock.moveTo(clock.instant()
                .atZone(ZoneOffset.UTC)
                .plusYears(1)
                .withMonth(5)
                .withDayOfMonth(10)
                .toInstant());
        Stage stage = operating();
        work(stage, "plan-year");
        creation.council(stage, Vote.APPROVE);

        assertThat(dueMonth(stage)).isEqualTo(Month.JULY);
        work(stage, "report-quarter");
        assertThat(dueMonth(stage)).isEqualTo(Month.JANUARY);
        work(stage, "report-quarter");

        assertThat(creation.openSteps(stage)).contains("review-factors").doesNotContain("report-quarter");
        String page = "/initiatives/" + stage.initiative() + "/years/"
                + operatingYearRepository.of(stage.initiative()).get(0).number();
        assertThat(Answer.of(mvc, 200, get(page).param("lang", "es").with(as.visitor(stage.director()))))
                .contains("Primer semestre", "Segundo semestre");
        assertThat(creation.auditEvents(stage)).containsOnlyOnce("operation.year-periods-changed");
        assertNoTamperAlarm(stage);
    }

    private Month dueMonth(Stage stage) {
        return yearDueDates
                .due(operatingYearRepository.of(stage.initiative()).get(0))
                .atZone(ZoneOffset.UTC)
                .getMonth();
    }

    private Stage operating() {
        Stage stage = creation.registered();
        for (int milestone = 1; milestone <= 4; milestone++) {
            creation.workUntil(stage, "submit-milestone");
            work(stage, "submit-milestone");
            creation.council(stage, Vote.APPROVE);
        }
        return stage;
    }

    private UUID propose(Stage stage) {
        return creation.as(stage.director(), () -> {
            var form = creation.inTransaction(() -> commands.form(ProposeProjectStart.class, stage.initiative()));
            return commands.submit(
                            ProposeProjectStart.class,
                            stage.initiative(),
                            stage.client().answer(form.schema(), form.initial()))
                    .id();
        });
    }

    private void work(Stage stage, String... steps) {
        for (String step : steps) {
            assertThat(creation.openSteps(stage)).contains(step);
            creation.workOn(stage, step);
        }
    }

    private void assertNoTamperAlarm(Stage stage) {
        assertThat(recordCheck.in(
                        Set.of(AuditStream.initiative(stage.initiative())),
                        Set.of("project", "gate", "budget", "operation-year")))
                .isEmpty();
    }

    private static Map<String, String> released(String... processes) {
        Map<String, String> files = new HashMap<>();
        for (String process : processes) {
            String file = "bpmn/" + process + ".bpmn";
            files.put(file, RegionArchive.text(RELEASED, file));
        }
        return files;
    }
}
