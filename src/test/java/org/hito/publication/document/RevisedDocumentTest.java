package org.hito.publication.document;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import org.hito.assurance.proof.UnpackedProof;
import org.hito.council.rule.Vote;
import org.hito.creation.phase.CreationFixture;
import org.hito.creation.revision.RevisionClient;
import org.hito.platform.MovableClock;
import org.hito.testing.Answer;
import org.hito.testing.Api;
import org.hito.testing.As;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.hito.testing.HitoTest;
import org.hito.testing.TestClock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.web.servlet.MockMvc;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;

/** Checks the document, the map and the proofs of a cluster that revises its strategy three times in six years. */
@HitoTest
@AtDepth(Depth.CI)
class RevisedDocumentTest {

    private static final String FIRST = "Vender grano fermentado a todo el país";
    private static final String SECOND = "Exportar licor de cacao a Europa";
    private static final String REJECTED = "Sembrar palma en vez de cacao";
    private static final String RETURNED = "Abrir cien tiendas de chocolate";
    private static final String THIRD = "Abrir diez tiendas de chocolate";
    private static final List<String> VISIONS = List.of(FIRST, SECOND, REJECTED, RETURNED, THIRD);
    private static final String COMPONENT = "Chocolaterías";

    @Autowired
    CreationFixture fixture;

    @Autowired
    As as;

    @Autowired
    MockMvc mvc;

    @Autowired
    MovableClock clock;

    @TempDir
    Path folder;

    @Test
    void eachDayHasTheStrategyThatWasInForce() throws IOException, InterruptedException {
        RevisionClient client = RevisionClient.approved(new Api(mvc, as), fixture, FIRST);
        UUID auditor = fixture.person("auditor", "AUDITOR");
        String dossier = client.home() + "/dossier?phase=STRATEGY";
        UnpackedProof earlier = proof(client, auditor, "earlier");
        Map<LocalDate, String> inForce = new TreeMap<>();

        pass(700, inForce, FIRST);
        client.propose(SECOND);
        pass(5, inForce, FIRST);
        client.council(Vote.APPROVE);
        pass(700, inForce, SECOND);
        client.propose(REJECTED);
        client.council(Vote.REJECT);
        pass(780, inForce, SECOND);
        String third = client.open(RevisionClient.VISION, "map-cluster");
        client.writeVision(RETURNED);
        addComponent(client);
        client.submit(third);
        client.council(Vote.RETURN);
        LocalDate returned = today();
        pass(10, inForce, SECOND);
        client.writeVision(THIRD);
        client.submit(third);
        client.council(Vote.APPROVE_WITH_CONDITIONS);
        pass(1, inForce, THIRD);

        UUID initiative = client.stage().initiative();
        for (UUID person : List.of(client.stage().director(), auditor)) {
            DocumentReader reader = new DocumentReader(mvc, as, person, initiative);
            inForce.forEach((day, vision) -> assertThat(visions(reader.page("?at=" + day)))
                    .as("on %s", day)
                    .containsExactly(vision));
        }
        DocumentReader chair = new DocumentReader(mvc, as, fixture.chair(client.stage()), initiative);
        assertThat(chair.formats(""))
                .hasSize(3)
                .allSatisfy(it -> assertThat(visions(it)).containsExactly(THIRD));
        assertThat(new DocumentReader(mvc, as, auditor, initiative).formats("?at=" + returned))
                .hasSize(3)
                .allSatisfy(it -> assertThat(visions(it)).containsExactly(SECOND));
        assertThat(map(client, "")).hasSize(2).allMatch(it -> it.contains(COMPONENT));
        assertThat(map(client, "?at=" + returned)).hasSize(2).noneMatch(it -> it.contains(COMPONENT));
        assertThat(visions(client.page(dossier))).containsExactly(FIRST);

        assertThat(client.api()
                        .get(auditor, "/api/decisions?initiative=" + initiative)
                        .path("items")
                        .toString())
                .contains("Revisión de la estrategia", "REJECTED", "RETURNED");
        assertThat(client.api().page(auditor, client.home() + "/history")).contains("El consejo aprobó la revisión 3");
        JsonNode verification = client.api().get(auditor, "/api" + client.home() + "/history/verification");
        assertThat(verification.path("whole").asBoolean()).isTrue();
        assertThat(verification.path("differences")).isEmpty();
        UnpackedProof later = proof(client, auditor, "later");
        for (UnpackedProof proof : List.of(earlier, later)) {
            UnpackedProof.Verdict verdict = proof.verify();
            assertThat(verdict.exitCode()).as(verdict.output()).isZero();
        }
        assertThat(visions(texts(later))).isEqualTo(VISIONS);
        assertThat(visions(texts(earlier))).containsExactly(FIRST);
    }

    /** Notes the vision of today and of the last day before the next change. */
    private void pass(int days, Map<LocalDate, String> inForce, String vision) {
        inForce.put(today(), vision);
        clock.advance(Duration.ofDays(days));
        inForce.put(today().minusDays(1), vision);
    }

    private static void addComponent(RevisionClient client) {
        ArrayNode components = client.steps().data("map-cluster").withArrayProperty("components");
        components
                .addObject()
                .put("name", COMPONENT)
                .put("role", "OUTPUT")
                .put("state", "AS_IS")
                .put("presence", "LOW");
        client.steps().draft("map-cluster", Map.of("components", components));
    }

    private List<String> map(RevisionClient client, String query) {
        return List.of(
                client.page(client.home() + "/map" + query),
                Answer.of(
                        mvc,
                        200,
                        get("/api" + client.home() + "/map.svg" + query)
                                .with(as.person(client.stage().director()))));
    }

    private UnpackedProof proof(RevisionClient client, UUID auditor, String name) throws IOException {
        return UnpackedProof.of(
                Answer.bytes(
                        mvc, 200, get("/api" + client.home() + "/proof.zip").with(as.person(auditor))),
                folder.resolve(name));
    }

    private static String texts(UnpackedProof proof) throws IOException {
        StringBuilder texts = new StringBuilder();
        for (String file : proof.files()) {
            if (file.endsWith(".json")) {
                texts.append(proof.text(file));
            }
        }
        return texts.toString();
    }

    private static List<String> visions(String text) {
        return VISIONS.stream().filter(text::contains).toList();
    }

    private LocalDate today() {
        return LocalDate.now(clock.withZone(TestClock.ZONE));
    }
}
