package org.hito.council.election;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.delete;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.put;

import com.jayway.jsonpath.JsonPath;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.hito.council.body.Bodies;
import org.hito.council.round.CouncilFixture;
import org.hito.council.round.CouncilFixture.SubmittedMilestone;
import org.hito.council.round.Round;
import org.hito.council.round.RoundStatus;
import org.hito.council.rule.Outcome;
import org.hito.council.rule.Rules;
import org.hito.council.session.SessionClient;
import org.hito.platform.MovableClock;
import org.hito.platform.community.CommunityCalendar;
import org.hito.testing.HitoTest;
import org.hito.testing.RowLocks;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.support.TransactionTemplate;

/** Tests elections and votes between alternatives through the REST API. */
@HitoTest
class ElectionTest {

    private static final String CHAIR = """
            {"data":{"title":"Presidencia","text":"Elegir a quien preside","about":"CHAIR","candidates":["%s","%s"],
              "from":"%s","by":"MOST_VOTES","tie":"NOBODY","way":"SESSION"}}
            """;

    private static final String PLACES = """
            {"data":{"title":"Sedes de la feria","text":"Elegir dos sedes","about":"OTHER","places":2,
              "options":[{"name":"Plaza Mayor","note":"Cabe todo"},{"name":"Itagüí"},{"name":"%s"}],
              "by":"MAJORITY","tie":"CHAIR","way":"WRITING"}}
            """;

    @Autowired
    CouncilFixture fixture;

    @Autowired
    SessionClient client;

    @Autowired
    Bodies bodies;

    @Autowired
    CommunityCalendar calendar;

    @Autowired
    MovableClock clock;

    @Test
    void chairElectedInASessionTakesOfficeOnTheGivenDate() {
        SubmittedMilestone council = fixture.council(5);
        UUID secretary = fixture.secretary(council);
        UUID elected = council.members().get(2);
        String asked = CHAIR.formatted(
                council.seats().get(1), council.seats().get(2), calendar.today().plusDays(60));
        client.refused(403, elected, post("/api/bodies/" + council.body() + "/choices"), asked);

        UUID item = UUID.fromString(JsonPath.read(
                client.refused(201, secretary, post("/api/bodies/" + council.body() + "/choices"), asked), "$.item"));
        var agenda = client.filled(secretary, council.body());
        agenda.putArray("items").add(item.toString());
        String session = client.convened(secretary, agenda);
        clock.moveTo(client.planned(session, secretary));
        client.ok(secretary, post(session + "/attendance"), client.attendance(5, "0", "1", "2", "3", "4"));
        client.ok(secretary, post(session + "/items/1/open"), null);
        String round = "/api/rounds/" + fixture.last(item).id();
        assertThat(client.tasks(elected)).contains("choose-among");
        client.refused(422, elected, put(round + "/ballot"), "{\"data\":{\"vote\":\"APPROVE\"}}");
        List<String> marks = List.of("1", "2", "2", "0");
        for (int member = 0; member < marks.size(); member++) {
            choose(council.members().get(member), round, marks.get(member));
        }
        assertThat(fixture.last(item).open())
                .as("the last vote could still tie")
                .isTrue();
        client.refused(409, council.chair(), post(session + "/items/1/unanimous-hands"), null);
        String hands = client.ok(
                council.chair(),
                post(session + "/items/1/show-of-hands"),
                "{\"data\":{\"everybody\":\"2\",\"hands\":[{}]}}");
        assertThat(JsonPath.<List<String>>read(hands, "$.agenda[0].hands[*].option"))
                .as("of the one who had not voted")
                .singleElement()
                .asString()
                .contains("Entidad 3");
        client.ok(secretary, post(session + "/items/1/count"), null);

        String told = client.ok(elected, get(round), null);
        assertThat(JsonPath.<String>read(told, "$.outcome")).isEqualTo("APPROVED");
        assertThat(JsonPath.<List<String>>read(told, "$.chosen"))
                .singleElement()
                .asString()
                .contains("Entidad 3");
        assertThat(JsonPath.<List<Integer>>read(told, "$.choice.options[*].votes"))
                .containsExactly(1, 3);
        assertThat(bodies.chairedBy(council.chair())).contains(council.body());
        client.ok(secretary, post(session + "/close"), "{}");
        assertThat(minutes(session, secretary)).contains("Se eligió a ", " para ejercer la presidencia a partir del ");
        clock.advance(Duration.ofDays(61));
        assertThat(bodies.chairedBy(council.chair())).isEmpty();
        assertThat(bodies.chairedBy(elected)).containsExactly(council.body());
        assertThat(client.auditLogOf(council.body()))
                .contains("council.choice-cast", "council.choice-by-hand", "council.chair-elected");
    }

