package org.hito.council.session.recordedvote;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.hito.audit.Difference;
import org.hito.audit.RecordCheck;
import org.hito.council.round.CouncilFixture;
import org.hito.council.round.CouncilFixture.SubmittedMilestone;
import org.hito.council.round.RoundAccess;
import org.hito.council.round.lifecycle.CloseRound;
import org.hito.council.round.recordedvote.PhonedVotes;
import org.hito.council.rule.Vote;
import org.hito.council.session.SessionClient;
import org.hito.identity.token.Tokens;
import org.hito.initiative.InitiativeStatus;
import org.hito.notification.Mail;
import org.hito.notification.MailTest;
import org.hito.notification.Mailbox;
import org.hito.platform.MovableClock;
import org.hito.testing.Api;
import org.hito.testing.As;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.hito.workflow.task.pending.InAppNotifications;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.transaction.support.TransactionTemplate;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Checks that a member learns of every vote in her name, and that her objection stays and is found. */
@MailTest
class RecordedVoteTest {

    private static final String WHY = "Nadie me llamó";

    @Autowired
    CouncilFixture fixture;

    @Autowired
    Mailbox mailbox;

    @Autowired
    MovableClock clock;

    @Autowired
    InAppNotifications notifications;

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Autowired
    Tokens tokens;

    @Autowired
    JdbcClient jdbc;

    private Api api;
    private SubmittedMilestone council;
    private UUID secretary;

    @BeforeEach
    void submit() {
        api = new Api(mvc, as);
        council = fixture.council(5);
        secretary = fixture.secretary(council);
    }

    @Test
    void theMemberIsMailedAndNobodyErasesHerObjection() {
        mailbox.create(member(1));
        assertThat(phone(200, 1).at("/0/reachableByMail").asBoolean()).isTrue();
        assertThat(mails(1))
                .anySatisfy(it -> assertThat(it).contains("Voto registrado: Aprobar", "Lo registró", round()));
        assertThat(api.page(member(1), round())).contains("Se registró un voto a su nombre");

        object(200, 1);

        assertThat(phone(409, 1).path("detail").asString()).contains("objetó");
        assertThat(notices(member(1))).doesNotContain("council.vote-phoned");
        assertThat(api.page(member(2), round()))
                .contains("El voto objetado no cuenta")
                .doesNotContain(WHY);
        List.of(0, 2, 3).forEach(it -> fixture.vote(council, it, Vote.APPROVE));
        assertThat(fixture.last(council).tally().cast()).isEqualTo(3);
        assertThat(api.page(member(2), round())).contains(WHY);
        assertThat(read().path("lateObjections")).isEmpty();
        object(409, 1);
    }

    @Test
    @AtDepth(Depth.CI)
    void theMailCannotBeSwitchedOffAndTheSecretaryLearnsIfItFails() {
        for (String frequency : List.of("NEVER", "DAILY")) {
            api.call(400, member(1), "PUT /api/me/notifications", Map.of("kinds", Map.of("RECORDED_VOTE", frequency)));
        }
        assertThat(phone(200, 2).at("/0/reachableByMail").asBoolean(true)).isFalse();
        assertThat(api.page(secretary, round())).contains("avísele por otro medio");

        mailbox.create(member(1));
        phone(200, 1);
        mailbox.rejectWaiting();

        assertThat(notices(secretary)).contains("council.vote-not-mailed");
        assertThat(phoned().findValuesAsString("blocksClosing")).containsExactly("true", "true");
        close(409);
    }

    @Test
    void fourPhoneVotesCloseNothingUntilTheirMailsHaveLeft() {
        List<Integer> four = List.of(1, 2, 3, 4);
        four.forEach(it -> mailbox.create(member(it)));
        four.forEach(it -> phone(200, it));

        assertThat(close(409).path("detail").asString()).contains("aún no se les avisó");
        String lastDay = read().path("deadline").asString().substring(0, 10);
        assertThat(api.call(
                                409,
                                council.chair(),
                                "POST /api" + round() + "/deadline",
                                Map.of("date", lastDay, "time", "06:00", "grounds", "Hay prisa"))
                        .path("detail")
                        .asString())
                .contains("aún no se les avisó");
        assertThat(phoned()).hasSize(4).allSatisfy(it -> {
            assertThat(it.path("vote").isNull()).isTrue();
            assertThat(it.path("told").isNull()).isTrue();
        });
        assertThat(api.page(council.chair(), round()))
                .contains("Aún no se le ha avisado")
                .doesNotContain("Cerrar ahora", "Ya le avisé");

        assertThat(mails(1)).isNotEmpty();

        assertThat(phoned().findValuesAsString("told")).containsExactly("BY_MAIL", "BY_MAIL", "BY_MAIL", "BY_MAIL");
        close(200);
        assertThat(read().at("/tally/cast").asInt()).isEqualTo(4);
    }

