package org.hito.journey;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.hito.testing.TestPostgres;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/** The story and the page of a decision tell what happened at a project's gates. */
@AtDepth(Depth.CI)
class ProjectStoryTest extends ProjectJourney {

    private static final String WARNING = "Parte de esta información se modificó fuera de Hito";

    @Value("${spring.datasource.url}")
    String url;

    @Test
    void theStoryTellsEachReturnReleaseAndRenamingUnderTheCurrentName() {
        String id = propose(Map.of("name", of("Feria"), "screeningCost", of(1_000)));
        next(id, "decide-gate", Map.of("decision", of("RECYCLE"), "grounds", of("Falta decir para quién es")));
        rename("project", id, "Rueda");
        next(id, tasks("director", id).getFirst().path("definition").asString(), Map.of("screeningCost", of(1_000)));
        next(id, "decide-gate");
        client.post("director", "/api/projects/" + id + "/cancel", Map.of("grounds", "Ya no hace falta"))
                .must(200);
        reopen("director", id).must(200);
        rename("project", id, "Misión");

        assertThat(story("director"))
                .containsSubsequence(
                        "Se devolvió el proyecto «Misión» en el paso G0 · Aprobar la idea. Motivo: «Falta decir para quién es»",
                        "El proyecto «Feria» pasó a llamarse «Rueda».",
                        "El proyecto «Misión» superó el paso G0 · Aprobar la idea, y se autorizaron 1.000 COP.",
                        "El proyecto «Rueda» pasó a llamarse «Misión».")
                .filteredOn(it -> it.contains("reabrió"))
                .singleElement()
                .asString()
                .contains("«Misión»");
        assertThat(String.join("\n", story("council1"))).doesNotContain("Feria", "Rueda", "Misión");
    }

    @Test
    void theCouncilReadsOfItsReturn() {
        String id = propose(MACRO);
        List.of("decide-gate", "screen-project", "decide-gate", "formulate-project")
                .forEach(it -> next(id, it));
        IntStream.rangeClosed(1, 9)
                .mapToObj(it -> "advisor" + it)
                .forEach(adviser ->
                        tasks(adviser, id).forEach(task -> player.complete(adviser, initiative, task, Map.of())));
        vote(id, "RETURN");

        String returned = "El consejo devolvió el proyecto «%s»."
                .formatted(project(id).path("name").asString());
        assertThat(story("director")).anyMatch(it -> it.startsWith(returned + " Motivo:"));
        assertThat(story("council1")).anyMatch(it -> it.startsWith(returned));
    }

    @Test
    void theStoryCallsTheInitiativeByItsCurrentName() {
        String before = client.get("director", "/api/initiatives/" + initiative)
                .must(200)
                .body()
                .path("name")
                .asString();
        String after = "Clúster " + UUID.randomUUID();
        rename("initiative", initiative, after);

        assertThat(story("director"))
                .filteredOn(it -> it.contains(before))
                .containsExactly("La iniciativa «%s» pasó a llamarse «%s».".formatted(before, after));
        assertThat(story("director")).anyMatch(it -> it.contains("registró la iniciativa «" + after));
    }

    @Test
    void theDecisionsPageShowsAKnownDifferenceOfItsOwnProject() throws SQLException {
        String id = propose(Map.of());
        String other = propose(Map.of());
        next(id, "decide-gate");
        next(other, "decide-gate");
        try {
            changeReleased(id, 777);

            assertThat(page("auditor", "/projects/" + id + "/gates/1")).contains(WARNING);
            assertThat(page("director", "/projects/" + id + "/gates/1")).contains(WARNING);
            assertThat(page("director", "/projects/" + other + "/gates/1")).doesNotContain(WARNING);
        } finally {
            changeReleased(id, -777);
        }
        assertThat(page("director", "/projects/" + id + "/gates/1")).doesNotContain(WARNING);
    }

    private void changeReleased(String project, int by) throws SQLException {
        try (Connection connection = TestPostgres.asSuperuser(url)) {
            JdbcClient owner = JdbcClient.create(new SingleConnectionDataSource(connection, true));
            owner.sql("SET session_replication_role = replica").update();
            owner.sql("UPDATE project_decision SET released = released + ? WHERE project = ?::uuid")
                    .params(by, project)
                    .update();
        }
        recordCheck.compare(UUID.fromString(initiative));
    }

    private void rename(String type, String id, String name) {
        client.post(
                        "director",
                        "/api/records/%s/%s/correct".formatted(type, id),
                        Map.of("data", Map.of("name", name), "grounds", "El nombre no era claro"))
                .must(200);
    }

    private List<String> story(String reader) {
        return client.get(reader, "/api/initiatives/" + initiative + "/story")
                .must(200)
                .body()
                .path("items")
                .findValuesAsString("text");
    }
}