    @Test
    void aCandidateWhoLosesHerSeatAtThatMomentIsRefused(
            @Autowired TransactionTemplate transaction, @Autowired JdbcClient jdbc) {
        SubmittedMilestone council = fixture.council(5);
        UUID secretary = fixture.secretary(council);
        UUID administrator = fixture.person("admin", "ADMINISTRATOR");
        String body = "/api/bodies/" + council.body();
        String asked = CHAIR.formatted(
                council.seats().get(1), council.seats().get(2), calendar.today().plusDays(60));

        CompletableFuture<String> refusal = transaction.execute(status -> {
            client.ok(administrator, delete(body + "/seats/" + council.seats().get(2) + "/holder"), null);
            CompletableFuture<String> started =
                    CompletableFuture.supplyAsync(() -> client.refused(422, secretary, post(body + "/choices"), asked));
            RowLocks.awaitWaiter(jdbc);
            return started;
        });

        assertThat(refusal).succeedsWithin(Duration.ofMinutes(1)).asString().contains("\"candidates\"");
    }

    @Test
    void minutesOfASecretElectionShowTheResultButNoRunningCount() {
        SubmittedMilestone council = fixture.council(5, Rules.secretBallot(), List.of());
        UUID secretary = fixture.secretary(council);
        String asked = CHAIR.formatted(
                        council.seats().get(1),
                        council.seats().get(2),
                        calendar.today().plusDays(60))
                .replace("Elegir a quien preside", "Elegir\\n• Dos años\\n• Dos años\\n• Sin sueldo\\n• Sin suplente");
        UUID item = UUID.fromString(JsonPath.read(
                client.refused(201, secretary, post("/api/bodies/" + council.body() + "/choices"), asked), "$.item"));
        var agenda = client.filled(secretary, council.body());
        agenda.putArray("items").add(item.toString());
        String session = client.convened(secretary, agenda);
        client.ok(secretary, post(session + "/agenda"), "{\"points\":[{\"number\":1,\"secret\":true}]}");
        clock.moveTo(client.planned(session, secretary));
        client.ok(secretary, post(session + "/attendance"), client.attendance(5, "0", "1", "2", "3", "4"));
        client.ok(secretary, post(session + "/items/1/open"), null);
        List<String> marks = List.of("1", "2", "2", "1", "2");
        for (int member = 0; member < marks.size(); member++) {
            choose(
                    council.members().get(member),
                    "/api/rounds/" + fixture.last(item).id(),
                    marks.get(member));
        }
        client.ok(secretary, post(session + "/close"), "{}");

        assertThat(minutes(session, secretary))
                .containsOnlyOnce("• Dos años")
                .contains("El conteo se muestra al cierre", " para ejercer la presidencia a partir del ")
                .contains("En blanco")
                .doesNotContain("Hasta ahora", "no se elegiría", "Abstención");
    }

    private String minutes(String session, UUID reader) {
        String found = client.ok(reader, get("/api/minutes?session=" + client.id(session)), null);
        return client.ok(reader, get("/api/minutes/" + JsonPath.read(found, "$.items[0].id")), null);
    }

    @Test
    void writtenVoteElectsSeveralOptionsIfTheRuleAllowsIt() {
        SubmittedMilestone strict = fixture.council(3);
        String asked = PLACES.formatted("Rionegro");
        client.refused(422, fixture.secretary(strict), post("/api/bodies/" + strict.body() + "/choices"), asked);
        SubmittedMilestone council = fixture.council(3, Rules.choicesInWriting(), List.of());
        UUID secretary = fixture.secretary(council);
        String path = "/api/bodies/" + council.body() + "/choices";
        assertThat(client.refused(422, secretary, post(path), PLACES.formatted("plaza mayor")))
                .contains("options[2].name");

        String made = client.refused(201, secretary, post(path), asked);
        String round = "/api/rounds/" + JsonPath.<String>read(made, "$.round");
        UUID item = UUID.fromString(JsonPath.read(made, "$.item"));
        String marks = "{\"data\":{\"chosen\":[%s]}}";
        client.refused(422, council.chair(), put(round + "/ballot"), marks.formatted("\"1\",\"2\",\"3\""));
        client.refused(422, council.chair(), put(round + "/ballot"), marks.formatted("\"1\",\"0\""));
        client.ok(council.chair(), put(round + "/ballot"), marks.formatted("\"1\",\"3\""));
        client.ok(council.members().get(1), put(round + "/ballot"), marks.formatted("\"1\",\"2\""));
        client.ok(council.members().get(1), put(round + "/ballot"), marks.formatted("\"2\""));
        client.ok(council.members().get(2), put(round + "/ballot"), marks.formatted("\"1\",\"3\""));

        Round closed = fixture.last(item);
        assertThat(closed.end().status()).isEqualTo(RoundStatus.CLOSED);
        assertThat(closed.end().outcome()).isEqualTo(Outcome.APPROVED);
        assertThat(closed.chosen()).containsExactly("Plaza Mayor", "Rionegro");
        assertThat(JsonPath.<List<String>>read(
                        client.ok(council.chair(), get("/api/decisions/" + closed.id()), null), "$.chosen"))
                .containsExactly("Plaza Mayor", "Rionegro");
        assertThat(client.text(council.chair(), get("/api/decisions/export?format=csv&body=" + council.body())))
                .contains("Plaza Mayor; Rionegro");
    }