    @Test
    void aSettledVoteClosesWhenTheLastMailLeaves() {
        mailbox.create(member(1));
        settleWithUntoldPhoneVote();

        mails(1);

        assertThat(read().path("endedBy").asString()).isEqualTo("SETTLED");
        assertThat(read().at("/tally/cast").asInt()).isEqualTo(4);
        assertThat(fixture.openTasks(council)).isZero();
    }

    @Test
    void withoutAMailOnlyTheRecorderConfirmsAndThatIsAudited() {
        settleWithUntoldPhoneVote();
        assertThat(mails(1)).isEmpty();
        told(403, fixture.secretary(council), 1);
        told(403, council.chair(), 1);
        told(409, secretary, 4);
        assertThat(api.page(secretary, round())).contains("Ya le avisé a");

        told(200, secretary, 1);

        assertThat(read().path("outcome").asString()).isEqualTo("APPROVED");
        assertThat(fixture.auditEvents(council)).containsOnlyOnce("council.vote-phoned-told");
    }

    @Test
    void anObjectionEndsTheWait() {
        settleWithUntoldPhoneVote();

        object(200, 1);

        assertThat(read().path("outcome").asString()).isEqualTo("APPROVED");
        assertThat(read().at("/tally/cast").asInt()).isEqualTo(3);
    }

    @Test
    void theDeadlineDoesNotWait(@Autowired CloseRound closeRound, @Autowired TransactionTemplate transaction) {
        List.of(1, 2, 3).forEach(it -> phone(200, it));
        clock.moveTo(fixture.last(council).deadline().plusSeconds(1));

        transaction.executeWithoutResult(
                status -> closeRound.byProcess(fixture.last(council).item().id()));

        assertThat(read().path("outcome").asString()).isEqualTo("APPROVED");
    }

    @Test
    void aReplacedPhoneVoteSaysSoAndNeedsANewNotice(@Autowired PhonedVotes votes) {
        phone(200, 1);
        told(200, secretary, 1);
        UUID id = fixture.last(council).id();
        Instant first = votes.of(id).get(0).at();
        clock.advance(Duration.ofMinutes(1));

        phone(200, 1);
        // The mail about the first vote leaves only now.
        votes.recordTold(id, member(1), Vote.APPROVE, first, PhonedVotes.Told.BY_MAIL);

        close(409);
        assertThat(fixture.auditEvents(council)).containsOnlyOnce("council.vote-phoned-again");
        assertThat(api.page(member(1), round())).contains("Reemplaza un voto por teléfono anterior");
        assertThat(api.page(member(1), "/"))
                .containsSubsequence("Se registró un voto a su nombre", "objételo", "votes-title")
                .containsOnlyOnce("objételo");

        fixture.vote(council, 1, Vote.RETURN);

        assertThat(phoned().at("/0/replacedByBallot").asBoolean()).isTrue();
        assertThat(api.page(secretary, round()))
                .contains("Reemplazado por un voto")
                .doesNotContain("Ya le avisé");
        assertThat(api.page(member(1), "/")).doesNotContain("objételo");
        close(200);
    }

    @Test
    void theChairsNoticeOpensAMatterAboutTheDisputedDecision() {
        decideByPhone(1, 2, 3);
        String form = "/bodies/" + council.body() + "/sessions/new/"
                + fixture.last(council).id();
        assertThat(api.page(council.chair(), round())).doesNotContain(form);

        object(200, 1);

        assertThat(api.page(council.chair(), "/")).contains(form);
        assertThat(api.page(council.chair(), round())).contains(form);
        assertThat(api.page(council.chair(), form))
                .contains("Votos objetados en «", "no habría habido quórum", "que la ratifique");
        api.call(
                403,
                member(2),
                "GET /api/forms/convene-session?about=" + fixture.last(council).id(),
                null);
        api.call(
                404,
                council.chair(),
                "DELETE /api/bodies/" + council.body() + "/agendas/"
                        + fixture.last(council).id(),
                null);
        assertThat(read().path("outcome").asString()).isEqualTo("APPROVED");
    }

