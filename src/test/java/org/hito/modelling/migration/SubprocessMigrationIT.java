package org.hito.modelling.migration;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.camunda.bpm.engine.RuntimeService;
import org.hito.council.rule.Vote;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.testing.AtDepth;
import org.hito.testing.ChangedProcess;
import org.hito.testing.Depth;
import org.hito.testing.Upgrades;
import org.hito.workflow.migration.DuplicateSteps;
import org.hito.workflow.task.MyTasks;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationContext;
import tools.jackson.databind.JsonNode;

/** Tests catching up on the steps of an embedded subprocess, and removing a step that is open twice. */
@AtDepth(Depth.CI)
class SubprocessMigrationIT extends MigrationTestBase {

    @Autowired
    RuntimeService runtime;

    @Autowired
    ApplicationContext application;

    @Test
    void theStepsOfANewSubprocessAreCaughtUpInTurnAndOpenNothingTwice() {
        Stage stage = at("identify-actors");
        activate(phase().subprocess(FIRST, "one", "two").files());

        migrate(stage, "CATCH_UP");

        assertThat(forms(stage)).containsExactlyInAnyOrder("identify-actors", "one");
        complete(stage, "one");
        assertThat(forms(stage)).containsExactlyInAnyOrder("identify-actors", "two");
        complete(stage, "two");
        assertThat(forms(stage)).containsExactly("identify-actors");
        Upgrades.repeat(application, DuplicateSteps.class);
        assertThat(incidents(stage)).isEmpty();
        creation.completeAllSteps(stage);
        assertThat(creation.openRound(stage).item().submission()).isEqualTo(1);
    }

    @Test
    void aYearThatClosesBeforeItsSubprocessIsCaughtUpDoesNotRunAgain() {
        Stage stage = at("identify-actors");
        // Four milestones, and the first plan.
        for (int vote = 0; vote < 5; vote++) {
            creation.completeAllSteps(stage);
            creation.council(stage, Vote.APPROVE);
        }
        creation.completeAllSteps(stage);
        activate(new ChangedProcess("operation/operating-year")
                .subprocess("UserTask_ReviewFactors", "one", "two")
                .files());
        migrate(stage, "CATCH_UP");
        creation.council(stage, Vote.APPROVE);

        complete(stage, "one");
        complete(stage, "two");

        assertThat(forms(stage)).containsExactly("plan-year");
    }

    @Test
    void aTaskThatWaitsForACatchUpTaskSaysSoInPlaceOfItsButton() {
        Stage stage = at("submit-milestone");
        activate(phase().subprocess(FIRST, "one").files());
        migrate(stage, "CATCH_UP");

        assertThat(taskPage(stage, "submit-milestone"))
                .contains("hay que completar estas tareas", "Guardar borrador")
                .doesNotContain("Presentar al consejo");
        complete(stage, "one");
        assertThat(taskPage(stage, "submit-milestone")).contains("Presentar al consejo");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anAdministratorRemovesADuplicate(boolean otherPathHasEnded) {
        Stage stage = withDuplicate();
        while (otherPathHasEnded && forms(stage).size() > 1) {
            complete(
                    stage,
                    forms(stage).stream()
                            .filter(it -> !it.equals("assess-environment"))
                            .findFirst()
                            .orElseThrow());
        }
        Upgrades.repeat(application, DuplicateSteps.class);
        List<JsonNode> found = incidents(stage);
        assertThat(found).extracting(it -> it.path("step").asString()).containsExactly("Valorar el entorno");

        call(
                as.view("admin").id(),
                204,
                "/incidents/" + found.get(0).path("id").asString() + "/remove",
                Map.of("grounds", GROUNDS));

        assertThat(forms(stage)).isEqualTo(otherPathHasEnded ? List.of() : List.of("identify-actors"));
        creation.completeAllSteps(stage);
        assertThat(read(creation.chair(stage), "/api/tasks"))
                .contains(stage.initiative().toString());
    }

    @Test
    void completingADuplicateReportsTheNextStepOfItsPath() {
        Stage stage = withDuplicate();
        Upgrades.repeat(application, DuplicateSteps.class);
        JsonNode first = incidents(stage).get(0);

        complete(stage, "assess-environment");

        assertThat(incidents(stage)).singleElement().satisfies(it -> {
            assertThat(it.path("step")).isNotEqualTo(first.path("step"));
            assertThat(it.path("may").toString()).isEqualTo("[\"remove\"]");
        });
    }

    @Test
    void aDuplicateStaysListedAfterAMigrationAndARetry() {
        Stage stage = withDuplicate();
        Upgrades.repeat(application, DuplicateSteps.class);
        String incident = "/incidents/" + incidents(stage).get(0).path("id").asString();

        call(as.view("admin").id(), 409, incident + "/retry", Map.of("grounds", GROUNDS));
        activate(phase().subprocess(FIRST, "one", "two").files());
        migrate(stage, "WAIVE");
        call(as.view("admin").id(), 204, incident + "/remove", Map.of("grounds", GROUNDS));

        assertThat(forms(stage)).containsExactly("identify-actors");
    }

    private Stage withDuplicate() {
        activate(phase().subprocess(FIRST, "one").files());
        Stage stage = at("identify-actors");
        runtime.createProcessInstanceModification(runtime.createProcessInstanceQuery()
                        .processDefinitionKey("phase-mobilisation")
                        .processInstanceBusinessKey(stage.initiative().toString())
                        .singleResult()
                        .getId())
                .startBeforeActivity(SECOND)
                .execute();
        return stage;
    }

    private List<String> forms(Stage stage) {
        return creation.open(stage).stream().map(MyTasks.TaskView::form).toList();
    }

    private void complete(Stage stage, String form) {
        creation.work(
                stage,
                creation.open(stage).stream()
                        .filter(it -> it.form().equals(form))
                        .findFirst()
                        .orElseThrow(),
                data -> {});
    }

    private List<JsonNode> incidents(Stage stage) {
        return JSON.readTree(read(as.view("admin").id(), "/api/incidents"))
                .valueStream()
                .filter(it -> it.path("initiative")
                        .asString("")
                        .equals(stage.initiative().toString()))
                .toList();
    }
}
