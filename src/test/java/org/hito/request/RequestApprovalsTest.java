package org.hito.request;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.hito.testing.RequestModelBuilder.AMOUNT;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.delete;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.patch;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import org.hito.council.item.FrozenText;
import org.hito.council.round.Round;
import org.hito.council.rule.Vote;
import org.hito.council.session.SessionClient;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.identity.People;
import org.hito.modelling.editor.GuidedEditor;
import org.hito.testing.Answer;
import org.hito.testing.Api;
import org.hito.testing.As;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.hito.testing.ReleaseTestBase;
import org.hito.testing.RequestModelBuilder;
import org.hito.testing.TestClock;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.web.servlet.MockMvc;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Tests that the approval of a request covers its final answers, and comes from somebody who did not write them. */
@AtDepth(Depth.CI)
class RequestApprovalsTest extends ReleaseTestBase {

    private static final int SMALL = 1_000_000;
    private static final int LARGE = 90_000_000;
    private static final JsonMapper JSON = JsonMapper.shared();

    @Autowired
    JdbcClient jdbc;

    @Autowired
    SessionClient sessions;

    @Autowired
    ApplicationContext context;

    private Stage stage;
    private UUID director;
    private UUID requester;
    private UUID secretary;

    /** Keeps the release between tests, because each activation takes seconds. */
    @Override
    @BeforeEach
    protected void restoreStandardRelease() {
        if (!releases.ownFiles(releases.active().id()).containsKey(shortcut().file())) {
            Map<String, String> files = new TreeMap<>();
            Stream.of(shortcut(), editable(), fourEyes(), parallel(), quoted(), eachSecretary())
                    .forEach(it -> files.putAll(it.texts()));
            files.putAll(guidedWithOldFlaw());
            files.putAll(sharedForm());
            activate(files);
        }
        stage = creation.registered();
        director = stage.director();
        requester = join("PROFESSIONAL");
        secretary = join("SECRETARY");
    }

    /** The director's correction goes straight back to her, past the legal review. */
    private static RequestModelBuilder shortcut() {
        return new RequestModelBuilder("shortcut")
                .review("Legal", "secretary")
                .review("Boss", "director")
                .correction("Correct")
                .vote("Vote")
                .end("Yes")
                .end("No")
                .flows("Start > Legal", "Legal? > No", "Legal? > Boss : legal == 'APPROVE'")
                .flows("Boss? > Correct", "Boss? > Vote : boss == 'APPROVE'", "Correct > Boss")
                .flows("Vote? > No", "Vote? > Yes : councilApproved");
    }

    private static RequestModelBuilder editable() {
        return new RequestModelBuilder("editable")
                .review("Boss", "director", AMOUNT)
                .correction("Correct")
                .gateway("Limit")
                .vote("Vote")
                .end("Yes")
                .end("No")
                .flows("Start > Boss", "Boss? > Correct", "Boss? > Limit : boss == 'APPROVE'", "Correct > Boss")
                .flows("Limit > Yes", "Limit > Vote : amount > 5000000")
                .flows("Vote? > No", "Vote? > Yes : councilApproved");
    }

    /** The price is first entered in a review, and can be changed after the vote. */
    private static RequestModelBuilder quoted() {
        String price = "{'type':'number','key':'price','label':'Precio','decimalDigits':0}";
        return new RequestModelBuilder("quoted")
                .review("Boss", "director", price)
                .vote("Vote")
                .task("Pay", "professional", price)
                .end("Yes")
                .end("No")
                .flows("Start > Boss", "Boss? > No", "Boss? > Vote : boss == 'APPROVE'")
                .flows("Vote? > No", "Vote? > Pay : councilApproved", "Pay > Yes");
    }

    private static Map<String, String> sharedForm() {
        RequestModelBuilder drawn = new RequestModelBuilder("shared")
                .review("First", "director")
                .review("Second", "secretary")
                .end("Yes")
                .end("No")
                .flows(
                        "Start > First",
                        "First? > No",
                        "First? > Second : first == 'APPROVE'",
                        "Second? > No",
                        "Second? > Yes : first == 'APPROVE'");
        Map<String, String> files = drawn.texts();
        files.remove("forms/requests/shared-second.form");
        files.computeIfPresent(drawn.file(), (name, model) -> model.replace("shared-second", "shared-first"));
        return files;
    }