    @Test
    void aRecusalExtendsToTheMatterThatRatifiesTheDecisionInOtherWords(@Autowired RoundAccess access) {
        api.call(200, member(4), "POST /api" + round() + "/recusals", Map.of("grounds", "Mi entidad se beneficia"));
        decideByPhone(1, 2, 3);
        object(200, 1);
        ObjectNode data = api.get(
                        secretary,
                        "/api/forms/convene-session?about="
                                + fixture.last(council).id())
                .path("data")
                .asObject();
        data.put("minutes", 90).put("mode", "MIXED").put("place", "Sala 3");
        data.withArray("others")
                .get(0)
                .asObject()
                .put("title", "Confirmar lo decidido")
                .put("text", "Se pide confirmarlo");
        data.withArray("others").addObject().put("title", "Sede de la feria").put("text", "Se pide decidirla");

        api.call(201, secretary, "POST /api/sessions", Map.of("data", data));

        assertThat(motionsClosedTo(member(4), access)).containsExactly("Confirmar lo decidido");
    }

    @Test
    void aRecusalExtendsToTheProposedRatificationAndToOneThatIsAddedLater(@Autowired RoundAccess access) {
        api.call(200, member(4), "POST /api" + round() + "/recusals", Map.of("grounds", "Mi entidad se beneficia"));
        decideByPhone(1, 2, 3);
        object(200, 1);
        String disputed = fixture.last(council).id().toString();
        ObjectNode data = api.get(secretary, "/api/forms/convene-session?about=" + disputed)
                .path("data")
                .asObject();
        data.put("minutes", 90).put("mode", "MIXED").put("place", "Sala 3");
        ObjectNode proposed = data.withArray("others").get(0).asObject();
        proposed.remove("ratifies");
        String session = "/sessions/"
                + api.call(201, secretary, "POST /api/sessions", Map.of("data", data))
                        .path("id")
                        .asString();
        assertThat(api.page(secretary, session)).contains("name=\"ratifies\"", "value=\"" + disputed + "\"");
        String add = "POST /api" + session + "/items";

        api.call(200, secretary, add, Map.of("title", "Confirmar", "text", "Se pide", "ratifies", disputed));
        api.call(200, secretary, add, Map.of("title", "Sede de la feria", "text", "Se pide decidirla"));
        api.call(422, secretary, add, Map.of("title", "Otro", "text", "Se pide", "ratifies", council.body()));

        assertThat(motionsClosedTo(member(4), access))
                .containsExactlyInAnyOrder(proposed.path("title").asString(), "Confirmar");
    }

    private List<String> motionsClosedTo(UUID member, RoundAccess access) {
        return jdbc
                .sql("SELECT id, title FROM council_item WHERE body = ? AND type = 'MOTION'")
                .param(council.body())
                .query((row, _) -> Map.entry(row.getObject("id", UUID.class), row.getString("title")))
                .list()
                .stream()
                .filter(it -> access.isRecused(member, it.getKey()))
                .map(Map.Entry::getValue)
                .toList();
    }

    @Test
    void aLateObjectionChangesNoResultAndIsShownWithTheDecision() {
        mailbox.create(council.chair());
        decideByPhone(1, 2, 3);
        String minutes = "/minutes/"
                + api.call(
                                201,
                                secretary,
                                "POST /api/minutes/votes/"
                                        + fixture.last(council).id(),
                                Map.of())
                        .path("id")
                        .asString();
        UUID auditor = fixture.person("auditor", "AUDITOR");
        assertThat(flags(auditor, "PHONE_VOTES")).contains(council.initiative().toString());
        assertThat(api.page(member(1), round())).contains("puede objetarlo hasta");

        object(200, 1);
        object(409, 1);
        object(409, 4);

        String noQuorum = "Sin él, no habría habido quórum";
        assertThat(read().path("outcome").asString()).isEqualTo("APPROVED");
        assertThat(read().at("/tally/cast").asInt()).isEqualTo(3);
        assertThat(read().at("/lateObjections/0/grounds").asString()).isEqualTo(WHY);
        for (String page : List.of(
                round(),
                "/decisions?body=" + council.body(),
                "/initiatives/" + council.initiative() + "/council",
                "/bodies/" + council.body(),
                minutes)) {
            assertThat(api.page(auditor, page)).as(page).contains(noQuorum);
        }
        assertThat(api.get(secretary, "/api" + minutes).path("text").toString()).contains(WHY, noQuorum);
        assertThat(api.get(auditor, "/api/decisions/" + fixture.last(council).id())
                        .path("recordedByOthers")
                        .asInt())
                .isEqualTo(3);
        assertThat(api.page(auditor, "/decisions/export?format=csv&body=" + council.body()))
                .contains("recorded_by_others", "\"3\",\"1\",\"QUORUM\"");
        assertThat(flags(auditor, "LATE_OBJECTION"))
                .contains(council.initiative().toString());
        assertThat(notices(council.chair())).contains("council.decision-disputed");
        assertThat(notices(council.director())).contains("council.own-matter-disputed");
        assertThat(mails(0)).anySatisfy(it -> assertThat(it).contains(noQuorum, "lleve el asunto al consejo"));
    }

