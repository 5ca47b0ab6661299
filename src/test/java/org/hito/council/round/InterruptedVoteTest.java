package org.hito.council.round;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.council.round.CouncilFixture.SubmittedMilestone;
import org.hito.council.rule.BallotsShown;
import org.hito.council.rule.CouncilRule;
import org.hito.council.rule.Rules;
import org.hito.council.rule.Vote;
import org.hito.council.session.SessionClient;
import org.hito.platform.MovableClock;
import org.hito.testing.Api;
import org.hito.testing.As;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.request.MockMvcRequestBuilders;
import tools.jackson.databind.JsonNode;

/** A vote is not stopped unnoticed, and one that ends without a decision reveals no more than an open one. */
@HitoTest
class InterruptedVoteTest {

    private static final String REASON = "Faltan las cifras de empleo";

    @Autowired
    CouncilFixture fixture;

    @Autowired
    SessionClient sessions;

    @Autowired
    MovableClock clock;

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    private Api api;
    private SubmittedMilestone council;
    private UUID secretary;
    private String round;

    @BeforeEach
    void connect() {
        api = new Api(mvc, as);
    }

    @Test
    void conveningTicksNoRunningVoteAndSaysWhatTickingDoes() {
        submit(CouncilRule.SIMPLE);
        String warning = "sus votos solo cuentan si la sesión no trata el asunto";
        String form = "/api/forms/convene-session?body=" + council.body();

        assertThat(api.get(secretary, form).at("/data/items")).isEmpty();
        assertThat(api.page(secretary, "/bodies/" + council.body() + "/sessions/new"))
                .contains(warning)
                .doesNotContainPattern("<input(?=[^>]*name=\"items\")[^>]*checked");

        var agenda = sessions.filled(secretary, council.body());
        agenda.putArray("items");
        agenda.putArray("others").addObject().put("title", "Sede").put("text", "Dónde");
        assertThat(api.page(secretary, "/sessions/" + sessions.id(sessions.convened(secretary, agenda))))
                .contains(warning);

        post(council.chair(), round + "/adjourn");
        assertThat(api.get(secretary, form).at("/data/items/0").asString())
                .isEqualTo(council.item().toString());
    }

    @Test
    void theVotersOfAStoppedVoteAreTold() {
        submit(CouncilRule.SIMPLE);
        UUID member = council.members().get(2);
        String told = "solo cuentan si la sesión no trata el asunto";

        String session = sessions.convened(secretary, council.body());

        assertThat(api.get(member, "/api/notices").toString()).contains(told);

        api.call(200, secretary, "POST " + session + "/cancel", Map.of("grounds", "No hay sala"));
        assertThat(api.get(member, "/api/notices").toString()).doesNotContain(told);
    }

    @ParameterizedTest
    @ValueSource(strings = {"session", "adjourn", "close"})
    void ballotsAndCountStayHiddenUntilTheMatterIsDecided(String interruption) {
        submit(Rules.shown(BallotsShown.AT_CLOSING));
        voteToReturn();
        String session = interruption.equals("session") ? sessions.convened(secretary, council.body()) : null;
        if (session == null) {
            post(council.chair(), round + "/" + interruption);
        }

        assertHidden();
        api.call(409, council.director(), "GET /api" + round + "/proof.zip", null);
        assertThat(api.page(council.director(), round)).contains("se muestra cuando se decida el asunto");
        assertThat(api.page(council.members().get(1), round))
                .as("her own ballot")
                .contains(REASON);
        assertThat(api.page(fixture.person("auditor", "AUDITOR"), round)).contains(REASON);

        if (session != null) {
            api.call(200, secretary, "POST " + session + "/cancel", Map.of("grounds", "No hay sala"));
        } else if (interruption.equals("adjourn")) {
            api.call(200, council.chair(), "POST /api" + round + "/resume", null);
        }
        assertHidden();

        List.of(0, 2, 3).forEach(it -> fixture.vote(council, it, Vote.APPROVE));
        assertThat(api.page(council.director(), round)).contains(REASON);
        assertThat(history(council.director())).contains(REASON);
        assertThat(api.get(council.director(), "/api" + round)
                        .at("/tally/votes/RETURN")
                        .asInt())
                .isEqualTo(1);
    }

    @Test
    void aVoteWithoutQuorumInASessionStaysHiddenAlsoInItsMinutes() {
        submit(Rules.shown(BallotsShown.AT_CLOSING));
        String session = sessions.convened(secretary, council.body());
        clock.moveTo(sessions.planned(session, secretary));
        sessions.ok(
                secretary, MockMvcRequestBuilders.post(session + "/attendance"), sessions.attendance(5, "0", "1", "2"));
        api.call(200, secretary, "POST " + session + "/items/1/open", null);
        round = "/rounds/" + fixture.last(council).id();
        voteToReturn();
        api.call(200, council.chair(), "POST " + session + "/items/1/count", null);
        api.call(200, secretary, "POST " + session + "/close", Map.of());

        assertHidden();
        assertThat(api.get(council.chair(), session).at("/agenda/0/status").asString())
                .isEqualTo("NO_QUORUM");
        String minutes = api.get(secretary, "/api/minutes?session=" + sessions.id(session))
                .at("/items/0/id")
                .asString();
        assertThat(api.get(secretary, "/api/minutes/" + minutes).toString())
                .contains("no se revelan")
                .doesNotContain(REASON);
    }

    @Test
    void withdrawingTheInitiativeRevealsNothing() {
        submit(Rules.shown(BallotsShown.AT_CLOSING));
        voteToReturn();

        post(council.director(), "/initiatives/" + council.initiative() + "/withdraw");

        assertHidden();
    }

    @Test
    void aRuleThatShowsTheCountStillShowsIt() {
        submit(Rules.shown(BallotsShown.COUNT_AT_ONCE));
        voteToReturn();

        post(council.chair(), round + "/adjourn");

        JsonNode seen = api.get(council.director(), "/api" + round);
        assertThat(seen.at("/tally/votes/RETURN").asInt()).isEqualTo(1);
        assertThat(seen.toString()).doesNotContain(REASON);
    }

    private void assertHidden() {
        String latest = "/rounds/" + fixture.last(council).id();
        for (UUID reader : List.of(council.director(), council.chair())) {
            assertThat(api.get(reader, "/api" + round).at("/tally/votes")).isEmpty();
            assertThat(history(reader)).contains("council.ballot-cast").doesNotContain(REASON, "\"RETURN\"");
            assertThat(api.page(reader, round) + api.page(reader, latest) + api.get(reader, "/api/rounds"))
                    .doesNotContain(REASON);
        }
        for (JsonNode task : api.get(council.chair(), "/api/tasks").path("items")) {
            assertThat(api.get(council.chair(), "/api/tasks/" + task.path("id").asString())
                            .toString())
                    .doesNotContain(REASON);
        }
    }

    private String history(UUID reader) {
        return api.get(reader, "/api/initiatives/" + council.initiative() + "/history?limit=100")
                .toString();
    }

    private void submit(CouncilRule rule) {
        council = fixture.council(5, rule, List.of());
        secretary = fixture.secretary(council);
        round = "/rounds/" + fixture.last(council).id();
    }

    private void voteToReturn() {
        api.call(
                200,
                council.members().get(1),
                "PUT /api" + round + "/ballot",
                Map.of("data", Map.of("vote", "RETURN", "grounds", REASON)));
    }

    private void post(UUID by, String path) {
        api.call(200, by, "POST /api" + path, Map.of("grounds", "Falta un estudio"));
    }
}