    private static RequestModelBuilder eachSecretary() {
        return new RequestModelBuilder("each")
                .task("Sign", "secretary", "{'type':'checkbox','key':'signed','label':'Firmo'}")
                .forEachMember("Sign")
                .end("Yes")
                .flows("Start > Sign", "Sign > Yes");
    }

    private static RequestModelBuilder fourEyes() {
        return new RequestModelBuilder("four-eyes")
                .review("First", "director,secretary")
                .review("Second", "director,secretary")
                .property("Second", "differentFrom", "First")
                .parallel("Split")
                .end("Yes1")
                .end("Yes2")
                .terminate("No")
                .flows("Start > Split", "Split > First", "Split > Second", "First? > No", "Second? > No")
                .flows("First? > Yes1 : first == 'APPROVE'", "Second? > Yes2 : second == 'APPROVE'");
    }

    private static RequestModelBuilder parallel() {
        return new RequestModelBuilder("parallel")
                .parallel("Split")
                .review("Legal", "secretary")
                .vote("Vote")
                .end("Yes1")
                .end("Yes2")
                .terminate("No")
                .flows("Start > Split", "Split > Legal", "Split > Vote", "Legal? > No", "Vote? > No")
                .flows("Legal? > Yes1 : legal == 'APPROVE'", "Vote? > Yes2 : councilApproved");
    }

    /** As earlier releases of the editor drew a review above a limit. */
    private static Map<String, String> guidedWithOldFlaw() {
        GuidedEditor editor = new GuidedEditor();
        String model = editor.createRequest(
                "{name:'Convenio',starters:['professional'],review:'ABOVE',reviewLimit:5,who:'director',vote:'NEVER'}");
        Map<String, String> files = new TreeMap<>();
        editor.files().forEach((name, content) -> files.put(name, new String(content, UTF_8)));
        files.put(
                model,
                files.get(model)
                        .replace(
                                "sourceRef=\"UserTask_CorrectReview\" targetRef=\"Gateway_NeedsReview\"",
                                "sourceRef=\"UserTask_CorrectReview\" targetRef=\"UserTask_Review\""));
        return files;
    }

    @Test
    void aReviewOfOtherAnswersIsShownAsOutdatedAlsoToTheCouncil() {
        String path = start(requester, "shortcut", SMALL);
        complete(secretary, "shortcut-legal", Map.of("legal", "APPROVE"));
        complete(director, "shortcut-boss", Map.of("boss", "BACK", "comment", "Falta el anexo"));
        assertThat(outdatedSteps(requester, path)).isEmpty();

        complete(requester, "shortcut-start", Map.of("purpose", "Feria", "amount", LARGE));

        assertThat(outdatedSteps(requester, path)).containsExactly("Legal", "Boss");
        assertThat(form(director, "shortcut-boss").path("data")).isEmpty();
        assertThat(page(director, "/tasks/" + taskId(director, "shortcut-boss")))
                .contains("Revisión desactualizada", "Antes: 1.000.000", "Después: 90.000.000");
        complete(director, "shortcut-boss", Map.of("boss", "APPROVE"));
        Round round = creation.openRound(stage);
        UUID chair = creation.chair(stage);
        assertThat(round.item().text()).contains("Valor: 90.000.000", "las respuestas cambiaron después: Legal");
        assertThat(outdatedSteps(chair, path)).containsExactly("Legal");
        assertThat(page(chair, round.item().papers().get(0).href())).contains("Antes: 1.000.000");
    }

    @ParameterizedTest
    @ValueSource(strings = {"{}", "{\"amount\":null}", "{\"amount\":90000000}"})
    void aRepeatedFieldIsPrefilledAndLeavingItErasesNothing(String sent) {
        String path = start(requester, "editable", LARGE);
        assertThat(form(director, "editable-boss").at("/data/amount").asInt()).isEqualTo(LARGE);

        complete(director, "editable-boss", JSON.readTree(sent).asObject().put("boss", "APPROVE"));

        assertThat(read(requester, "/api" + path).path("holders").toString()).contains("El consejo");
        assertThat(page(requester, "/inbox")).doesNotContain("cambió su solicitud");
    }

    @Test
    void aReviewersChangeIsShownWithBothValuesAndTheRequesterIsTold() {
        String path = start(requester, "editable", LARGE);

        complete(director, "editable-boss", Map.of("boss", "APPROVE", "amount", SMALL));

        JsonNode ended = read(requester, "/api" + path);
        assertThat(ended.path("outcome").asString()).isEqualTo("Yes");
        assertThat(outdatedSteps(requester, path)).isEmpty();
        assertThat(ended.at("/steps/0/changedSince/0/author")).isEqualTo(ended.at("/steps/1/author"));
        assertThat(page(requester, path)).contains("Antes: 90.000.000", "Después: 1.000.000");
        assertThat(page(requester, "/inbox")).contains("cambió su solicitud", "90.000.000 → 1.000.000");
    }

