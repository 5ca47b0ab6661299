package org.hito.journey;

import static org.assertj.core.api.Assertions.assertThat;
import static org.hito.journey.DemoUserDriver.EVERYBODY;

import java.util.List;
import java.util.Map;
import org.hito.platform.ActingUser;
import org.hito.platform.CurrentUser;
import org.hito.workflow.task.page.NextStepFinder;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import tools.jackson.databind.JsonNode;

/**
 * Checks that when the same step is open in many projects, each task names its project, and completing one does not lead to
 * another project.
 */
class SameStepInManyProjectsTest extends ProjectJourney {

    @Autowired
    NextStepFinder nextStepFinder;

    @Autowired
    CurrentUser currentUser;

    @Test
    void tasksOfDifferentProjectsHaveDistinctLabels() {
        propose(Map.of("name", of("Compra de empaques")));
        propose(Map.of("name", of("Compra de fletes")));

        assertThat(EVERYBODY)
                .map(person -> client.get(person, "/api/tasks?limit=200&initiative=" + initiative)
                        .must(200)
                        .body()
                        .path("items")
                        .valueStream()
                        .map(SameStepInManyProjectsTest::said)
                        .toList())
                .anyMatch(labels -> labels.size() > 1)
                .allSatisfy(labels -> assertThat(labels).doesNotHaveDuplicates());
        assertThat(page("director", "/initiatives/" + initiative)).contains("Compra de empaques", "Compra de fletes");
    }

    @Test
    void aGateReviewIsNamedAfterItsGateAlsoOnceItIsCompleted() {
        String project = propose(Map.of("name", of("Compra de empaques")));
        JsonNode idea = tasks("director", project).getFirst();
        String page = "/tasks/" + idea.path("id").asString();
        assertThat(idea.path("name").asString()).isEqualTo("Aprobar la idea");
        assertThat(page("director", "/inbox?initiative=" + initiative))
                .contains("Aprobar la idea")
                .doesNotContain("Decidir el paso de etapa");
        assertThat(page("director", page + "?lang=en")).contains("Approve the idea");

        player.complete("director", initiative, idea, Map.of("decision", of("GO")));
        player.complete("director", initiative, tasks("director", project).getFirst(), Map.of());

        assertThat(tasks("director", project).getFirst().path("name").asString())
                .isEqualTo("Aprobar la viabilidad");
        assertThat(page("director", page + "?lang=es")).contains("Aprobar la idea");
    }

    @Test
    void suggestedNextTaskBelongsToTheSameProject() {
        String held = propose(Map.of("name", of("Compra de empaques")));
        JsonNode hold = tasks("director", held).get(0);
        player.complete("director", initiative, hold, Map.of("decision", of("HOLD"), "until", of("2031-01-15")));
        assertThat(after(hold).path())
                .as("a hold is not undone by what is offered")
                .isEqualTo("/inbox");
        assertThat(after(hold).said()).contains("en espera", "15 ene 2031");
        assertThat(tasks("director", held).get(0).path("due").asString()).startsWith("2031-01-1");

        String other = propose(Map.of("name", of("Compra de fletes")));
        JsonNode go = tasks("director", other).get(0);
        player.complete("director", initiative, go, Map.of("decision", of("GO")));

        assertThat(tasks("director", other).stream()
                        .map(it -> "/tasks/" + it.path("id").asString()))
                .contains(after(go).path());
    }

    private NextStepFinder.NextStep after(JsonNode task) {
        return currentUser.as(
                ActingUser.person(as.view("director").id()),
                () -> nextStepFinder.after(task.path("id").asString()));
    }

    private static List<String> said(JsonNode task) {
        return List.of(
                task.path("name").asString(),
                task.path("subject").asString(""),
                task.path("project").path("name").asString(""),
                task.path("initiative").path("name").asString(""));
    }
}
