package org.hito.creation.revision;

import static org.assertj.core.api.Assertions.assertThat;
import static org.hito.creation.revision.RevisionClient.GROUNDS;
import static org.hito.creation.revision.RevisionClient.VISION;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.council.round.RollSeat;
import org.hito.council.rule.Vote;
import org.hito.creation.phase.CreationFixture;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.testing.Answer;
import org.hito.testing.Api;
import org.hito.testing.As;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.web.servlet.MockMvc;
import tools.jackson.databind.JsonNode;

/** Checks who reads a revision and its files, before and after the council decides. */
@HitoTest
@AtDepth(Depth.CI)
class RevisionReadersTest {

    private static final String OLD = "Vender grano fermentado a todo el país";
    private static final String NEW = "Exportar licor de cacao a Europa";
    private static final String NEWER = "rige una estrategia más reciente";

    @Autowired
    CreationFixture fixture;

    @Autowired
    As as;

    @Autowired
    MockMvc mvc;

    @Test
    void theCouncilReadsItOnceSubmittedAndAdvisersOnceApproved() {
        Api api = new Api(mvc, as);
        RevisionClient client = RevisionClient.approved(api, fixture, OLD);
        Stage stage = client.stage();
        UUID chair = fixture.chair(stage);
        UUID adviser = fixture.adviser(stage);
        UUID outsider = fixture.person("outsider", "DIRECTOR");
        String file = fixture.upload(stage);
        String revision = client.open(VISION);
        client.steps().draft(VISION, Map.of("vision", NEW, "evidence", List.of(file)));
        List<String> paths = List.of(revision, "/api" + revision, "/api/documents/" + file);

        assertStatus(404, paths, chair, adviser, outsider);
        client.submit(revision);
        String dossier = client.home() + "/dossier?phase=STRATEGY";
        JsonNode frozen = api.get(chair, "/api" + dossier);
        assertThat(frozen.path("newerRevisions")).isEmpty();
        assertStatus(200, paths, chair);
        assertStatus(404, paths, adviser, outsider);
        assertThat(api.page(chair, client.round(revision))).contains(GROUNDS, "Exportar", "Vender");
        assertThat(api.get(chair, "/api" + revision + "/submissions/1")
                        .at("/steps/0/changes")
                        .toString())
                .contains(OLD, NEW, "\"field\":\"Visión\"");
        client.council(Vote.APPROVE);

        assertStatus(200, paths, chair, adviser);
        assertStatus(404, paths, outsider);
        assertThat(api.page(adviser, client.home() + "/document")).contains(NEW);
        assertThat(api.page(chair, dossier))
                .contains(OLD, NEWER, "Visión.", revision)
                .doesNotContain(NEW);
        assertThat(client.page(client.home() + "/dossier/print?phase=STRATEGY")).contains(NEWER);
        assertThat(client.page(client.home() + "/dossier?phase=MOBILISATION")).doesNotContain(NEWER);
        JsonNode overtaken = api.get(chair, "/api" + dossier);
        assertThat(overtaken.path("dossiers")).isEqualTo(frozen.path("dossiers"));
        assertThat(overtaken.path("newerRevisions"))
                .extracting(it -> it.path("url").asString() + " " + it.path("steps"))
                .containsExactly(revision + " [\"define-vision\"]");
    }

    @Test
    void aRecusedMemberKeepsTheEarlierStrategyAlsoAfterAResubmission() {
        Api api = new Api(mvc, as);
        RevisionClient client = RevisionClient.approved(api, fixture, OLD);
        String revision = client.propose(NEW);
        UUID chair = fixture.chair(client.stage());
        UUID member = fixture.openRound(client.stage()).roll().stream()
                .map(RollSeat::holder)
                .filter(it -> !chair.equals(it))
                .findFirst()
                .orElseThrow();
        api.call(
                200,
                member,
                "POST /api" + client.round(revision) + "/recusals",
                Map.of("grounds", "Mi empresa exporta licor"));
        client.post(200, client.round(revision) + "/recall", Map.of("grounds", "Falta una fuente"));
        client.submit(revision);

        assertStatus(403, List.of(revision + "/submissions/1", "/api" + revision + "/submissions/2"), member);
        assertThat(api.page(member, revision) + api.page(member, client.round(revision)))
                .doesNotContain("Exportar licor");
        for (UUID voter : fixture.openRound(client.stage()).roll().stream()
                .map(RollSeat::holder)
                .filter(it -> !member.equals(it))
                .toList()) {
            api.call(
                    200,
                    voter,
                    "PUT /api" + client.round(revision) + "/ballot",
                    Map.of("data", Map.of("vote", "APPROVE")));
        }

        assertThat(client.document()).contains(NEW);
        assertThat(api.page(member, client.home() + "/document")).contains(OLD).doesNotContain(NEW);
        assertThat(api.page(member, client.home() + "/dossier?phase=STRATEGY"))
                .contains(OLD)
                .doesNotContain(NEWER);
    }

    private void assertStatus(int status, List<String> paths, UUID... people) {
        for (UUID person : people) {
            paths.forEach(it -> Answer.bytes(
                    mvc, status, get(it).with(it.startsWith("/api") ? as.person(person) : as.visitor(person))));
        }
    }
}
