package org.hito.creation.revision;

import static org.assertj.core.api.Assertions.assertThat;
import static org.hito.creation.revision.RevisionClient.GROUNDS;
import static org.hito.creation.revision.RevisionClient.VISION;
import static org.springframework.security.test.web.servlet.request.SecurityMockMvcRequestPostProcessors.csrf;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.command.refused.PostedForm;
import org.hito.council.rule.Vote;
import org.hito.creation.phase.CreationFixture;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.onboarding.TestWorkbook;
import org.hito.testing.Answer;
import org.hito.testing.Api;
import org.hito.testing.As;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.hito.testing.HitoTest;
import org.hito.testing.TestClock;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.MvcResult;
import tools.jackson.databind.JsonNode;

/** Checks how a team writes and submits a revision of the strategy. */
@HitoTest
class RevisionTest {

    private static final String OLD = "Vender grano fermentado a todo el país";
    private static final String NEW = "Exportar licor de cacao a Europa";

    @Autowired
    CreationFixture fixture;

    @Autowired
    As as;

    @Autowired
    MockMvc mvc;

    @Test
    void aReturnedRevisionIsEditedAndTakesEffectOnlyWhenApproved() {
        RevisionClient client = approved();
        String revision = client.open(VISION);
        assertThat(client.steps().data(VISION).path("vision").asString()).isEqualTo(OLD);
        client.post(409, client.list(), Map.of());
        client.steps().draft(409, client.stage().director(), "write-narrative", Map.of("narrative", "Otra"));

        client.steps().draft(204, fixture.member(client.stage(), "PROFESSIONAL"), VISION, Map.of("vision", ""));
        assertThat(client.post(422, revision + "/submit", Map.of("grounds", GROUNDS))
                        .at("/errors/0/field")
                        .asString())
                .isEqualTo("define-vision.vision");
        client.writeVision("Exportar");
        client.post(422, revision + "/submit", Map.of("grounds", " "));
        client.submit(revision);
        client.steps().draft(409, client.stage().director(), VISION, Map.of("vision", NEW));
        client.post(409, revision + "/discard", null);
        client.council(Vote.RETURN);

        assertThat(client.status(revision)).isEqualTo("RETURNED");
        assertThat(todos(client)).containsExactly("Corregir la revisión 1 de la estrategia, que el consejo devolvió");
        assertThat(client.steps().data(VISION).path("vision").asString()).isEqualTo("Exportar");
        client.writeVision(NEW);
        client.submit(revision);
        assertThat(todos(client)).isEmpty();
        assertThat(client.document()).contains(OLD).doesNotContain(NEW);
        client.council(Vote.APPROVE);

        assertThat(client.document()).contains(NEW).doesNotContain(OLD);
        client.post(409, revision + "/discard", null);
        client.open(VISION);
        assertThat(client.steps().data(VISION).path("vision").asString()).isEqualTo(NEW);
    }

    @Test
    @AtDepth(Depth.CI)
    void aRefusedSubmissionReturnsToThePageWithItsReason() throws Exception {
        RevisionClient client = approved();
        String revision = client.open(VISION);
        assertThat(client.api().page(fixture.member(client.stage(), "PROFESSIONAL"), "/"))
                .contains(revision);
        client.writeVision("");

        MvcResult refused = mvc.perform(post(revision + "/submit")
                        .param("grounds", GROUNDS)
                        .with(as.visitor(client.stage().director()))
                        .with(csrf()))
                .andReturn();

        assertThat(refused.getResponse().getRedirectedUrl()).isEqualTo(revision);
        assertThat(refused.getFlashMap().get("notice")).asString().contains("Complete estos pasos");
        assertThat(((PostedForm) refused.getFlashMap().get("refusedForm")).values())
                .isEqualTo(Map.of("grounds", List.of(GROUNDS)));
        assertThat(client.page(revision)).contains(GROUNDS);
    }