    @Test
    void aCorrectionStartsWithTheReviewersChangeAndTheReviewerMayStillApprove() {
        start(requester, "editable", LARGE);
        complete(director, "editable-boss", Map.of("boss", "BACK", "amount", SMALL));

        assertThat(form(requester, "editable-start").at("/data/amount").asInt()).isEqualTo(SMALL);
        complete(requester, "editable-start", Map.of("purpose", "Feria", "amount", SMALL));
        assertThat(task(director, "editable-boss")).isPresent();
    }

    @Test
    void whoeverCorrectsForALeaverNeitherReviewsNorVotes() {
        String path = start(requester, "editable", SMALL);
        complete(director, "editable-boss", Map.of("boss", "BACK"));
        leave(requester, "PROFESSIONAL");
        UUID chair = creation.chair(stage);

        complete(director, "editable-start", Map.of("purpose", "Feria", "amount", LARGE));

        assertThat(task(director, "editable-boss")).isEmpty();
        assertThat(listed(chair)).hasSize(1);
        send(404, director, "/api/tasks/" + taskId(chair, "editable-boss") + "/complete", Map.of("data", Map.of()));
        complete(chair, "editable-boss", Map.of("boss", "APPROVE"));
        assertThat(read(director, "/api" + path).path("votes")).hasSize(1);
    }

    @Test
    void aPriceThatIsRaisedAfterTheVoteOutdatesItsReviewAndTheVoteOnItsOwnPage() {
        String path = start(secretary, "quoted", SMALL);
        complete(director, "quoted-boss", Map.of("boss", "APPROVE", "price", 2_000_000));
        Round round = creation.openRound(stage);
        assertThat(FrozenText.firstList(round.item().text())).endsWith("Precio: 2.000.000");
        creation.council(stage, Vote.APPROVE);
        assertThat(form(requester, "quoted-pay").at("/data/price").asInt()).isEqualTo(2_000_000);

        complete(requester, "quoted-pay", Map.of("price", LARGE));

        UUID chair = creation.chair(stage);
        assertThat(outdatedSteps(secretary, path)).containsExactly("Boss");
        assertThat(read(chair, "/api/rounds/" + round.id()).path("outdated").asBoolean())
                .isTrue();
        assertThat(page(chair, "/rounds/" + round.id()))
                .contains("Votación desactualizada")
                .doesNotContain("90.000.000");
    }

    @Test
    void aSecretaryRecordsNoVotesByPhoneOnHerOwnRequest() {
        start(secretary, "editable", LARGE);
        complete(director, "editable-boss", Map.of("boss", "APPROVE"));
        Round round = creation.openRound(stage);
        String votes = "/api/rounds/" + round.id() + "/phoned-votes";
        Map<String, Object> vote = Map.of("seat", round.roll().get(0).seat(), "vote", "APPROVE");

        assertThat(send(403, secretary, votes, vote).toString()).contains("presentó o corrigió esta solicitud");

        send(200, join("SECRETARY"), votes, vote);
    }

    @Test
    void theRequestsPageLetsTheDirectorReleaseAClaimedReview() {
        String path = start(requester, "four-eyes", SMALL);
        String task = "/tasks/" + taskId(secretary, "four-eyes-first");
        send(200, secretary, "/api" + task + "/claim", Map.of());

        assertThat(page(director, path)).contains(task + "/release");
        assertThat(page(requester, path)).doesNotContain(task + "/release");
    }