    @Test
    void tiedElectionIsProposedForTheNextAgenda() {
        SubmittedMilestone council = fixture.council(4);
        UUID secretary = fixture.secretary(council);
        String asked = CHAIR.formatted(
                council.seats().get(1), council.seats().get(2), calendar.today().plusDays(60));
        String made = client.refused(201, secretary, post("/api/bodies/" + council.body() + "/choices"), asked);
        UUID item = UUID.fromString(JsonPath.read(made, "$.item"));
        var agenda = client.filled(secretary, council.body());
        agenda.putArray("items").add(item.toString());
        String session = client.convened(secretary, agenda);
        assertThat(JsonPath.<List<String>>read(
                        client.ok(council.chair(), get(session), null), "$.agenda[0].choice.options[*].name"))
                .as("told before anybody votes")
                .hasSize(2);
        clock.moveTo(client.planned(session, secretary));
        client.ok(secretary, post(session + "/attendance"), client.attendance(4, "0", "1", "2", "3"));
        client.ok(secretary, post(session + "/items/1/open"), null);
        List<String> marks = List.of("1", "2", "2", "1");
        String round = "/api/rounds/" + fixture.last(item).id();
        for (int member = 0; member < marks.size(); member++) {
            choose(council.members().get(member), round, marks.get(member));
        }

        assertThat(fixture.last(item).end().outcome()).isEqualTo(Outcome.RETURNED);
        client.ok(secretary, post(session + "/close"), "{}");
        var next = client.filled(secretary, council.body());
        List<String> waiting = new ArrayList<>();
        next.path("items").forEach(it -> waiting.add(it.asString()));
        waiting.remove(council.item().toString());
        assertThat(waiting).hasSize(1);
        next.putArray("items").add(waiting.get(0));
        String again = client.convened(secretary, next);
        assertThat(JsonPath.<List<String>>read(client.ok(secretary, get(again), null), "$.agenda[?(@.choice)].title"))
                .containsExactly("Presidencia");
    }

    @Test
    void showOfHandsCanElectSeveralOptions() {
        SubmittedMilestone council = fixture.council(3);
        UUID secretary = fixture.secretary(council);
        String asked = PLACES.formatted("Rionegro").replace("WRITING", "SESSION");
        UUID item = UUID.fromString(JsonPath.read(
                client.refused(201, secretary, post("/api/bodies/" + council.body() + "/choices"), asked), "$.item"));
        var agenda = client.filled(secretary, council.body());
        agenda.putArray("items").add(item.toString());
        String session = client.convened(secretary, agenda);
        clock.moveTo(client.planned(session, secretary));
        client.ok(secretary, post(session + "/attendance"), client.attendance(3, "0", "1", "2"));
        client.ok(secretary, post(session + "/items/1/open"), null);
        String hands = "{\"data\":{\"hands\":[{\"chosen\":[%s]},{\"chosen\":[\"1\",\"3\"]},{\"chosen\":[\"3\"]}]}}";
        assertThat(client.refused(
                        422, secretary, post(session + "/items/1/show-of-hands"), hands.formatted("\"1\",\"2\",\"3\"")))
                .contains("hands[0].chosen");
        String shown = client.ok(secretary, post(session + "/items/1/show-of-hands"), hands.formatted("\"1\",\"2\""));
        assertThat(JsonPath.<List<String>>read(
                        client.ok(council.members().get(1), get(session), null),
                        "$.agenda[0].hands[?(@.mine == true)].option"))
                .as(shown)
                .containsExactly("Plaza Mayor; Rionegro");
        client.ok(secretary, post(session + "/items/1/count"), null);
        assertThat(fixture.last(item).chosen()).containsExactlyInAnyOrder("Plaza Mayor", "Rionegro");
    }

    private void choose(UUID member, String round, String option) {
        client.ok(member, put(round + "/ballot"), "{\"data\":{\"option\":\"%s\"}}".formatted(option));
    }
}