    @Test
    @AtDepth(Depth.CI)
    void theReasonIsKeptUntilItIsSubmittedAndAnIdleTabDoesNotReplaceIt() {
        RevisionClient client = approved();
        UUID director = client.stage().director();
        UUID professional = fixture.member(client.stage(), "PROFESSIONAL");
        String revision = client.open(VISION);
        String draft = revision + "/draft";

        assertThat(sendReason(200, director, draft + "/autosave", "Cambió la demanda"))
                .contains("\"saved\"");
        sendReason(200, director, draft + "/autosave", "");
        client.writeVision(NEW);

        assertThat(client.page(revision)).contains("Cambió la demanda", draft + "/autosave");
        assertThat(client.read(revision).path("draftGrounds").asString()).isEqualTo("Cambió la demanda");
        assertThat(client.api().get(professional, "/api" + revision).toString()).doesNotContain("Cambió la demanda");
        sendReason(403, professional, draft + "/autosave", "Otra razón");
        client.api().call(403, professional, "POST /api" + draft, Map.of("grounds", "Otra razón"));

        sendReason(302, director, draft, "Sin JavaScript");
        assertThat(client.page(revision)).contains("Sin JavaScript");
        client.api().call(204, director, "POST /api" + draft, Map.of("grounds", "Desde un programa"));
        assertThat(client.page(revision)).contains("Desde un programa");

        client.submit(revision);
        client.api().call(409, director, "POST /api" + draft, Map.of("grounds", "Muy tarde"));
        client.council(Vote.RETURN);
        assertThat(client.page(revision)).contains(GROUNDS).doesNotContain("Desde un programa");
    }

    /** Posts from a page that was opened with an empty reason. */
    private String sendReason(int status, UUID person, String path, String reason) {
        return Answer.of(
                mvc,
                status,
                post(path)
                        .param("grounds", reason)
                        .param("_base", RevisionGrounds.base(""))
                        .with(as.visitor(person))
                        .with(csrf()));
    }

    @Test
    void noneOpensBeforeMilestoneTwoIsApproved() {
        RevisionClient client = new RevisionClient(new Api(mvc, as), fixture, fixture.registered());

        assertThat(client.post(409, client.list(), Map.of()).path("detail").asString())
                .contains("hito 2");
        assertThat(client.page(client.list())).contains("hito 2").doesNotContain("Abrir la revisión");
    }

    @Test
    @AtDepth(Depth.CI)
    void theDirectorChoosesTheStepsAndADiscardedDraftIsGone() {
        RevisionClient client = approved();
        client.api().call(403, fixture.member(client.stage(), "PROFESSIONAL"), "POST /api" + client.list(), Map.of());
        client.post(422, client.list(), Map.of("steps", List.of("plan-actions")));
        client.post(422, client.list(), Map.of("steps", List.of()));
        JsonNode opened = client.post(201, client.list(), null);
        String revision = client.list() + "/" + opened.path("id").asString();
        assertThat(opened.path("steps").valueStream().map(JsonNode::asString))
                .containsExactlyElementsOf(StrategyRevision.FORMS);

        client.writeVision(NEW);
        client.post(200, revision + "/steps", Map.of("steps", List.of("write-narrative")));
        client.post(200, revision + "/steps", Map.of("steps", List.of(VISION)));
        assertThat(client.page(revision)).contains("Modificado", "Exportar");

        UUID professional = fixture.member(client.stage(), "PROFESSIONAL");
        client.api().call(403, professional, "POST /api" + revision + "/discard", null);
        assertThat(client.api().page(professional, revision))
                .contains("la dirección la presenta")
                .doesNotContain(revision + "/discard");
        client.post(200, revision + "/discard", null);

        assertThat(client.status(revision)).isEqualTo("DISCARDED");
        client.open(VISION);
        assertThat(client.steps().data(VISION).path("vision").asString()).isEqualTo(OLD);
    }

    @Test
    @AtDepth(Depth.CI)
    void theDirectorDoesNotSubmitAChangeThatSheHasNotSeen() {
        RevisionClient client = approved();
        String revision = client.open(VISION);
        String seen = client.read(revision).path("version").asString();
        client.steps().draft(204, fixture.member(client.stage(), "PROFESSIONAL"), VISION, Map.of("vision", NEW));

        client.post(409, revision + "/submit", Map.of("grounds", GROUNDS, "version", seen));
        client.post(
                200,
                revision + "/submit",
                Map.of(
                        "grounds",
                        GROUNDS,
                        "version",
                        client.read(revision).path("version").asString()));
    }

    @Test
    @AtDepth(Depth.CI)
    void aLateCorrectionLeadsToTheRevisions() {
        RevisionClient client = approved();
        JsonNode refusal = client.post(
                409,
                client.home() + "/dossier/define-vision/correction",
                Map.of("data", Map.of("vision", NEW), "grounds", GROUNDS));

        assertThat(refusal.path("detail").asString()).contains("abra una revisión");
        assertThat(refusal.path("see").asString()).isEqualTo(client.list());
    }