    @Test
    void atASessionTheChairRecordsTheHandsOnTheSecretarysRequest() {
        start(secretary, "editable", LARGE);
        complete(director, "editable-boss", Map.of("boss", "APPROVE"));
        Round round = creation.openRound(stage);
        int seats = round.roll().size();
        String session = sessions.convened(secretary, round.item().body());
        clock.moveTo(sessions.planned(session, secretary));
        send(
                200,
                secretary,
                session + "/attendance",
                Map.of("data", Map.of("seats", Collections.nCopies(seats, Map.of("mode", "IN_PERSON")))));
        String point = session + "/items/"
                + read(secretary, session)
                        .path("agenda")
                        .valueStream()
                        .filter(it -> it.path("item")
                                .asString("")
                                .equals(round.item().id().toString()))
                        .findFirst()
                        .orElseThrow()
                        .path("number")
                        .asInt();
        send(403, secretary, point + "/unanimous-hands", Map.of());
        send(200, secretary, point + "/open", Map.of());
        Map<String, Object> hands =
                Map.of("data", Map.of("hands", Collections.nCopies(seats, Map.of("vote", "APPROVE"))));

        assertThat(send(403, secretary, point + "/show-of-hands", hands).toString())
                .contains("presentó o corrigió esta solicitud");

        send(
                403,
                secretary,
                session + "/attendance",
                Map.of("data", Map.of("seats", Collections.nCopies(seats, Map.of("mode", "ABSENT")))));
        assertThat(send(
                                409,
                                creation.chair(stage),
                                "/api/rounds/" + creation.openRound(stage).id() + "/consent",
                                Map.of())
                        .toString())
                .contains("el silencio no puede aprobarla");
        send(200, creation.chair(stage), point + "/show-of-hands", hands);
        send(200, secretary, session + "/close", Map.of());
    }

    @Test
    void twoReviewsThatShareAFormAreBothShown() {
        String path = start(requester, "shared", SMALL);

        complete(director, "shared-first", Map.of("first", "APPROVE"));
        complete(secretary, "shared-first", Map.of("first", "APPROVE"));

        assertThat(read(requester, "/api" + path)
                        .path("steps")
                        .valueStream()
                        .map(it -> it.path("title").asString()))
                .containsExactly("Start", "First", "First");
    }

    @Test
    void aMemberDoesNotAlsoAnswerForOneWhoseAccountWasClosed() {
        UUID leaver = join("SECRETARY");
        start(requester, "each", LARGE);
        complete(secretary, "each-sign", Map.of("signed", true));

        Answer.of(
                mvc,
                200,
                patch("/api/people/" + leaver).with(as.person(creation.person("admin", "ADMINISTRATOR"))),
                "{\"enabled\":false}");

        assertThat(task(secretary, "each-sign")).isEmpty();
        assertThat(task(director, "each-sign")).isEmpty();
        complete(creation.chair(stage), "each-sign", Map.of("signed", true));
    }

    @Test
    void aStepWithoutAnotherHolderGoesToTheDirectorAndTheRequestSaysSo() {
        useATeamWithOneSecretary();
        String path = start(secretary, "shortcut", LARGE);

        assertThat(task(director, "shortcut-legal")).isPresent();
        assertThat(page(secretary, path)).contains("nadie más que pudiera hacerlos: Legal.");
    }

    @Test
    void onePersonCannotDoTwoStepsThatNeedDifferentPeopleInEitherOrder() {
        String path = start(requester, "four-eyes", SMALL);
        String first = taskId(director, "four-eyes-first");

        complete(director, "four-eyes-second", Map.of("second", "APPROVE"));

        send(404, director, "/api/tasks/" + first + "/complete", Map.of("data", Map.of("first", "APPROVE")));
        complete(secretary, "four-eyes-first", Map.of("first", "APPROVE"));
        assertThat(read(requester, "/api" + path).path("outcome").asString()).isEqualTo("Yes");
    }

    @Test
    void aDirectorDoesNotInheritTheReviewOfSomebodyWhomSheRemoves() {
        useATeamWithOneSecretary();
        start(requester, "shortcut", LARGE);
        String username =
                context.getBean(People.class).find(secretary).orElseThrow().username();

        new Api(context.getBean(MockMvc.class), context.getBean(As.class))
                .call(204, director, "DELETE /api/initiatives/" + stage.initiative() + "/team/" + username, Map.of());
        assertThat(task(director, "shortcut-legal")).isEmpty();
        assertThat(task(creation.chair(stage), "shortcut-legal")).isPresent();

        start(requester, "shortcut", LARGE);
        assertThat(task(director, "shortcut-legal")).isEmpty();
        assertThat(task(join("SECRETARY"), "shortcut-legal")).isPresent();
    }

    @Test
    void aDirectorDoesNotInheritTheReviewOfSomebodyWhoseAccountIsClosed() {
        useATeamWithOneSecretary();
        start(requester, "shortcut", LARGE);
        assertThat(task(secretary, "shortcut-legal")).isPresent();

        new Api(context.getBean(MockMvc.class), context.getBean(As.class))
                .call(
                        200,
                        creation.person("admin", "ADMINISTRATOR"),
                        "PATCH /api/people/" + secretary,
                        Map.of("enabled", false));

        assertThat(task(director, "shortcut-legal")).isEmpty();
        assertThat(task(creation.chair(stage), "shortcut-legal")).isPresent();
    }

