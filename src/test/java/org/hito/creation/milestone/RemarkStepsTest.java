package org.hito.creation.milestone;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.security.test.web.servlet.request.SecurityMockMvcRequestPostProcessors.csrf;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import org.apache.commons.codec.digest.DigestUtils;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.text.PDFTextStripper;
import org.hito.audit.Difference;
import org.hito.audit.RecordCheck;
import org.hito.council.body.BodyKind;
import org.hito.council.minutes.MinutesPdfText;
import org.hito.council.rule.Rules;
import org.hito.council.rule.Vote;
import org.hito.council.session.SessionClient;
import org.hito.creation.dossier.DossierView;
import org.hito.creation.dossier.FrozenDossiers;
import org.hito.creation.dossier.ReadDossier;
import org.hito.creation.phase.CreationFixture;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.creation.phase.Remarks;
import org.hito.initiative.Phase;
import org.hito.platform.MovableClock;
import org.hito.testing.Answer;
import org.hito.testing.Api;
import org.hito.testing.As;
import org.hito.testing.Community;
import org.hito.testing.HitoTest;
import org.hito.workflow.task.MyTasks.TaskView;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.web.servlet.MockMvc;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Follows the steps that a remark names from the ballot through the rework to the next submission. */
@HitoTest
class RemarkStepsTest {

    private static final String HYPOTHESIS = "formulate-hypothesis";
    private static final String ACTORS = "identify-actors";
    private static final String VAGUE = "La hipótesis es vaga";
    private static final String NO_UNIVERSITY = "Falta una universidad";
    private static final String CHANGED = "Cambios en el paso «Formular la hipótesis";
    private static final String UNCHANGED = "El paso «Identificar los actores clave» no cambió.";

    @Autowired
    CreationFixture fixture;

    @Autowired
    Community community;

    @Autowired
    SessionClient sessions;

    @Autowired
    Remarks remarks;

    @Autowired
    RecordCheck records;

    @Autowired
    MovableClock clock;

    @Autowired
    JdbcClient jdbc;

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    private Api api;
    private Community.Council council;
    private Stage stage;
    private String round;

    @BeforeEach
    void aSubmittedMilestone() {
        api = new Api(mvc, as);
        council = community.council(BodyKind.PROMOTER_COUNCIL, "Consejo " + UUID.randomUUID(), 3, Rules.secretBallot());
        stage = fixture.withCouncil(council.body()).registered();
        fixture.work(stage, data -> data.put("whyHere", whyHere("diez")));
        submit();
    }

    @Test
    void eachRemarkLeadsToItsReworkAndComesBackWithItsChanges() throws IOException {
        Answer.of(
                mvc,
                302,
                post(round + "/ballot")
                        .with(as.visitor(member(0)))
                        .with(csrf())
                        .param("vote", "RETURN")
                        .param("grounds", VAGUE)
                        .param("steps", HYPOTHESIS));
        api.call(200, member(1), "POST " + votingTask(1) + "/complete", returning(NO_UNIVERSITY, ACTORS));

        assertThat(api.page(stage.director(), round)).contains("Pasos señalados: Identificar los actores clave");
        assertThat(byStep()).isEqualTo(Map.of(HYPOTHESIS, List.of(VAGUE), ACTORS, List.of(NO_UNIVERSITY)));
        assertThat(taskPage("answer-remarks")).contains("Identificar los actores clave (observación 2)");
        fixture.work(stage, data -> {
            assertThat(texts(data.path("reopen"))).containsExactly(HYPOTHESIS, ACTORS);
            ((ObjectNode) data.at("/remarks/0")).put("answer", "La precisamos");
            ((ObjectNode) data.at("/remarks/1")).put("answer", "Ninguna aceptó");
        });
        assertThat(task(ACTORS).name()).isEqualTo("Identificar los actores clave");
        assertThat(taskPage(ACTORS))
                .containsSubsequence(
                        NO_UNIVERSITY, "Ninguna aceptó", "Completar la tarea", "Otras observaciones", VAGUE)
                .containsOnlyOnce(VAGUE);
        reworkHypothesis();
        assertThat(api.page(stage.director(), dossier("")))
                .contains("Paso señalado: Identificar")
                .doesNotContain(UNCHANGED);
        submit();

        String[] story = {VAGUE, "La precisamos", CHANGED, "diez", "doce", NO_UNIVERSITY, "Ninguna aceptó", UNCHANGED};
        assertThat(api.page(member(2), round)).containsSubsequence(story).containsOnlyOnce("<ins>doce</ins>");
        assertThat(api.page(member(2), dossier(""))).containsSubsequence(story);
        assertThat(api.page(stage.director(), dossier(""))).containsSubsequence(story);
        assertThat(MinutesPdfText.text(download("/api" + dossier(".pdf")))).containsSubsequence(story);
        try (PDDocument pack = Loader.loadPDF(download(sessions.convened(member(0), council.body()) + "/pack.pdf"))) {
            assertThat(new PDFTextStripper().getText(pack))
                    .containsSubsequence(story)
                    .containsSubsequence(UNCHANGED, "Solicitud al consejo");
        }
        assertThat(differences()).isEmpty();
    }