    @Test
    @AtDepth(Depth.CI)
    void theTamperCheckFindsALateObjectionThatNobodyMade(@Autowired RecordCheck records) {
        decideByPhone(1, 2, 3);
        // The end of the initiative does not take the right to object away.
        fixture.status(council.initiative(), InitiativeStatus.CLOSED);
        object(200, 1);
        Supplier<List<Difference>> differences =
                () -> records.differences(it -> it.name().equals("vote-objection"));
        assertThat(differences.get()).isEmpty();

        jdbc.sql(
                        "INSERT INTO council_objection (id, round, seat, person, grounds, at, late) VALUES (?, ?, ?, ?, 'Falsa', now(), true)")
                .params(
                        UUID.randomUUID(),
                        fixture.last(council).id(),
                        council.seats().get(2),
                        member(2))
                .update();

        assertThat(differences.get())
                .extracting(Difference::field)
                .containsExactlyInAnyOrder("objection", "objectedAt", "actor");
    }

    @Test
    @AtDepth(Depth.CI)
    void aVoteThatDecidedNothingIsNoRedFlagAndCanBeDisputedForThirtyDays() {
        phone(200, 1);
        phone(200, 2);
        List.of(1, 2).forEach(it -> told(200, secretary, it));
        List.of(0, 3, 4).forEach(it -> fixture.vote(council, it, Vote.APPROVE));
        Instant closed = clock.instant();
        assertThat(flags(fixture.person("auditor", "AUDITOR"), "PHONE_VOTES"))
                .doesNotContain(council.initiative().toString());

        clock.moveTo(closed.plus(Duration.ofDays(30)));
        assertThat(notices(member(2))).contains("council.vote-phoned");
        object(200, 1);
        assertThat(read().at("/dispute/dependence").asString()).isEqualTo("NONE");
        assertThat(notices(council.chair())).doesNotContain("council.decision-disputed");

        clock.moveTo(closed.plus(Duration.ofDays(31)));
        assertThat(notices(member(2))).doesNotContain("council.vote-phoned");
        assertThat(object(409, 2).path("detail").asString()).contains("30 días");
    }

    @Test
    @AtDepth(Depth.CI)
    void handsAreMailedAtTheEndAndOneThatIsStillDisputedIsShownAsLate() {
        mailbox.create(member(2));
        mailbox.create(member(3));
        SessionClient client = new SessionClient(mvc, tokens, jdbc, JsonMapper.shared());
        String session = client.convened(secretary, council.body());
        clock.moveTo(client.planned(session, secretary));
        client.ok(secretary, post(session + "/attendance"), client.attendance(5, "0", "1", "2", "3"));
        api.call(200, secretary, "POST " + session + "/items/1/open", null);
        Map<String, Object> hands = Map.of("data", Map.of("everybody", "APPROVE"));
        api.call(200, secretary, "POST " + session + "/items/1/show-of-hands", hands);
        api.call(200, member(1), "POST " + session + "/items/1/objections", Map.of("grounds", "No levanté la mano"));
        api.call(
                200,
                secretary,
                "POST " + session + "/items/1/show-of-hands",
                Map.of("data", Map.of("hands", Collections.nCopies(4, Map.of("vote", "APPROVE")))));
        api.call(200, member(1), "POST " + session + "/items/1/objections", Map.of("grounds", "Insisto en que no"));
        api.call(
                200,
                secretary,
                "POST " + session + "/items/1/show-of-hands",
                Map.of(
                        "data",
                        Map.of(
                                "hands",
                                List.of(
                                        Map.of(),
                                        Map.of("vote", "APPROVE"),
                                        Map.of(),
                                        Map.of("vote", "RETURN", "grounds", "Falta la sede")))));
        api.call(409, secretary, "POST " + session + "/items/1/count", null);
        api.call(200, council.chair(), "POST " + session + "/items/1/count", null);
        api.call(200, secretary, "POST " + session + "/close", Map.of("data", Map.of()));

        assertThat(String.join(" ", mails(3))).contains("A su nombre se anotó: «Falta la sede»");
        assertThat(read().path("objections").findValuesAsString("grounds"))
                .containsExactly("No levanté la mano", "Insisto en que no");
        assertThat(read().path("lateObjections").findValuesAsString("grounds")).containsExactly("Insisto en que no");
        assertThat(flags(fixture.person("auditor", "AUDITOR"), "LATE_OBJECTION"))
                .contains(council.initiative().toString());
        assertThat(mails(2))
                .filteredOn(it -> it.contains("a mano alzada"))
                .singleElement()
                .asString()
                .contains("Aprobar (lo registró");
        assertThat(notices(member(2))).contains("council.hands-recorded");
        assertThat(api.page(member(2), session.substring("/api".length())))
                .contains("Votos registrados a su nombre", "Un voto registrado fue objetado");
        object(200, 2);
        assertThat(read().at("/dispute/votes").asInt()).isEqualTo(2);
        assertThat(notices(member(2))).doesNotContain("council.hands-recorded");
    }

