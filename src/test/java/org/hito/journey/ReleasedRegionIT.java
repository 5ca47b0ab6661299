package org.hito.journey;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Map;
import org.camunda.bpm.engine.RepositoryService;
import org.hito.platform.MovableClock;
import org.hito.testing.As;
import org.hito.testing.HitoTest;
import org.hito.testing.OwnContext;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.context.annotation.Import;
import org.springframework.test.context.ActiveProfiles;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import tools.jackson.databind.JsonNode;

/** A chamber that copied all models and forms of 18e81ffd into its regional folder upgrades, and works with those copies. */
@HitoTest(properties = "hito.models-dir=" + ReleasedRegionIT.REGION)
@ActiveProfiles("demo")
@Import(StandingClock.class)
@OwnContext("starts with released data and a regional folder")
class ReleasedRegionIT {

    static final String REGION = "src/test/resources/released/18e81ffd/region";

    @LocalServerPort
    int port;

    @Autowired
    As as;

    @Autowired
    MovableClock clock;

    @Autowired
    RepositoryService repository;

    private ApiClient client;
    private Player player;
    private ReleasedWork people;

    @DynamicPropertySource
    static void open(DynamicPropertyRegistry settings) throws IOException, SQLException {
        ReleasedFolder.of(FormatTenIT.COMMIT).open(settings, FormatTenIT.WRITTEN);
    }

    @BeforeEach
    void connect() {
        clock.moveTo(Instant.parse(FormatTenIT.WRITTEN));
        client = new ApiClient(port, as);
        player = new Player(client, clock);
        people = new ReleasedWork(client, player);
    }

    @Test
    void theFolderIsWhatRuns() throws IOException {
        String deployment = repository
                .createProcessDefinitionQuery()
                .processDefinitionKey("initiative-lifecycle")
                .latestVersion()
                .singleResult()
                .getDeploymentId();

        try (InputStream list = repository.getResourceAsStream(deployment, "region.txt")) {
            assertThat(new String(list.readAllBytes(), StandardCharsets.UTF_8).lines())
                    .hasSize(153)
                    .allSatisfy(file -> assertThat(repository.getResourceAsStream(deployment, file))
                            .as(file)
                            .hasBinaryContent(Files.readAllBytes(Path.of(REGION, file))));
        }
    }

    @Test
    void aNewInitiativeIsLaunchedAndClosesItsFirstYear() {
        String id = player.register("Con modelos regionales");

        people.work(id, task -> true, () -> status("/api/initiatives/" + id).equals("OPERATING"));
        people.work(
                id,
                task -> !task.path("project").isObject(),
                () -> people.years(id).size() == 2);

        assertThat(people.years(id))
                .extracting(year -> year.path("status").asString())
                .containsExactly("PLANNING", "CLOSED");
        people.theTrailIsWhole();
    }

    @Test
    void aNewProjectPassesAllGates() {
        String initiative = people.initiative("Textil");
        String project = player.propose("director", initiative, Map.of());
        String path = "/api/projects/" + project;

        people.work(initiative, task -> task.at("/project/id").asString("").equals(project), () -> status(path)
                .equals("CLOSED"));

        assertThat(client.get("director", path).must(200).body().path("decisions"))
                .extracting(decision -> decision.path("gate").asString())
                .containsExactlyInAnyOrder("G0", "G1", "G2", "G3", "G4");
    }

    @Test
    void aCancelledProjectIsReopenedAtItsGate() {
        String initiative = people.initiative("Textil");
        String project = player.propose("director", initiative, Map.of());
        player.complete("director", initiative, task(initiative, project), Map.of());
        player.complete("director", initiative, task(initiative, project), Map.of());
        JsonNode gate = task(initiative, project);
        assertThat(client.page(
                        as.session("director"), "/tasks/" + gate.path("id").asString()))
                .contains("Cancelar el proyecto")
                .doesNotContain("Terminar el proyecto");
        player.complete("director", initiative, gate, Map.of("decision", ProjectJourney.of("KILL")));

        client.post("director", "/api/projects/" + project + "/reopen", Map.of("grounds", "Fue un error"))
                .must(200);

        assertThat(task(initiative, project).path("definition").asString()).isEqualTo("decide-gate");
        people.theTrailIsWhole();
    }

    private JsonNode task(String initiative, String project) {
        return player.tasks("director", initiative).stream()
                .filter(it -> it.at("/project/id").asString("").equals(project))
                .findFirst()
                .orElseThrow();
    }

    private String status(String path) {
        return client.get("director", path).must(200).body().path("status").asString();
    }
}