    @Test
    void theBriefShowsTheChangesOfAStepOnceIfTwoRemarksNameIt() {
        vote(0, returning(VAGUE, HYPOTHESIS));
        vote(1, returning(NO_UNIVERSITY, HYPOTHESIS));
        fixture.work(stage);
        reworkHypothesis();
        submit();

        assertThat(api.page(member(2), round))
                .containsSubsequence(VAGUE, CHANGED, NO_UNIVERSITY, "Paso señalado: Formular")
                .containsOnlyOnce("<ins>doce</ins>");
    }

    @Test
    void aBallotTakesOnlyStepsThatCanBeReworkedAndCanBeChanged() {
        for (String step : List.of("submit-milestone", "justify-gaps", "map-cluster")) {
            assertThat(api.call(422, member(0), "PUT /api" + round + "/ballot", returning(VAGUE, step))
                            .at("/errors/0/field")
                            .asString())
                    .isEqualTo("steps");
        }
        vote(0, returning(VAGUE, HYPOTHESIS));
        assertThat(texts(vote(0, returning(VAGUE, ACTORS)).at("/roll/0/ballot/steps")))
                .containsExactly(ACTORS);
        assertThat(api.page(member(0), round)).containsPattern("value=\"identify-actors\"[^>]*checked");
        assertThat(api.get(stage.director(), "/api/initiatives/" + stage.initiative() + "/history?limit=100")
                        .toString())
                .contains("council.ballot-changed")
                .doesNotContain("\"steps\"");

        api.call(
                422,
                member(0),
                "PUT /api" + round + "/ballot",
                Map.of("data", Map.of("vote", "APPROVE", "steps", List.of(ACTORS))));
        // Without script, the page still sends the steps that were ticked before.
        Answer.of(
                mvc,
                302,
                post(round + "/ballot")
                        .with(as.visitor(member(0)))
                        .with(csrf())
                        .param("vote", "APPROVE")
                        .param("steps", ACTORS));
        assertThat(api.get(member(0), "/api" + round).at("/roll/0/ballot/steps"))
                .hasToString("[]");
        assertThat(differences()).isEmpty();
    }

    @Test
    void aMemberWhoWasRecusedDoesNotReadTheEarlierAnswers(
            @Autowired ReadDossier read, @Autowired FrozenDossiers frozen) {
        vote(2, returning(NO_UNIVERSITY, ACTORS));
        api.call(200, member(2), "POST /api" + round + "/recusals", Map.of("grounds", "Soy socia de Telares"));
        vote(0, returning(VAGUE, HYPOTHESIS));
        vote(1, returning(VAGUE, HYPOTHESIS));
        assertThat(byStep()).isEqualTo(Map.of(HYPOTHESIS, List.of(VAGUE)));
        assertThat(api.get(member(2), "/api" + round).toString()).doesNotContain(HYPOTHESIS);
        fixture.work(stage);
        reworkHypothesis();
        submit();

        DossierView second = fixture.as(
                member(2), () -> read.frozen(frozen.of(stage.initiative()).get(1)));
        assertThat(second.remarks().get(0).steps())
                .singleElement()
                .matches(it -> it.changed() == null && it.changes().isEmpty());
        assertThat(differences()).isEmpty();
    }

    @Test
    void aVoteByPhoneNamesStepsAndBallotsKeepThemThroughACancelledSession() {
        UUID secretary = fixture.member(stage, "SECRETARY");
        String seat = council.seats().get(1).toString();
        assertThat(api.page(secretary, round)).contains("name=\"steps\" value=\"identify-actors\"");
        api.call(
                422,
                secretary,
                "POST /api" + round + "/phoned-votes",
                Map.of("seat", seat, "vote", "RETURN", "grounds", VAGUE, "steps", List.of("map-cluster")));
        Answer.of(
                mvc,
                302,
                post(round + "/phoned-votes")
                        .with(as.visitor(secretary))
                        .with(csrf())
                        .param("seat", seat)
                        .param("vote", "RETURN")
                        .param("grounds", NO_UNIVERSITY)
                        .param("steps", ACTORS, HYPOTHESIS));
        assertThat(api.page(member(1), round)).contains("Pasos señalados: Formular");
        vote(0, returning(VAGUE, HYPOTHESIS));

        String session = sessions.convened(secretary, council.body());
        api.call(200, secretary, "POST " + session + "/cancel", Map.of("grounds", "No hay sala disponible"));
        api.call(200, secretary, "POST /api" + openRound() + "/phoned-votes", Map.of("seat", seat, "told", true));
        api.call(200, member(0), "POST /api" + openRound() + "/close", Map.of());

        assertThat(byStep())
                .isEqualTo(Map.of(HYPOTHESIS, List.of(VAGUE, NO_UNIVERSITY), ACTORS, List.of(NO_UNIVERSITY)));
        assertThat(differences()).isEmpty();
    }

