package org.hito.creation.progress;

import static org.assertj.core.api.Assertions.assertThat;
import static org.hito.initiative.Phase.MOBILISATION;

import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.audit.RecordCheck;
import org.hito.creation.phase.CreationFixture;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.platform.MovableClock;
import org.hito.platform.community.CommunityCalendar;
import org.hito.testing.Api;
import org.hito.testing.As;
import org.hito.testing.HitoTest;
import org.hito.workflow.task.page.NextStepFinder;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.web.servlet.MockMvc;
import tools.jackson.databind.JsonNode;

/** A director divides a phase, and each person finds their part. */
@HitoTest
class AssignStepTest {

    private static final String SECOND = "assess-environment";

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Autowired
    CreationFixture creation;

    @Autowired
    CommunityCalendar calendar;

    @Autowired
    MovableClock clock;

    @Autowired
    RecordCheck records;

    @Autowired
    NextStepFinder nextSteps;

    private Api api;
    private Stage stage;
    private StepsClient team;
    private UUID director;
    private UUID colleague;

    @BeforeEach
    void register() {
        api = new Api(mvc, as);
        stage = creation.registered();
        team = new StepsClient(api, stage);
        director = stage.director();
        colleague = creation.member(stage, "PROFESSIONAL");
    }

    @Test
    void anAssignedStepIsInItsOwnersTasksOnceUntilAnybodyCompletesIt() {
        assign(SECOND, colleague);
        JsonNode step = team.phase(MOBILISATION).path("steps").path(1);
        assertThat(step.path("responsible").asString()).isEqualTo(team.username(colleague));
        assertThat(step.path("target").asString()).isEqualTo(target().toString());
        assertThat(api.page(colleague, "/inbox")).contains(team.home() + "/steps/" + SECOND);
        assertThat(team.next(colleague)).isEqualTo(team.home() + "/steps/" + SECOND + "/draft");
        assertThat(team.next(director)).isEqualTo(openTask());
        assertThat(api.page(colleague, "/inbox?lang=en")).contains("Assess the environment");

        assertThat(completeAndGoOn()).isEqualTo(team.home());
        assertThat(api.page(director, team.home())).contains("La fase espera «Valorar el entorno»");
        assertThat(team.next(director)).endsWith("/identify-actors/draft");
        assertThat(team.next(colleague)).isEqualTo(openTask());
        assertThat(api.page(colleague, "/inbox")).contains(openTask()).doesNotContain(team.home() + "/steps/");

        assertThat(completeAndGoOn()).isEqualTo(openTask());
        assertThat(todos()).isEmpty();
    }

    @Test
    void onlyTheDirectorAssignsAnUnfinishedStepToSomebodyWhoMayDoIt() {
        creation.work(stage);

        team.assign(403, colleague, SECOND, colleague, target());
        team.assign(404, creation.chair(stage), SECOND, colleague, target());
        team.assign(422, director, SECOND, creation.member(stage, "SECRETARY"), target());
        team.assign(422, director, SECOND, colleague, calendar.today().minusDays(1));
        Stream.of("formulate-hypothesis", "submit-milestone", "define-vision")
                .forEach(it -> team.assign(409, director, it, colleague, target()));
        assertThat(todos()).isEmpty();
    }

    @Test
    void anAssignmentCanBeChangedRemovedAndAnnulled() {
        assign(SECOND, director);
        assign(SECOND, colleague);
        assertThat(todos().findValuesAsString("assignee")).containsExactly(colleague.toString());

        api.call(204, director, "POST " + team.path(SECOND) + "/unassign", null);
        assertThat(team.phase(MOBILISATION)
                        .path("steps")
                        .path(1)
                        .path("responsible")
                        .isNull())
                .isTrue();
        assign(SECOND, colleague);
        api.call(
                200,
                director,
                "POST /api/records/todo/" + todos().path(0).path("id").asString() + "/annul",
                Map.of("grounds", "Un error"));
        assign(SECOND, colleague);

        assertThat(todos()).hasSize(1);
        assertThat(records.in(Set.of(), Set.of("todo"))).isEmpty();
    }

    @Test
    void theStepsAndDraftsOfSomebodyWhoLeavesStayWithTheTeam() {
        assign(SECOND, colleague);
        team.draft(204, colleague, SECOND, Map.of("interviewFindings", "Hay demanda"));

        api.call(204, director, "DELETE /api" + team.home() + "/team/" + team.username(colleague), null);

        assertThat(todos().findValuesAsString("assignee")).containsExactly(director.toString());
        assertThat(team.data(SECOND).toString()).contains("Hay demanda");
    }

    @Test
    void theOpenStepFollowsTheOverdueWorkAndALateStepSaysSo() {
        assign(SECOND, director);
        for (int i = 0; i < 9; i++) {
            api.call(
                    201,
                    director,
                    "POST /api" + team.home() + "/todos",
                    Map.of(
                            "data",
                            Map.of(
                                    "title",
                                    "Llamar " + i,
                                    "assignee",
                                    director,
                                    "due",
                                    calendar.today().toString())));
        }
        clock.moveTo(clock.instant().plus(Duration.ofDays(6)));

        for (String path : List.of("/", "/inbox")) {
            String page = api.page(director, path);
            assertThat(page).as(path).containsSubsequence("Llamar", "/steps/" + SECOND, openTask());
        }
        assertThat(api.page(director, team.home())).contains("venció el");
    }

    @Test
    void everyPageNamesTheSameOwnerAndOnesOwnStepsComeFirst() {
        assign("formulate-hypothesis", colleague);
        assign(SECOND, director);

        assertThat(api.page(director, openTask())).containsOnlyOnce("class=\"holder\"");
        assertThat(api.page(director, team.next(director))).contains("value=\"finish\"");
        assertThat(api.page(director, "/")).containsSubsequence("/steps/" + SECOND, openTask());

        api.call(200, director, "POST /api" + openTask() + "/claim", null);
        assertThat(team.phase(MOBILISATION).at("/steps/0/responsible").asString())
                .isEqualTo(team.username(director));
        assertThat(team.next(colleague)).endsWith("/identify-actors/draft");
    }

    @Test
    void aTargetAfterTheMilestoneIsMarked() {
        team.assign(
                204,
                director,
                SECOND,
                colleague,
                creation.initiative(stage).milestone(MOBILISATION).planned().plusDays(1));

        assertThat(api.page(director, team.home())).contains("después del hito");
    }

    private String completeAndGoOn() {
        String task = creation.open(stage).get(0).id();
        creation.work(stage);
        return creation.as(director, () -> nextSteps.after(task)).path();
    }

    private void assign(String step, UUID person) {
        team.assign(204, director, step, person, target());
    }

    private LocalDate target() {
        return calendar.today().plusDays(5);
    }

    private String openTask() {
        return "/tasks/" + creation.open(stage).get(0).id();
    }

    private JsonNode todos() {
        return api.get(director, "/api" + team.home() + "/todos").path("items");
    }
}
