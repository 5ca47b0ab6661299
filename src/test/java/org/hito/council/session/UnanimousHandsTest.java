package org.hito.council.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.security.test.web.servlet.request.SecurityMockMvcRequestPostProcessors.csrf;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.put;

import java.util.List;
import java.util.UUID;
import org.hito.council.round.Ballot;
import org.hito.council.round.RollSeat;
import org.hito.council.rule.Outcome;
import org.hito.council.rule.Rules;
import org.hito.council.rule.Vote;
import org.hito.testing.Answer;
import org.junit.jupiter.api.Test;
import org.springframework.test.web.servlet.request.MockHttpServletRequestBuilder;

/** Checks that a unanimous show of hands takes two actions, and takes nobody's vote away. */
class UnanimousHandsTest extends SessionFixture {

    @Test
    void oneActionOpensAndRecordsAndAnotherCountsWithoutAsking() {
        begin("0", "1", "2", "3");
        assertThat(page(secretary, session)).contains("/items/1/unanimous-hands");
        assertThat(page(member(1), session)).doesNotContain("/unanimous-hands");
        allApprove(403, member(1));

        Answer.of(mvc, 302, unconfirmed(secretary, "unanimous-hands"));

        assertThat(fixture.last(council).open()).isTrue();
        assertThat(page(member(1), session)).contains("Objetar el voto registrado");
        assertThat(page(secretary, session)).contains("/items/1/count").doesNotContain("¿Contar los votos");

        Answer.of(mvc, 302, unconfirmed(secretary, "count"));

        assertThat(fixture.last(council).end().outcome()).isEqualTo(Outcome.APPROVED);
        assertThat(roll()).extracting(RollSeat::voted).containsExactly(true, true, true, true, false);
        assertThat(differences()).isEmpty();
    }

    @Test
    void ownBallotsRecordedHandsAndObjectionsStay() {
        begin("0", "1", "2", "3", "4");
        openPoint(secretary);
        send(
                200,
                council.chair(),
                session + "/items/1/show-of-hands",
                "{'data':{'hands':[{},{},{'vote':'ABSTAIN','grounds':'No alcancé a leerlo'},{'vote':'APPROVE'},{}]}}");
        send(200, member(3), session + "/items/1/objections", "{'grounds':'No levanté la mano'}");
        fixture.vote(council, 1, Vote.REJECT);
        List<RollSeat> before = roll().subList(1, 4);

        allApprove(200, secretary);

        assertThat(roll().subList(1, 4)).isEqualTo(before);
        assertThat(roll())
                .extracting(it -> it.ballot().vote())
                .containsExactly(Vote.APPROVE, Vote.REJECT, Vote.ABSTAIN, Vote.APPROVE, Vote.APPROVE);
        assertThat(allApprove(409, council.chair())).contains("ya votaron");
        assertThat(Answer.of(mvc, 200, unconfirmed(council.chair(), "count"))).contains("Hay un voto objetado");
    }

    @Test
    void aSubstituteAndARemoteMemberRaiseTheirHandsAndARecusedOneDoesNot() {
        convene(Rules.withSubstitutes());
        UUID substitute = fixture.person("substitute", null);
        client.ok(
                member(4),
                put("/api/bodies/" + council.body() + "/seats/"
                        + council.seats().get(4) + "/substitute"),
                "{\"person\":\"" + username(substitute) + "\"}");
        send(200, member(1), session + "/items/1/recusals", "{'grounds':'Mi entidad es parte'}");
        clock.moveTo(planned);
        send(
                200,
                secretary,
                session + "/attendance",
                "{'data':{'seats':[{'mode':'IN_PERSON'},{'mode':'IN_PERSON'},{'mode':'REMOTE'},{'mode':'ABSENT'},"
                        + "{'mode':'SUBSTITUTE'}]}}");

        allApprove(200, secretary);

        assertThat(roll()).extracting(RollSeat::voter).containsExactly(member(0), null, member(2), null, substitute);
        assertThat(roll().get(4).votedBy(Ballot.Way.HAND)).isTrue();
    }

    @Test
    void withoutAQuorumTheItemEndsAndNoHandIsRecorded() {
        begin("0", "1");
        assertThat(page(secretary, session)).doesNotContain("/unanimous-hands");

        allApprove(200, secretary);

        assertThat(read("$.agenda[0].status")).isEqualTo("NO_QUORUM");
        assertThat(roll()).extracting(RollSeat::voted).containsOnly(false);
    }

    @Test
    void aSecretVoteIsNotOpened() {
        convene(Rules.secretBallot());
        send(200, secretary, session + "/agenda", "{'points':[{'number':1,'secret':true}]}");
        clock.moveTo(planned);
        attend(secretary, "0", "1", "2");

        allApprove(409, secretary);

        assertThat(read("$.agenda[0].status")).isEqualTo("WAITING");
        assertThat(page(secretary, session)).doesNotContain("/unanimous-hands");
    }

    @Test
    void countingAsksWhileAVoteIsMissing() {
        begin("0", "1", "2", "3");
        openPoint(secretary);
        fixture.vote(council, 1, Vote.APPROVE);

        assertThat(page(council.chair(), session)).contains("3 miembros presentes no han votado. ¿Contar los votos");
        assertThat(Answer.of(mvc, 200, unconfirmed(council.chair(), "count")))
                .contains("3 miembros presentes no han votado.");
        assertThat(fixture.last(council).open()).isTrue();
    }

    @Test
    void countingAsksWhenTheQuorumHasLeft() {
        begin("0", "1", "2");
        allApprove(200, secretary);
        attend(secretary, "0", "1");

        assertThat(page(secretary, session)).contains("no habrá decisión. ¿Contar los votos");
        assertThat(Answer.of(mvc, 200, unconfirmed(secretary, "count"))).contains("Sin quórum no habrá decisión");
    }

    private String allApprove(int status, UUID person) {
        return send(status, person, session + "/items/1/unanimous-hands", "{}");
    }

    /** {@code As.visitor} would confirm. */
    private MockHttpServletRequestBuilder unconfirmed(UUID person, String action) {
        return post(session.replace("/api", "") + "/items/1/" + action)
                .cookie(as.cookie(person))
                .with(csrf());
    }

    private List<RollSeat> roll() {
        return fixture.last(council).roll();
    }
}