    @Test
    void aShowOfHandsNamesStepsAndForgedOnesAreDetected() {
        String point = openInSession(false);
        List<String> rows = IntStream.range(
                        0,
                        api.get(member(0), point + "/show-of-hands")
                                .at("/data/hands")
                                .size())
                .mapToObj(String::valueOf)
                .toList();
        api.call(
                200,
                member(0),
                "POST " + point + "/show-of-hands",
                Map.of(
                        "data",
                        Map.of(
                                "everybody",
                                "RETURN",
                                "grounds",
                                VAGUE,
                                "steps",
                                List.of(HYPOTHESIS),
                                "sharedBy",
                                rows)));
        api.call(200, member(0), "POST " + point + "/count", null);
        assertThat(byStep()).isEqualTo(Map.of(HYPOTHESIS, List.of(VAGUE)));
        assertThat(differences()).isEmpty();

        forgeSteps();
        assertThat(differences()).containsOnly("steps", "remarks");
    }

    @Test
    void theRemarkOfAMemberWhoApprovedComesLastAndIsLabelled() {
        vote(0, Map.of("data", Map.of("vote", "APPROVE", "grounds", "Está bien así")));
        vote(1, returning(VAGUE, HYPOTHESIS));
        vote(2, returning(NO_UNIVERSITY, ACTORS));

        List<Remarks.Numbered> saved = remarks.on(stage.initiative(), Phase.MOBILISATION, 1);
        assertThat(saved).extracting(Remarks.Numbered::remark).containsExactly(VAGUE, NO_UNIVERSITY, "Está bien así");
        assertThat(saved)
                .extracting(it -> it.institution().endsWith(" · Voto disidente"))
                .containsExactly(false, false, true);
        assertThat(differences()).isEmpty();
    }

    @Test
    void eachHandNamesItsOwnSteps() {
        String hands = openInSession(false) + "/show-of-hands";
        List<Map<String, ?>> rows = new ArrayList<>(
                Collections.nCopies(api.get(member(0), hands).at("/data/hands").size(), Map.of()));
        rows.set(0, Map.of("vote", "RETURN", "grounds", VAGUE, "steps", List.of(HYPOTHESIS)));
        rows.set(1, Map.of("vote", "RETURN", "grounds", NO_UNIVERSITY, "steps", List.of(ACTORS)));
        api.call(200, member(0), "POST " + hands, Map.of("data", Map.of("hands", rows)));

        rows.set(0, Map.of("vote", "RETURN"));
        rows.set(1, Map.of("vote", "RETURN", "steps", List.of()));
        api.call(200, member(0), "POST " + hands, Map.of("data", Map.of("hands", rows)));

        JsonNode stored = api.get(member(0), hands).at("/data/hands");
        assertThat(stored.findValuesAsString("grounds")).containsExactly(VAGUE, NO_UNIVERSITY);
        assertThat(stored.at("/0/steps/0").asString()).isEqualTo(HYPOTHESIS);
        assertThat(stored.at("/1/steps")).isEmpty();
    }

    @Test
    void aRemarkWithoutStepsKeepsItsReleasedFingerprint() {
        remarks.save(
                stage.initiative(), Phase.STRATEGY, 1, List.of(new Remarks.Numbered(1, "Gremio", "Falta", List.of())));
        assertThat(remarks.fingerprint(stage.initiative(), Phase.STRATEGY, 1))
                .isEqualTo(DigestUtils.sha256Hex("[[1, \"Gremio\", \"Falta\"]]"));

        fixture.council(stage, Vote.RETURN);
        forgeSteps();
        assertThat(differences()).containsOnly("steps", "remarks");
    }

