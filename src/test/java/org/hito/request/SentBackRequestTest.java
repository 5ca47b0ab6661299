package org.hito.request;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import org.hito.council.round.CouncilFixture;
import org.hito.council.round.RollSeat;
import org.hito.council.round.Round;
import org.hito.council.rule.Vote;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.modelling.editor.GuidedEditor;
import org.hito.testing.Api;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.hito.testing.ReleaseTestBase;
import org.hito.workflow.validation.BlockedRequestTypes;
import org.hito.workflow.validation.RequestModel;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.util.ReflectionTestUtils;
import tools.jackson.databind.JsonNode;

/** Checks that a request returns to whoever sent it back, and that its outcome says what was decided. */
@AtDepth(Depth.CI)
class SentBackRequestTest extends ReleaseTestBase {

    private static final String GUIDED = "request-compra";
    private static final String EARLIER = "request-viaje";
    private static final String CONFLICT = "Hay un conflicto de interés";
    private static final String TYPE =
            "{name:'%s',starters:['professional'],review:'ABOVE',reviewLimit:5000000,reviewName:'Revisión jurídica',who:'director',vote:'%s}";

    @Autowired
    CouncilFixture councils;

    private Api api;
    private Stage stage;
    private UUID requester;

    /** Keeps the release between tests, because each activation takes seconds. */
    @Override
    @BeforeEach
    protected void restoreStandardRelease() {
        if (!releases.ownFiles(releases.active().id()).containsKey("bpmn/requests/" + GUIDED + ".bpmn")) {
            GuidedEditor editor = new GuidedEditor();
            editor.createRequest(TYPE.formatted("Compra", "FROM',voteLimit:20000000"));
            String earlier = editor.createRequest(TYPE.formatted("Viaje", "NEVER'"));
            Map<String, String> files = new TreeMap<>();
            editor.files().forEach((name, content) -> files.put(name, new String(content, StandardCharsets.UTF_8)));
            files.computeIfPresent(
                    earlier,
                    (name, model) ->
                            RequestModel.UNLESS_SENT_BACK.matcher(model).replaceAll(""));
            activate(files);
        }
        api = new Api(mvc, as);
        stage = creation.registered();
        requester = creation.member(stage, "PROFESSIONAL");
    }

    @Test
    void aCorrectionBelowTheLimitReturnsToItsReviewer() {
        String request = start(GUIDED, 9_000_000);
        review(GUIDED, "SEND_BACK");
        correct(GUIDED, 4_900_000);
        assertThat(read(request).path("status").asString()).isEqualTo("OPEN");

        review(GUIDED, "APPROVE");

        assertThat(read(request).path("outcome").asString()).isEqualTo("Aprobada");
        assertThat(read(request).path("correctionUnseenBy")).isEmpty();
        assertThat(api.page(requester, request)).contains("Devoluciones", CONFLICT);
    }

    @Test
    void aReturnByTheCouncilIsCorrectedAndItsConditionsReachTheRequester() {
        String request = start(GUIDED, 20_000_000);
        review(GUIDED, "APPROVE");
        UUID chair = creation.chair(stage);
        UUID recused = creation.openRound(stage).roll().stream()
                .map(RollSeat::holder)
                .filter(it -> !chair.equals(it))
                .findFirst()
                .orElseThrow();
        String round = "/rounds/" + creation.openRound(stage).id();
        assertThat(api.call(409, requester, "POST /api" + round + "/recall", Map.of("grounds", CONFLICT))
                        .path("detail")
                        .asString())
                .contains("cancelarla");
        assertThat(api.page(requester, round)).contains(request + "#cancel");
        api.call(200, recused, "POST /api" + round + "/recusals", Map.of("grounds", CONFLICT));
        vote(Vote.RETURN);
        assertThat(api.page(requester, "/tasks/" + task(requester, GUIDED + "-start")))
                .contains("Por estas razones");

        correct(GUIDED, 1_000_000);
        assertThat(creation.openRound(stage).seatFor(recused).orElseThrow().recused())
                .isTrue();
        vote(Vote.APPROVE_WITH_CONDITIONS);

        JsonNode ended = read(request);
        assertThat(ended.path("outcome").asString()).isEqualTo("Aprobada");
        assertThat(ended.at("/conditions/0/text").asString()).isEqualTo("Firmar el convenio");
        assertThat(ended.at("/conditions/0/status").asString()).isEqualTo("OPEN");
        assertThat(ended.at("/sendBacks/0/reasons/0").asString()).isEqualTo("Por estas razones");
        for (String page : List.of(request, "/initiatives/" + stage.initiative() + "/requests")) {
            assertThat(api.page(requester, page)).contains("Aprobada con condiciones", "Firmar el convenio");
        }
        assertThat(api.page(requester, request)).contains(">Devuelta<").doesNotContain(">Devuelto<", ">Aprobado");
        assertThat(api.get(chair, "/api" + request).path("sendBacks")).isEmpty();
        assertThat(api.get(chair, "/api/requests").toString()).contains("Firmar el convenio");
        assertThat(api.get(recused, "/api/requests").toString())
                .doesNotContain(request.substring("/requests/".length()));
    }

