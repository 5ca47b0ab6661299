package org.hito.council.round.ballot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.security.test.web.servlet.request.SecurityMockMvcRequestPostProcessors.csrf;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.council.round.Condition;
import org.hito.council.round.CouncilFixture;
import org.hito.council.round.CouncilFixture.SubmittedMilestone;
import org.hito.council.rule.BallotsShown;
import org.hito.council.rule.CouncilRule;
import org.hito.council.rule.Rules;
import org.hito.council.rule.Vote;
import org.hito.council.session.SessionClient;
import org.hito.platform.MovableClock;
import org.hito.platform.community.CommunityCalendar;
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

/** Checks who reads a condition while the vote is open, and how a member adopts it. */
@HitoTest
class ProposedConditionTest {

    private static final String CONDITION = "Firmar el convenio";

    @Autowired
    CouncilFixture fixture;

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Autowired
    AdoptedConditions adopted;

    @Autowired
    SessionClient sessions;

    @Autowired
    MovableClock clock;

    @Test
    void aMemberReadsItWithoutItsAuthorAndAdoptsItWithOneTick() {
        Api api = new Api(mvc, as);
        SubmittedMilestone council = proposed(CouncilRule.SIMPLE);
        String round = "/rounds/" + fixture.last(council).id();
        UUID member = council.members().get(2);
        JsonNode proposed = api.get(member, "/api" + round).at("/proposedConditions/0");
        assertThat(proposed.path("by")).isEmpty();
        assertThat(api.page(member, round)).contains("Condiciones propuestas", CONDITION);

        String ballot = "PUT /api" + round + "/ballot";
        api.call(422, member, ballot, Map.of("data", Map.of("vote", "APPROVE_WITH_CONDITIONS")));
        api.call(
                422,
                member,
                ballot,
                Map.of("data", Map.of("vote", "APPROVE_WITH_CONDITIONS", "adopt", List.of("other"))));
        Map<String, Object> adopting =
                Map.of("data", Map.of("vote", "APPROVE_WITH_CONDITIONS", "adopt", List.of(proposed.path("id"))));
        api.call(200, member, ballot, adopting);
        UUID third = council.members().get(3);
        api.call(
                200,
                third,
                "POST /api/tasks/"
                        + api.get(third, "/api/tasks").at("/items/0/id").asString() + "/complete",
                adopting);

        assertThat(fixture.last(council).conditions())
                .extracting(Condition::text)
                .containsExactly(CONDITION);
    }

    @Test
    @AtDepth(Depth.CI)
    void itHasANameOnlyWhereBallotsAreShownAtOnce() {
        SubmittedMilestone council = proposed(Rules.shown(BallotsShown.AT_ONCE));

        assertThat(adopted.proposedTo(council.chair(), fixture.last(council)))
                .singleElement()
                .extracting(ProposedCondition::by)
                .isEqualTo(List.of(fixture.last(council).roll().get(1).institution()));
    }

    @Test
    @AtDepth(Depth.CI)
    void nobodyReadsItEarlyWhoMayNotVoteOrWhereNothingIsShownUntilTheClosing() {
        SubmittedMilestone council = proposed(CouncilRule.SIMPLE);
        UUID recused = council.members().get(4);
        new Api(mvc, as)
                .call(
                        200,
                        recused,
                        "POST /api/rounds/" + fixture.last(council).id() + "/recusals",
                        Map.of("grounds", "Mi empresa es parte"));
        List.of(council.director(), fixture.secretary(council), recused).forEach(it -> assertHidden(council, it));

        SubmittedMilestone sealed = proposed(Rules.shown(BallotsShown.AT_CLOSING));
        assertHidden(sealed, sealed.chair());
    }

    @Test
    void aMemberIsAskedAgainIfTheDateHasChangedSinceSheReadIt() {
        Api api = new Api(mvc, as);
        SubmittedMilestone council = proposed(CouncilRule.SIMPLE);
        String round = "/api/rounds/" + fixture.last(council).id();
        UUID member = council.members().get(2);
        Object seen = adopting(api.get(member, round));

        api.call(200, council.members().get(1), "PUT " + round + "/ballot", Map.of("data", proposing("2031-04-01")));

        assertThat(api.call(422, member, "PUT " + round + "/ballot", seen)
                        .at("/errors/0/field")
                        .asString())
                .isEqualTo("adopt");
        assertThat(api.call(200, member, "PUT " + round + "/ballot", adopting(api.get(member, round)))
                        .at("/roll/2/ballot/conditions/0/due")
                        .asString())
                .isEqualTo("2031-04-01");
    }

    @Test
    void aBallotWarnsOfADateBeforeTheDeadline(@Autowired CommunityCalendar calendar) {
        Api api = new Api(mvc, as);
        SubmittedMilestone council = fixture.council(5);
        String ballot = "/rounds/" + fixture.last(council).id() + "/ballot";
        LocalDate deadline = calendar.dayOf(fixture.last(council).deadline());
        String early = deadline.minusDays(1).toString();

        assertThat(api.call(200, council.chair(), "PUT /api" + ballot, Map.of("data", proposing(deadline.toString())))
                        .path("warnings"))
                .isEmpty();
        assertThat(api.call(200, council.chair(), "PUT /api" + ballot, Map.of("data", proposing(early)))
                        .at("/warnings/0/code")
                        .asString())
                .isEqualTo("CONDITION_BEFORE_DEADLINE");
        assertThat(Answer.of(
                        mvc,
                        200,
                        post(ballot)
                                .with(as.visitor(council.members().get(1)))
                                .with(csrf())
                                .param("vote", "APPROVE_WITH_CONDITIONS")
                                .param("grounds", "Falta el convenio")
                                .param("conditions[0].text", CONDITION)
                                .param("conditions[0].due", early)))
                .contains("Una condición vence el", "_warned");
        assertThat(fixture.last(council).roll().get(1).voted()).isFalse();
        assertThat(api.page(council.chair(), "/rounds/" + fixture.last(council).id()))
                .contains("La votación puede durar hasta el");
    }

