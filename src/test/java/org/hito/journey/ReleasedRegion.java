package org.hito.journey;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.Map;
import java.util.Set;
import org.camunda.bpm.engine.RepositoryService;
import org.hito.platform.MovableClock;
import org.hito.testing.As;
import org.hito.testing.DemoTest;
import org.hito.testing.OwnContext;
import org.hito.testing.RegionArchive;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.Environment;
import org.springframework.test.context.DynamicPropertyRegistry;
import tools.jackson.databind.JsonNode;

/**
 * The base class of upgrade tests for an installation that copied all process models and forms of an earlier Hito
 * version into its {@code hito.models-dir}. Those copies must still work after the upgrade.
 */
@DemoTest
@Import(FrozenClock.class)
@OwnContext("starts with released data and a regional folder")
abstract class ReleasedRegion {

    /** Hito no longer ships these, and ignores a chamber's copies. */
    private static final Set<String> RETIRED_FORMS = Set.of(
            "forms/business/correct-deal.form",
            "forms/business/correct-direct-deal.form",
            "forms/operation/correct-letter.form");

    @LocalServerPort
    int port;

    @Autowired
    As as;

    @Autowired
    MovableClock clock;

    @Autowired
    RepositoryService repository;

    @Autowired
    Environment environment;

    private ApiClient client;
    private DemoUserDriver player;
    private ReleasedWork people;

    /** The folder of the release below {@code src/test/resources/released}. */
    abstract String commit();

    static void open(DynamicPropertyRegistry settings, String commit, String written) throws IOException, SQLException {
        ReleasedFolder.of(commit).open(settings, written);
        settings.add("hito.models-dir", RegionArchive.unpack(commit)::toString);
    }

    @BeforeEach
    void connect() {
        clock.moveTo(FrozenClock.day(environment));
        client = new ApiClient(port, as);
        player = new DemoUserDriver(client, FrozenClock.inCommunityZone(environment));
        people = new ReleasedWork(client, player);
    }

    @Test
    void deployedModelsEqualTheFilesInTheRegionFolder() throws IOException {
        Map<String, byte[]> released = RegionArchive.files(commit());
        released.keySet().removeAll(RETIRED_FORMS);
        String deployment = repository
                .createProcessDefinitionQuery()
                .processDefinitionKey("initiative-lifecycle")
                .latestVersion()
                .singleResult()
                .getDeploymentId();

        try (InputStream list = repository.getResourceAsStream(deployment, "region.txt")) {
            assertThat(new String(list.readAllBytes(), StandardCharsets.UTF_8).lines())
                    .isNotEmpty()
                    .containsExactlyInAnyOrderElementsOf(released.keySet())
                    .allSatisfy(file -> assertThat(repository.getResourceAsStream(deployment, file))
                            .as(file)
                            .hasBinaryContent(released.get(file)));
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
        people.assertAuditLogIntact();
    }

    @Test
    void aNewProjectPassesAllGates() {
        String initiative = people.initiative("Textil");
        String project = player.propose("director", initiative, Map.of());
        String path = "/api/projects/" + project;

        people.work(
                initiative,
                task -> task.at("/project/id").asString("").equals(project),
                () -> status(path).equals("CLOSED"));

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
        people.assertAuditLogIntact();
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