    @Test
    void anActingDirectorDoesNotReviewTheDirectorsRequest() {
        start(director, "editable", LARGE);

        Map<String, Object> acting = Map.of(
                "kind",
                "STAND_IN",
                "person",
                "colleague-" + requester,
                "until",
                TestClock.today().plusDays(20).toString(),
                "grounds",
                "Vacaciones");
        send(200, director, "/api/initiatives/" + stage.initiative() + "/direction", Map.of("data", acting));

        assertThat(task(requester, "editable-boss")).isEmpty();
        assertThat(task(creation.chair(stage), "editable-boss")).isPresent();
    }

    @Test
    void aRequesterCannotSetBallotsAsideByMovingHerRequestToASession() {
        start(secretary, "editable", LARGE);
        complete(director, "editable-boss", Map.of("boss", "APPROVE"));
        Round round = creation.openRound(stage);
        new Api(mvc, as)
                .call(
                        200,
                        creation.chair(stage),
                        "PUT /api/rounds/" + round.id() + "/ballot",
                        Map.of("data", Map.of("vote", "REJECT", "grounds", "Es demasiado caro")));

        assertThatThrownBy(() -> sessions.convened(secretary, round.item().body()))
                .hasMessageContaining("ya empezó a votar");
        assertThat(creation.openRound(stage).id()).isEqualTo(round.id());
    }

    @RepeatedTest(5)
    void onePersonCannotDoBothStepsAtTheSameMoment() {
        start(requester, "four-eyes", SMALL);
        Map<String, String> tasks =
                Map.of("first", taskId(director, "four-eyes-first"), "second", taskId(director, "four-eyes-second"));
        CyclicBarrier together = new CyclicBarrier(tasks.size());
        ExecutorService threads = Executors.newFixedThreadPool(tasks.size());
        List<CompletableFuture<Integer>> statuses = tasks.entrySet().stream()
                .map(it -> CompletableFuture.supplyAsync(
                        () -> approveAfter(together, it.getValue(), it.getKey()), threads))
                .toList();
        threads.shutdown();

        assertThat(statuses.stream().map(CompletableFuture::join)).containsExactlyInAnyOrder(200, 404);
    }