    @Test
    @AtDepth(Depth.CI)
    void laterFormsArePrefilledWithApprovedAnswersOnly() {
        RevisionClient client = approved();
        Stage stage = client.stage();
        String revision = client.open("identify-markets");
        client.steps()
                .draft(
                        "identify-markets",
                        Map.of("products", List.of(Map.of("product", "Manteca de cacao", "potential", "HIGH"))));
        fixture.completeAllSteps(stage);
        client.council(Vote.APPROVE);
        client.submit(revision);
        assertThat(offers(client)).doesNotContain("Manteca de cacao");

        client.council(Vote.APPROVE);

        assertThat(offers(client)).contains("Manteca de cacao");
    }

    @Test
    @AtDepth(Depth.CI)
    void aClusterThatWasMovedInWritesItsStrategyForTheFirstTime() {
        RevisionClient client = movedIn();
        assertThat(client.page(client.home() + "/map")).contains(client.list());
        JsonNode opened = client.post(201, client.list(), Map.of());
        String revision = client.list() + "/" + opened.path("id").asString();
        assertThat(opened.path("steps")).hasSameSizeAs(StrategyRevision.FORMS);
        client.post(422, revision + "/submit", Map.of("grounds", GROUNDS));

        client.post(200, revision + "/steps", Map.of("steps", List.of(VISION, "map-cluster")));
        client.writeVision(NEW);
        client.steps()
                .draft(
                        "map-cluster",
                        Map.of(
                                "components",
                                List.of(Map.of(
                                        "name", "Viveros", "role", "INPUT", "state", "AS_IS", "presence", "LOW")),
                                "links",
                                List.of(),
                                "asIs",
                                "Pocos viveros",
                                "shouldBe",
                                "Más viveros"));
        client.submit(revision);
        assertThat(client.document()).doesNotContain(NEW);
        client.council(Vote.APPROVE);

        assertThat(client.document()).contains(NEW, "Viveros", "aprobado por el consejo");
        assertThat(client.page(client.home() + "/map")).contains("Viveros");
    }

    @Test
    @AtDepth(Depth.CI)
    void thePublicPageStaysAndTheDirectorIsToldOfItsOldNarrative() {
        RevisionClient client = movedIn();
        publish(client, 1, OLD);
        String revision = client.open("write-narrative");
        client.steps()
                .draft(
                        "write-narrative",
                        Map.of("narrative", NEW, "segments", List.of(Map.of("segment", "Chocolaterías"))));
        client.submit(revision);
        client.council(Vote.APPROVE);

        assertThat(client.read(client.home() + "/publications").toString())
                .contains(OLD)
                .doesNotContain(NEW);
        assertThat(todos(client)).containsExactly("Llevar la nueva narrativa a la página pública");
        publish(client, 2, NEW);
        assertThat(todos(client)).isEmpty();
    }

    /** The page of a later step, which offers the products of the strategy. */
    private static String offers(RevisionClient client) {
        return client.page(client.home() + "/steps/promote-initiative/draft");
    }

    private void publish(RevisionClient client, int number, String about) {
        String publications = client.home() + "/publications";
        client.post(
                201,
                publications,
                Map.of(
                        "data",
                        Map.of(
                                "about",
                                about,
                                "next",
                                "Una feria",
                                "join",
                                "Escriba a la cámara",
                                "contact",
                                "cluster@example.org",
                                "figures",
                                List.of())));
        client.post(200, publications + "/" + number + "/submit", null);
        UUID chair = fixture.chair(client.stage());
        String task = client.api()
                .get(chair, "/api/tasks?initiative=" + client.stage().initiative())
                .path("items")
                .valueStream()
                .filter(it -> it.path("definition").asString().equals("approve-publication"))
                .findFirst()
                .orElseThrow()
                .path("id")
                .asString();
        client.api()
                .call(
                        200,
                        chair,
                        "POST /api/tasks/" + task + "/complete",
                        Map.of("data", Map.of("decision", "PUBLISH")));
    }

    private static List<String> todos(RevisionClient client) {
        return client.read(client.home() + "/todos")
                .path("items")
                .valueStream()
                .filter(it -> !it.hasNonNull("doneAt"))
                .map(it -> it.path("title").asString())
                .toList();
    }

    private RevisionClient approved() {
        return RevisionClient.approved(new Api(mvc, as), fixture, OLD);
    }

    private RevisionClient movedIn() {
        Api api = new Api(mvc, as);
        Stage other = fixture.registered();
        JsonNode preview = new TestWorkbook()
                .operatingSince(TestClock.today().getYear(), "Café " + UUID.randomUUID(), "Salamina")
                .upload(api, other.director(), "");
        UUID initiative = UUID.fromString(TestWorkbook.confirm(api, 201, other.director(), preview)
                .path("initiative")
                .asString());
        return new RevisionClient(api, fixture, new Stage(other.director(), initiative, other.client()));
    }
}
