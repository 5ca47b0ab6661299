package org.hito.council.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.groups.Tuple.tuple;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.delete;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import com.jayway.jsonpath.JsonPath;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.hito.audit.Difference;
import org.hito.audit.RecordCheck;
import org.hito.council.round.CouncilFixture;
import org.hito.council.round.CouncilFixture.SubmittedMilestone;
import org.hito.council.rule.Vote;
import org.hito.platform.MovableClock;
import org.hito.testing.Answer;
import org.hito.testing.As;
import org.hito.testing.CouncilCommands;
import org.hito.testing.HitoTest;
import org.hito.testing.RowLocks;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.transaction.support.TransactionTemplate;

/** Tests what is shown for a matter that was left undecided by its session or past its date. */
@HitoTest
class PassedByTest {

    private static final String EARLY = "¿Comenzarla antes de la hora?";

    @Autowired
    CouncilFixture fixture;

    @Autowired
    SessionClient client;

    @Autowired
    CouncilCommands councils;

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

    @Autowired
    TransactionTemplate transaction;

    @Test
    void ballotsCarriedOverFromASessionMatchTheAuditLog() {
        SubmittedMilestone council = fixture.council(5);
        UUID secretary = fixture.secretary(council);
        fixture.vote(council, 1, Vote.REJECT);
        fixture.vote(council, 1, Vote.APPROVE);
        fixture.vote(council, 2, Vote.APPROVE);
        fixture.run(
                council.members().get(3),
                () -> councils.recuse(fixture.last(council).id(), "Es de su empresa"));
        passedBy(council, secretary);
        passedBy(council, secretary);
        fixture.vote(council, 2, Vote.RETURN);

        UUID round = fixture.last(council).id();
        assertThat(fixture.last(council).tally().cast()).isEqualTo(2);
        assertThat(differences(council)).isEmpty();
        assertThat(page(council.director(), "/initiatives/" + council.initiative() + "/history"))
                .contains("y los votos ya emitidos: 2");

        rewrite(round, council.seats().get(1), Vote.ABSTAIN);
        assertThat(differences(council))
                .extracting(Difference::trail, Difference::table, Difference::path)
                .containsExactly(tuple("APPROVE", "ABSTAIN", "/rounds/" + round));
        rewrite(round, council.seats().get(1), Vote.APPROVE);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aClosedInitiativeLeavesTheAgenda(boolean begun) {
        SubmittedMilestone council = fixture.council(3);
        UUID secretary = fixture.secretary(council);
        String session = client.convened(secretary, council.body());
        if (begun) {
            client.ok(secretary, post(session + "/attendance"), client.attendance(3, "0", "1", "2"));
        }

        client.ok(
                council.director(),
                post("/api/initiatives/" + council.initiative() + "/withdraw"),
                "{\"grounds\":\"Nadie la sostiene\"}");

        String agenda = client.text(secretary, get(session));
        assertThat(JsonPath.<List<String>>read(agenda, "$.agenda[?(@.initiative.id)].status"))
                .containsExactly("LEFT_OUT");
        assertThat(agenda).doesNotContain("Nadie la sostiene");
        assertThat(differences(council)).isEmpty();
    }

    @Test
    void aChairWhoLosesHerSeatAtThatMomentConvenesNothing() {
        SubmittedMilestone council = fixture.council(3);
        fixture.secretary(council);
        UUID administrator = fixture.person("admin", "ADMINISTRATOR");
        String plan = "{\"data\":" + client.filled(council.chair(), council.body()) + "}";
        String holder =
                "/api/bodies/" + council.body() + "/seats/" + council.seats().get(0) + "/holder";

        CompletableFuture<String> refusal = transaction.execute(status -> {
            client.ok(administrator, delete(holder), null);
            CompletableFuture<String> started = CompletableFuture.supplyAsync(
                    () -> client.refused(403, council.chair(), post("/api/sessions"), plan));
            RowLocks.awaitWaiter(jdbc);
            return started;
        });

        assertThat(refusal).succeedsWithin(Duration.ofMinutes(1)).asString().contains("Una sesión la convoca");
    }

    @Test
    void closingWaitsForASessionBeforeItLocksTheRounds() {
        SubmittedMilestone council = fixture.council(3);
        String session = client.convened(fixture.secretary(council), council.body());
        UUID round = fixture.last(council).id();

        CompletableFuture<Void> closing = transaction.execute(status -> {
            jdbc.sql("SELECT id FROM council_session WHERE id = ?::uuid FOR UPDATE")
                    .param(client.id(session))
                    .query(row -> {});
            CompletableFuture<Void> started = CompletableFuture.runAsync(() -> client.ok(
                    council.director(),
                    post("/api/initiatives/" + council.initiative() + "/withdraw"),
                    "{\"grounds\":\"Nadie la sostiene\"}"));
            RowLocks.awaitWaiter(jdbc);
            assertThat(jdbc.sql("SELECT id FROM council_round WHERE id = ? FOR UPDATE SKIP LOCKED")
                            .param(round)
                            .query(UUID.class)
                            .list())
                    .as("the round, which a change of the session locks next")
                    .containsExactly(round);
            return started;
        });

        assertThat(closing).succeedsWithin(Duration.ofMinutes(1));
    }

    @Test
    void confirmationsNameTheSession() {
        SubmittedMilestone council = fixture.council(3);
        UUID secretary = fixture.secretary(council);
        String session = "/sessions/" + client.id(client.convened(secretary, council.body()));

        for (String action : List.of("/cancel", "/close")) {
            assertThat(Answer.of(
                            mvc,
                            200,
                            post(session + action).param("_confirmed", "").with(as.visitor(secretary))))
                    .contains("id=\"confirmation\"", "Sesión del ");
        }
    }

    @Test
    void thePointOfAnInitiativeOnHoldSaysWhyItCannotBeOpened() {
        SubmittedMilestone council = fixture.council(3);
        UUID secretary = fixture.secretary(council);
        String session = client.convened(secretary, council.body());
        client.ok(secretary, post(session + "/attendance"), client.attendance(3, "0", "1", "2"));

        client.ok(
                council.director(),
                post("/api/initiatives/" + council.initiative() + "/hold"),
                "{\"grounds\":\"Faltan recursos\"}");

        assertThat(Answer.of(mvc, 200, get(session.substring("/api".length())).with(as.visitor(secretary))))
                .contains("La iniciativa está en pausa")
                .doesNotContain("Abrir la votación");
    }

    @Test
    void sessionRemindersDisappearOnceTheyNoLongerApply() {
        SubmittedMilestone council = fixture.council(3);
        UUID secretary = fixture.secretary(council);
        String session = client.convened(secretary, council.body());
        assertThat(page(council.chair(), "/inbox")).contains(": sesión el ");
        assertThat(page(secretary, "/sessions/" + client.id(session))).contains(EARLY);

        client.ok(secretary, post(session + "/attendance"), client.attendance(3, "0", "1", "2"));
        assertThat(page(secretary, "/sessions/" + client.id(session))).doesNotContain(EARLY);
        client.ok(secretary, post(session + "/close"), "{}");

        assertThat(page(council.chair(), "/inbox")).doesNotContain(": sesión el ");
    }

    @Test
    void anExpiredDeadlineToResumeIsShownAsExpired() {
        SubmittedMilestone council = fixture.council(3);
        fixture.run(
                council.chair(), () -> councils.adjourn(fixture.last(council).id(), "Falta un estudio", null));
        assertThat(page(council.chair(), "/")).contains("a más tardar el").doesNotContain("El plazo para retomarlo");

        clock.advance(Duration.ofDays(20));

        assertThat(page(council.chair(), "/")).contains("El plazo para retomarlo terminó el");
    }

    /** Holds a session that has the matter on its agenda but ends without discussing it. */
    private void passedBy(SubmittedMilestone council, UUID secretary) {
        String session = client.convened(secretary, council.body());
        client.ok(secretary, post(session + "/attendance"), client.attendance(5, "0", "1", "2", "3", "4"));
        client.ok(secretary, post(session + "/close"), "{}");
    }

    private void rewrite(UUID round, UUID seat, Vote vote) {
        jdbc.sql("UPDATE council_ballot SET vote = ? WHERE round = ? AND seat = ?")
                .params(vote.name(), round, seat)
                .update();
    }

    private List<Difference> differences(SubmittedMilestone council) {
        return records.compare().stream()
                .filter(it -> it.stream().equals("initiative:" + council.initiative()))
                .toList();
    }

    private String page(UUID reader, String path) {
        return Answer.of(mvc, 200, get(path).with(as.visitor(reader)));
    }
}