    @Test
    void aSessionOffersTheConditionsOfTheWrittenVoteThatItInterrupted() {
        Api api = new Api(mvc, as);
        SubmittedMilestone council = proposed(CouncilRule.SIMPLE);
        String round = takenUpInSession(council);

        assertThat(api.page(council.chair(), round)).contains(CONDITION, "Propuesta en la votación escrita");
        api.call(
                200,
                council.chair(),
                "PUT /api" + round + "/ballot",
                adopting(api.get(council.chair(), "/api" + round)));

        assertThat(fixture.last(council).proposedConditions())
                .containsExactly(new Condition(CONDITION, LocalDate.of(2031, 5, 1)));
        assertThat(adopted.proposedTo(council.chair(), fixture.last(council)))
                .extracting(ProposedCondition::earlier)
                .containsExactly(false);
    }

    @Test
    void aShowOfHandsAdoptsAConditionOfTheWrittenVote() {
        Api api = new Api(mvc, as);
        SubmittedMilestone council = proposed(CouncilRule.SIMPLE);
        UUID secretary = fixture.secretary(council);
        String session = takeUp(council, secretary);
        JsonNode id = api.get(
                        council.chair(), "/api/rounds/" + fixture.last(council).id())
                .at("/proposedConditions/0/id");

        assertThat(api.page(secretary, session.replace("/api", "") + "/items/1/hands"))
                .contains(CONDITION);
        api.call(
                200,
                secretary,
                "POST " + session + "/items/1/show-of-hands",
                Map.of(
                        "data",
                        Map.of(
                                "everybody",
                                "APPROVE_WITH_CONDITIONS",
                                "adopt",
                                List.of(id),
                                "sharedBy",
                                List.of("0", "1", "2", "3", "4"))));

        assertThat(fixture.last(council).proposedConditions())
                .containsExactly(new Condition(CONDITION, LocalDate.of(2031, 5, 1)));
    }

    @Test
    void aPageAsksAgainIfTheOnlyProposalWasWithdrawn() {
        Api api = new Api(mvc, as);
        SubmittedMilestone council = proposed(CouncilRule.SIMPLE);
        String round = "/rounds/" + fixture.last(council).id();
        UUID member = council.members().get(2);
        String seen =
                api.get(member, "/api" + round).at("/proposedConditions/0/id").asString();
        api.call(
                200,
                council.members().get(1),
                "PUT /api" + round + "/ballot",
                Map.of("data", Map.of("vote", "APPROVE")));

        String page = Answer.of(
                mvc,
                422,
                post(round + "/ballot")
                        .with(as.visitor(member))
                        .with(csrf())
                        .param("vote", "APPROVE_WITH_CONDITIONS")
                        .param("adopt", seen)
                        .param("grounds", "Falta la sede")
                        .param("conditions[0].text", "Buscar una sede")
                        .param("conditions[0].due", "2031-05-01"));

        assertThat(page).contains("no hay otras condiciones propuestas", "Buscar una sede");
    }

    @Test
    void aSessionDoesNotOfferConditionsThatTheWrittenVoteHid() {
        SubmittedMilestone council = proposed(Rules.shown(BallotsShown.AT_CLOSING));
        takenUpInSession(council);

        assertThat(adopted.proposedTo(council.chair(), fixture.last(council))).isEmpty();
    }

    /** Returns the path of the session's round. */
    private String takenUpInSession(SubmittedMilestone council) {
        takeUp(council, fixture.secretary(council));
        return "/rounds/" + fixture.last(council).id();
    }

    /** Returns the session's path in the API. */
    private String takeUp(SubmittedMilestone council, UUID secretary) {
        String session = sessions.convened(secretary, council.body());
        clock.moveTo(sessions.planned(session, secretary));
        sessions.ok(secretary, post(session + "/attendance"), sessions.attendance(5, "0", "1", "2", "3", "4"));
        new Api(mvc, as).call(200, secretary, "POST " + session + "/items/1/open", null);
        assertThat(fixture.last(council).call().inSession()).isTrue();
        return session;
    }

    private static Object adopting(JsonNode round) {
        return Map.of(
                "data",
                Map.of("vote", "APPROVE_WITH_CONDITIONS", "adopt", List.of(round.at("/proposedConditions/0/id"))));
    }

    private static Object proposing(String due) {
        return Map.of(
                "vote",
                "APPROVE_WITH_CONDITIONS",
                "grounds",
                "Falta el convenio",
                "conditions",
                List.of(Map.of("text", CONDITION, "due", due)));
    }

    private void assertHidden(SubmittedMilestone council, UUID reader) {
        Api api = new Api(mvc, as);
        String round = "/rounds/" + fixture.last(council).id();
        assertThat(api.page(reader, round)
                        + api.page(reader, round + "/count")
                        + api.get(reader, "/api" + round)
                        + api.get(reader, "/api/rounds"))
                .doesNotContain(CONDITION);
    }

    private SubmittedMilestone proposed(CouncilRule rule) {
        SubmittedMilestone council = fixture.council(5, rule, List.of());
        fixture.vote(council, 1, Vote.APPROVE_WITH_CONDITIONS);
        return council;
    }
}