    @Test
    void anApprovalHasTheReasonsOfTheWinningSideAndLabelsDissent() {
        String request = start(GUIDED, 20_000_000);
        review(GUIDED, "APPROVE");
        Round round = creation.openRound(stage);
        String ballot = "PUT /api/rounds/" + round.id() + "/ballot";
        api.call(
                200,
                round.roll().get(0).holder(),
                ballot,
                Map.of("data", Map.of("vote", "REJECT", "grounds", "Es un derroche")));
        api.call(
                200,
                round.roll().get(1).holder(),
                ballot,
                Map.of("data", Map.of("vote", "APPROVE", "grounds", "Vale la pena hacerlo")));
        vote(Vote.APPROVE);

        JsonNode ended = read(request);
        assertThat(ended.path("reasons").valueStream().map(JsonNode::asString))
                .contains("Vale la pena hacerlo")
                .doesNotContain("Es un derroche");
        assertThat(ended.path("otherRemarks").toString())
                .isEqualTo("[{\"side\":\"DISSENT\",\"text\":\"Es un derroche\"}]");
        assertThat(api.page(requester, request))
                .containsSubsequence("Vale la pena hacerlo", "Voto disidente:", "Es un derroche");
        for (String page :
                List.of(request, "/rounds/" + round.id(), "/initiatives/" + stage.initiative() + "/council")) {
            assertThat(api.page(requester, page)).contains(">Aprobada<").doesNotContain(">Aprobado<");
        }
        assertThat(councils.last(round.item().id()).remarksBySide(key -> key))
                .last()
                .satisfies(it -> assertThat(it.institution()).endsWith("council.remark.DISSENT"));
    }

    @Test
    void anApprovingReviewCarriesItsReason() {
        String request = start(GUIDED, 9_000_000);

        complete(stage.director(), GUIDED + "-review", Map.of("reviewDecision", "APPROVE", "approvalReason", "Urge"));

        assertThat(read(request).path("reasons").valueStream().map(JsonNode::asString))
                .containsExactly("Urge");
    }

    @Test
    void aDenialCarriesItsReason() {
        String request = start(GUIDED, 9_000_000);

        review(GUIDED, "DENY");

        assertThat(read(request).path("reasons").valueStream().map(JsonNode::asString))
                .containsExactly(CONFLICT);
        assertThat(read(request).path("sendBacks")).isEmpty();
    }

    @Test
    void anEarlierTypeStartsNoRequestAndSaysWhy() {
        String why = "«Viaje» no admite solicitudes nuevas";
        Map<String, Object> request =
                Map.of("type", EARLIER, "initiative", stage.initiative(), "data", asking(9_000_000));

        assertThat(api.call(409, requester, "POST /api/requests", request)
                        .path("detail")
                        .asString())
                .startsWith(why);
        assertThat(api.page(requester, "/initiatives/" + stage.initiative() + "/requests"))
                .contains(why, "/new/" + GUIDED)
                .doesNotContain("/new/" + EARLIER);
        assertThat(api.page(creation.person("admin", "ADMINISTRATOR"), "/model-releases"))
                .contains("Viaje (no admite solicitudes nuevas");
    }

    @Test
    void anOpenRequestOfAnEarlierTypeFinishesAndSaysWhoNeverSawTheCorrection(@Autowired RequestTypes types) {
        String request = startAsEarlierReleasesDid(types);
        review(EARLIER, "SEND_BACK");

        correct(EARLIER, 4_900_000);

        assertThat(read(request).path("outcome").asString()).isEqualTo("Aprobada");
        assertThat(api.page(requester, request)).contains("viera la corrección: Revisión jurídica");
        assertThat(api.page(creation.person("auditor", "AUDITOR"), "/audit/requests"))
                .contains("quien la devolvió: Revisión jurídica");
    }

    @Test
    void theAdministratorIsOfferedTheCorrectedDraftOfAnEarlierType() {
        UUID admin = creation.person("admin", "ADMINISTRATOR");
        String active = "/api/model-releases/" + releases.active().id();
        assertThat(api.get(admin, active).path("warnings").toString())
                .contains("«Revisión jurídica»: Si esta revisión")
                .doesNotContain("User Task");

        JsonNode draft = api.call(201, admin, "POST " + active + "/restart-requests", Map.of());

        assertThat(draft.path("problems")).isEmpty();
        assertThat(draft.path("warnings")).isEmpty();
    }

    private String startAsEarlierReleasesDid(RequestTypes types) {
        Object blocked = ReflectionTestUtils.getField(types, "blocked");
        ReflectionTestUtils.setField(types, "blocked", (BlockedRequestTypes) Set::of);
        try {
            return start(EARLIER, 9_000_000);
        } finally {
            ReflectionTestUtils.setField(types, "blocked", blocked);
        }
    }

    private String start(String type, int amount) {
        return "/requests/"
                + api.call(
                                201,
                                requester,
                                "POST /api/requests",
                                Map.of("type", type, "initiative", stage.initiative(), "data", asking(amount)))
                        .path("id")
                        .asString();
    }

    private void correct(String type, int amount) {
        complete(requester, type + "-start", asking(amount));
    }

    private static Map<String, Object> asking(int amount) {
        return Map.of("purpose", "Equipos de laboratorio", "amount", amount);
    }

    private void review(String type, String decision) {
        complete(
                stage.director(),
                type + "-review",
                decision.equals("APPROVE")
                        ? Map.of("reviewDecision", decision)
                        : Map.of("reviewDecision", decision, "reviewReason", CONFLICT));
    }

    private void vote(Vote vote) {
        Round round = creation.openRound(stage);
        round.roll().stream()
                .filter(RollSeat::awaited)
                .takeWhile(it -> councils.last(round.item().id()).open())
                .forEach(it -> councils.run(it.holder(), () -> councils.cast(round.id(), vote)));
    }

    private void complete(UUID person, String form, Object data) {
        api.call(200, person, "POST /api/tasks/" + task(person, form) + "/complete", Map.of("data", data));
    }

    private String task(UUID person, String form) {
        return api.get(person, "/api/tasks?initiative=" + stage.initiative())
                .path("items")
                .valueStream()
                .filter(it -> it.path("form").asString().equals(form))
                .findFirst()
                .orElseThrow()
                .path("id")
                .asString();
    }

    private JsonNode read(String request) {
        return api.get(requester, "/api" + request);
    }
}