    @Test
    void secretStepsStayWithTheAnonymousReasons() {
        openInSession(true);
        api.call(200, member(0), "POST " + votingTask(0) + "/complete", returning(VAGUE, HYPOTHESIS));
        vote(1, Map.of("data", Map.of("vote", "RETURN", "steps", List.of(ACTORS))));
        JsonNode closed = vote(2, returning(NO_UNIVERSITY));

        assertThat(byStep())
                .isEqualTo(Map.of(HYPOTHESIS, List.of(VAGUE), ACTORS, List.of("Señaló pasos, sin escribir razones.")));
        assertThat(texts(closed.path("secretGrounds"))).containsExactly(NO_UNIVERSITY, VAGUE);
        assertThat(api.page(stage.director(), round))
                .containsSubsequence(
                        NO_UNIVERSITY, VAGUE, "señalados: Formular", "Señaló pasos", "señalados: Identificar");
        assertThat(jdbc.sql(
                                "SELECT b::text || r.secret_votes FROM council_ballot b JOIN council_round r ON r.id = b.round WHERE '/rounds/' || r.id = ?")
                        .param(round)
                        .query(String.class)
                        .list())
                .hasSize(3)
                .noneMatch(it -> it.contains(HYPOTHESIS) || it.contains(ACTORS));
        assertThat(differences()).isEmpty();

        jdbc.sql("UPDATE council_round SET secret_steps = NULL WHERE '/rounds/' || id = ?")
                .param(round)
                .update();
        assertThat(differences()).containsExactly("secretSteps");
    }

    @Test
    void anOutvotedSecretBallotLeavesNoSteps() {
        openInSession(true);
        vote(0, returning(VAGUE, HYPOTHESIS));
        vote(1, Map.of("data", Map.of("vote", "APPROVE")));
        vote(2, Map.of("data", Map.of("vote", "APPROVE")));

        assertThat(api.get(stage.director(), "/api" + round).toString())
                .contains(VAGUE)
                .doesNotContain(HYPOTHESIS);
    }

    /** Returns the path of the agenda point. */
    private String openInSession(boolean secret) {
        UUID secretary = fixture.member(stage, "SECRETARY");
        String session = sessions.convened(secretary, council.body());
        api.call(
                200,
                secretary,
                "POST " + session + "/agenda",
                Map.of("points", List.of(Map.of("number", 1, "secret", secret))));
        clock.moveTo(sessions.planned(session, secretary));
        sessions.ok(secretary, post(session + "/attendance"), sessions.attendance(3, "0", "1", "2"));
        api.call(200, secretary, "POST " + session + "/items/1/open", null);
        round = openRound();
        return session + "/items/1";
    }

    private void forgeSteps() {
        String forged = "[\"convene-actors\"]";
        jdbc.sql("UPDATE council_ballot SET steps = ? WHERE '/rounds/' || round = ?")
                .params(forged, round)
                .update();
        jdbc.sql("UPDATE creation_remark SET steps = ? WHERE initiative = ?")
                .params(forged, stage.initiative())
                .update();
    }

    private List<String> differences() {
        return records.compare().stream()
                .filter(it -> it.stream().equals("initiative:" + stage.initiative()))
                .map(Difference::field)
                .toList();
    }

    private void reworkHypothesis() {
        fixture.work(stage, task(HYPOTHESIS), data -> data.put("whyHere", whyHere("doce")));
    }

    private static String whyHere(String firms) {
        return "La región tiene " + firms
                + " empresas que exportan desde hace años, y proveedores que conocen bien el oficio.";
    }

    private void submit() {
        fixture.completeAllSteps(stage);
        round = openRound();
    }

    private String openRound() {
        return "/rounds/" + fixture.openRound(stage).id();
    }

    private JsonNode vote(int member, Object ballot) {
        return api.call(200, member(member), "PUT /api" + round + "/ballot", ballot);
    }

    private static Object returning(String grounds, String... steps) {
        return Map.of("data", Map.of("vote", "RETURN", "grounds", grounds, "steps", List.of(steps)));
    }

    private String votingTask(int member) {
        return api.get(member(member), "/api/tasks")
                .path("items")
                .valueStream()
                .filter(it -> it.path("form").asString().equals("vote-on-milestone"))
                .map(it -> "/api/tasks/" + it.path("id").asString())
                .findFirst()
                .orElseThrow();
    }

    private TaskView task(String form) {
        return fixture.open(stage).stream()
                .filter(it -> it.form().equals(form))
                .findFirst()
                .orElseThrow();
    }

    private String taskPage(String form) {
        return api.page(stage.director(), "/tasks/" + task(form).id());
    }

    private String dossier(String extension) {
        return "/initiatives/" + stage.initiative() + "/dossier" + extension + "?phase=MOBILISATION";
    }

    private byte[] download(String path) {
        return Answer.bytes(mvc, 200, get(path).with(as.person(member(2))));
    }

    private Map<String, List<String>> byStep() {
        return remarks.byStep(stage.initiative(), Phase.MOBILISATION);
    }

    private UUID member(int index) {
        return council.members().get(index);
    }

    private static List<String> texts(JsonNode array) {
        return array.valueStream().map(JsonNode::asString).toList();
    }
}