    private int approveAfter(CyclicBarrier together, String task, String key) {
        try {
            together.await();
            return mvc.perform(post("/api/tasks/" + task + "/complete")
                            .with(as.person(director))
                            .contentType("application/json")
                            .content("{\"data\":{\"" + key + "\":\"APPROVE\"}}"))
                    .andReturn()
                    .getResponse()
                    .getStatus();
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    @Test
    void aFirstNoEndsTheOtherReview() {
        String path = start(requester, "four-eyes", SMALL);

        complete(director, "four-eyes-first", Map.of("first", "DENY"));

        assertThat(read(requester, "/api" + path).path("outcome").asString()).isEqualTo("No");
        assertThat(task(secretary, "four-eyes-second")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aTerminateEndWithdrawsTheVote(boolean adjourned) {
        String path = start(requester, "parallel", SMALL);
        Round round = creation.openRound(stage);
        if (adjourned) {
            send(200, creation.chair(stage), "/api/rounds/" + round.id() + "/adjourn", Map.of("grounds", "Luego"));
        }

        complete(secretary, "parallel-legal", Map.of("legal", "DENY"));

        JsonNode ended = read(requester, "/api" + path);
        assertThat(ended.path("outcome").asString()).isEqualTo("No");
        assertThat(ended.at("/votes/0/status").asString()).isEqualTo("WITHDRAWN");
        assertThat(jdbc.sql("SELECT state FROM inbox_task WHERE business_key = ?")
                        .param(round.item().id().toString())
                        .query(String.class)
                        .list())
                .isNotEmpty()
                .doesNotContain("OPEN");
    }

    @Test
    void theCouncilsNoEndsAParallelReview() {
        String path = start(requester, "parallel", SMALL);

        creation.council(stage, Vote.REJECT);

        assertThat(read(requester, "/api" + path).at("/votes/0/decision").asString())
                .isEqualTo("REJECTED");
        assertThat(task(secretary, "parallel-legal")).isEmpty();
    }

    @Test
    void theListSaysWhoHoldsARequestAndThatItIsOverdue() {
        String path = start(requester, "editable", SMALL);
        JsonNode listed = listed(requester).get(0);
        assertThat(listed.path("overdue").asBoolean()).isFalse();
        assertThat(listed(creation.chair(stage))).isEmpty();

        clock.advance(Duration.ofDays(14));

        assertThat(page(requester, "/initiatives/" + stage.initiative() + "/requests"))
                .contains(listed.at("/holders/0").asString(), "Atrasada");
        assertThat(page(requester, path)).contains("Atrasada", "Venció el");
        complete(director, "editable-boss", Map.of("boss", "APPROVE", "amount", LARGE));
        assertThat(listed(creation.chair(stage))).hasSize(1);
    }

    @Test
    void theAdministratorIsToldOfTheOldFlawAndGetsTheCorrectedDraft() {
        UUID admin = creation.person("admin", "ADMINISTRATOR");
        String active = "/model-releases/" + releases.active().id();
        assertThat(page(admin, "/model-releases"))
                .contains("topes y revisiones: Convenio (no admite solicitudes nuevas");
        assertThat(read(requester, "/api/request-types").path("items").findValuesAsString("type"))
                .contains("shortcut")
                .doesNotContain("request-convenio");
        assertThat(page(admin, active + "/changes")).contains("Caminos que evitan una aprobación", "data-flows=");

        JsonNode draft = send(201, admin, "/api" + active + "/restart-requests", Map.of());

        assertThat(draft.path("problems")).isEmpty();
        assertThat(draft.path("warnings").findValuesAsString("file"))
                .containsExactly(quoted().file(), shortcut().file());
        send(409, admin, "/api/model-releases/" + draft.path("id").asString() + "/restart-requests", Map.of());
    }

    /** The tests share a council, so its members also see the requests of other initiatives. */
    private List<JsonNode> listed(UUID reader) {
        return read(reader, "/api/requests")
                .path("items")
                .valueStream()
                .filter(it -> it.path("initiative")
                        .asString()
                        .equals(stage.initiative().toString()))
                .toList();
    }

    private List<String> outdatedSteps(UUID reader, String path) {
        return read(reader, "/api" + path)
                .path("steps")
                .valueStream()
                .filter(it -> it.path("outdated").asBoolean())
                .map(it -> it.path("title").asString())
                .toList();
    }

    /** In the usual team, the other secretary would keep the review. */
    private void useATeamWithOneSecretary() {
        stage = creation.registered();
        director = stage.director();
        requester = join("PROFESSIONAL");
        secretary = creation.member(stage, "SECRETARY");
    }

    private UUID join(String role) {
        UUID person = creation.person("colleague", role);
        send(201, director, team(), Map.of("person", "colleague-" + person, "role", role));
        return person;
    }

    private void leave(UUID person, String role) {
        Answer.of(
                mvc,
                204,
                delete(team() + "/colleague-" + person + "?role=" + role).with(as.person(director)));
    }

    private String team() {
        return "/api/initiatives/" + stage.initiative() + "/team";
    }

    /** Returns the path of its page. */
    private String start(UUID person, String type, int amount) {
        Map<String, Object> data = Map.of("purpose", "Feria", "amount", amount);
        return "/requests/"
                + send(
                                201,
                                person,
                                "/api/requests",
                                Map.of("type", type, "initiative", stage.initiative(), "data", data))
                        .path("id")
                        .asString();
    }

    private void complete(UUID person, String form, Object data) {
        send(200, person, "/api/tasks/" + taskId(person, form) + "/complete", Map.of("data", data));
    }

    private JsonNode form(UUID person, String form) {
        return read(person, "/api/tasks/" + taskId(person, form) + "/form");
    }

    private String taskId(UUID person, String form) {
        return task(person, form).orElseThrow().path("id").asString();
    }

    private Optional<JsonNode> task(UUID person, String form) {
        return read(person, "/api/tasks?initiative=" + stage.initiative())
                .path("items")
                .valueStream()
                .filter(it -> it.path("form").asString().equals(form))
                .findFirst();
    }

    private JsonNode send(int status, UUID person, String path, Map<String, Object> body) {
        return JSON.readTree(Answer.of(mvc, status, post(path).with(as.person(person)), JSON.writeValueAsString(body)));
    }

    private JsonNode read(UUID person, String path) {
        return JSON.readTree(Answer.of(mvc, 200, get(path).with(as.person(person))));
    }

    private String page(UUID person, String path) {
        return Answer.of(mvc, 200, get(path).with(as.visitor(person)));
    }
}
