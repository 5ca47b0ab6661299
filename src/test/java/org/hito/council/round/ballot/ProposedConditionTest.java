package org.hito.council.round.ballot;

import static org.assertj.core.api.Assertions.assertThat;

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

        assertThat(ProposedCondition.readBy(council.chair(), fixture.last(council)))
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