    @Test
    @AtDepth(Depth.CI)
    void aVoteThatReturnsFromASessionKeepsItsObjectionsAndTellsItsMembersAgain() {
        mailbox.create(member(2));
        phone(200, 1);
        phone(200, 2);
        object(200, 1);
        SessionClient client = new SessionClient(mvc, tokens, jdbc, JsonMapper.shared());
        String session = client.convened(secretary, council.body());

        api.call(200, secretary, "POST " + session + "/cancel", Map.of("grounds", "No hay sala"));

        assertThat(fixture.last(council).number()).isEqualTo(2);
        phone(409, 1);
        assertThat(notices(member(2))).contains("council.vote-phoned");
        assertThat(mails(2)).anySatisfy(it -> assertThat(it).contains("Voto registrado", round()));
    }

    private void decideByPhone(int... seats) {
        IntStream.of(seats).forEach(it -> phone(200, it));
        IntStream.of(seats).forEach(it -> told(200, secretary, it));
        api.call(200, council.chair(), "POST /api" + round() + "/close", Map.of("grounds", "Ya votaron"));
    }

    private void settleWithUntoldPhoneVote() {
        phone(200, 1);
        List.of(0, 2, 3).forEach(it -> fixture.vote(council, it, Vote.APPROVE));
        assertThat(fixture.last(council).tally().settled()).isTrue();
        assertThat(fixture.last(council).open()).isTrue();
    }

    private JsonNode close(int status) {
        return api.call(status, council.chair(), "POST /api" + round() + "/close", Map.of());
    }

    private JsonNode phoned() {
        return api.get(council.chair(), "/api" + round() + "/phoned-votes");
    }

    private void told(int status, UUID by, int seat) {
        api.call(
                status,
                by,
                "POST /api" + round() + "/phoned-votes",
                Map.of("seat", council.seats().get(seat), "told", true));
    }

    private JsonNode phone(int status, int seat) {
        return api.call(
                status,
                secretary,
                "POST /api" + round() + "/phoned-votes",
                Map.of("seat", council.seats().get(seat), "vote", "APPROVE"));
    }

    private JsonNode object(int status, int seat) {
        return api.call(
                status, member(seat), "POST /api" + round() + "/phoned-votes/objection", Map.of("grounds", WHY));
    }

    private String flags(UUID auditor, String kind) {
        return api.get(auditor, "/api/audit/clues?clue=" + kind).toString();
    }

    private List<String> mails(int seat) {
        return mailbox.of(member(seat)).stream().map(Mail::plain).toList();
    }

    private List<String> notices(UUID person) {
        return fixture.as(
                person,
                () -> notifications.mine(20).stream()
                        .map(InAppNotifications.InAppNotification::event)
                        .toList());
    }

    private JsonNode read() {
        return api.get(council.chair(), "/api" + round());
    }

    private String round() {
        return "/rounds/" + fixture.last(council).id();
    }

    private UUID member(int seat) {
        return council.members().get(seat);
    }
}
