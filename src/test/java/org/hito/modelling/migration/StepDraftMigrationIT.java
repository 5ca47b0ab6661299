package org.hito.modelling.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.hito.initiative.Phase.MOBILISATION;

import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.council.rule.Vote;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.creation.progress.StepsClient;
import org.hito.testing.Api;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.junit.jupiter.api.Test;

/** The page of a phase follows a chamber's model, and the team's drafts outlive changes to it. */
@AtDepth(Depth.CI)
class StepDraftMigrationIT extends MigrationTestBase {

    private static final String PROFESSIONAL = "camunda:candidateGroups=\"professional\"";
    private static final String CHAIR = "camunda:candidateGroups=\"chair\"";

    @Test
    void draftsStayWithTheTeamWhenTheirStepsDisappearOrPassToOthers() {
        activateUnchecked(new Rewiring(phase().step(FIRST, "survey", DIRECTOR)
                        .step("Task_survey", "visit", PROFESSIONAL)
                        .step("Task_visit", "letter", DIRECTOR))
                .parallelWithNext("Task_survey")
                .files());
        Stage stage = at("survey");
        Api api = new Api(mvc, as);
        StepsClient team = new StepsClient(api, stage);
        UUID professional = creation.member(stage, "PROFESSIONAL");
        assertThat(team.count(MOBILISATION)).isEqualTo("1/9");
        assertThat(team.states(MOBILISATION)).contains("survey OPEN", "visit OPEN", "letter NOT_STARTED");
        team.draft("survey", Map.of("opinion", "La encuesta"));
        team.draft("letter", Map.of("opinion", "La carta"));
        team.draft(204, professional, "visit", Map.of("opinion", "La visita"));

        api.call(204, stage.director(), "DELETE /api" + team.home() + "/team/" + team.username(professional), null);
        assertThat(team.data("visit").toString()).contains("La visita");
        creation.workOn(stage, "visit");

        activateUnchecked(new Rewiring(phase().step(FIRST, "other", DIRECTOR)
                        .step("Task_other", "visit", PROFESSIONAL)
                        .step("Task_visit", "letter", CHAIR))
                .parallelWithNext("Task_other").files().entrySet().stream()
                        .collect(Collectors.toMap(
                                Map.Entry::getKey, it -> it.getValue().replace("Task_other", "Task_survey"))));
        assertThat(api.page(stage.director(), team.home())).doesNotContain("step-other");
        migrate(stage, "WAIVE");
        assertThat(api.page(stage.director(), team.home())).contains("step-other", "Ya no es parte de la fase");
        assertThat(api.page(stage.director(), team.home() + "/steps/survey")).contains("La encuesta");
        team.draft(409, stage.director(), "letter", Map.of());

        creation.work(stage);
        UUID chair = creation.chair(stage);
        String task =
                "/api/tasks/" + api.get(chair, "/api/tasks").at("/items/0/id").asString();
        assertThat(api.get(chair, task + "/form").toString()).doesNotContain("La carta");
        api.call(204, chair, "PUT " + task + "/draft", Map.of("data", Map.of("opinion", "Lo mío")));
        assertThat(team.data("letter").path("opinion").asString()).isEqualTo("La carta");

        api.call(200, chair, "POST " + task + "/complete", Map.of("data", Map.of("opinion", "Lo mío")));
        creation.completeAllSteps(stage);
        creation.council(stage, Vote.APPROVE);
        assertThat(api.page(stage.director(), team.home() + "/phases/MOBILISATION"))
                .contains("step-letter")
                .doesNotContain("step-survey", "Borrador de");
    }
}
