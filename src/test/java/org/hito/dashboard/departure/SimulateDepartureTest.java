package org.hito.dashboard.departure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.hito.command.Commands;
import org.hito.command.ReasonRequest;
import org.hito.command.Target;
import org.hito.council.round.CouncilFixture;
import org.hito.council.round.CouncilFixture.SubmittedMilestone;
import org.hito.council.round.RemainingVotes;
import org.hito.council.round.Round;
import org.hito.council.round.lifecycle.CloseRound;
import org.hito.council.round.web.RoundViews;
import org.hito.council.rule.CouncilRule;
import org.hito.council.rule.HeadCount;
import org.hito.council.rule.Outcome;
import org.hito.council.rule.Share;
import org.hito.council.rule.Vote;
import org.hito.dashboard.departure.DepartureImpact.BlockedMatter;
import org.hito.dashboard.departure.DepartureImpact.BodyAfter;
import org.hito.dashboard.departure.DepartureImpact.LostSum;
import org.hito.dashboard.departure.DepartureImpact.Matter;
import org.hito.dashboard.departure.DepartureImpact.SeatAfter;
import org.hito.dashboard.departure.DepartureImpact.VoteAtRisk;
import org.hito.finance.contribution.Contribution;
import org.hito.finance.contribution.ContributionSource;
import org.hito.finance.contribution.Contributions;
import org.hito.finance.contribution.PledgeTerms;
import org.hito.finance.contribution.WithdrawContribution;
import org.hito.initiative.Phase;
import org.hito.organisation.register.ActorKind;
import org.hito.organisation.register.ParticipantRegister;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.problem.NotFound;
import org.hito.testing.Community;
import org.hito.testing.CouncilCommands;
import org.hito.testing.HitoTest;
import org.hito.workflow.task.pending.PendingAction;
import org.hito.workflow.task.pending.PendingActions;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;

/** Checks that the simulation of an institution leaving an initiative predicts what happens when it really leaves. */
@HitoTest
class SimulateDepartureTest {

    private static final CouncilRule FOUR_HEADS = new CouncilRule("simple", new HeadCount(4), Share.HALF, false, 5);

    @Autowired
    SimulateDeparture simulateDeparture;

    @Autowired
    CouncilFixture fixture;

    @Autowired
    Community community;

    @Autowired
    CouncilCommands councils;

    @Autowired
    Contributions contributions;

    @Autowired
    Commands commands;

    @Autowired
    ParticipantRegister register;

    @Autowired
    JdbcClient jdbc;

    @Autowired
    CommunityCalendar calendar;

    @Autowired
    RoundViews views;

    @Autowired
    List<PendingActions> pendingActions;

    @Test
    void aLostQuorumIsPredictedAndTheVoteLapsesOnceTheSeatIsVacant() {
        SubmittedMilestone council = fixture.council(4, FOUR_HEADS, List.of());

        DepartureImpact departureImpact = drill(council, "ENTIDAD  3");

        assertThat(departureImpact.institution()).isEqualTo("Entidad 3");
        BodyAfter body = departureImpact.bodies().get(0);
        assertThat(body.seats()).containsExactly(SeatAfter.STAYS, SeatAfter.STAYS, SeatAfter.STAYS, SeatAfter.LEAVES);
        assertThat(body.breaks()).isTrue();
        assertThat(body.losesChair()).isFalse();
        assertThat(body.reasons()).hasSize(1);
        assertThat(departureImpact.matters())
                .extracting(BlockedMatter::matter, BlockedMatter::phase)
                .containsExactly(tuple(Matter.MILESTONE, Phase.MOBILISATION));
        VoteAtRisk vote = departureImpact.votes().get(0);
        assertThat(vote.lapses()).isTrue();

        leaves(council, 2);
        List.of(0, 1, 3).forEach(member -> fixture.vote(council, member, Vote.APPROVE));
        Round open = fixture.last(council);
        assertThat(open.tally().cast()).isEqualTo(vote.possible());
        CloseRound.Ended ended = fixture.as(council.chair(), () -> councils.close(open.id(), "Nadie más vota"));

        assertThat(ended.ending()).isEqualTo(CloseRound.Ending.LAPSED);
        Round next = fixture.last(council);
        assertThat(next.tally().seats()).isEqualTo(body.left());
        assertThat(next.tally().quorumNeeded()).isEqualTo(body.quorum());
        assertThat(next.tally().quorumPossible()).isEqualTo(body.decides()).isFalse();
    }

    @Test
    void earlierVacanciesCountInAnOpenVoteAndTheChairIsAlerted() {
        SubmittedMilestone council = fixture.council(7);
        for (int member = 1; member <= 4; member++) {
            VoteAtRisk foretold =
                    drill(council, "Entidad " + (member + 1)).votes().get(0);
            assertThat(awaited(council)).isEmpty();

            leaves(council, member);

            Round open = fixture.last(council);
            assertThat(foretold.possible()).isEqualTo(7 - member);
            assertThat(RemainingVotes.missing(open) != null)
                    .as("after %s seats", member)
                    .isEqualTo(foretold.lapses())
                    .isEqualTo(member == 4);
        }
        assertThat(awaited(council))
                .containsExactly("/rounds/" + fixture.last(council).id());
        assertThat(fixture.as(
                        council.director(),
                        () -> views.of(fixture.last(council)).possible()))
                .singleElement()
                .asString()
                .contains("4", "3");
    }

    @Test
    void anOpenVoteIsSimulatedWithItsOwnRuleAndNotTheNewOne() {
        SubmittedMilestone council = fixture.council(4);
        fixture.run(council.admin(), () -> councils.changeRule(council.body(), FOUR_HEADS));

        assertThat(drill(council, "Entidad 4").matters())
                .extracting(BlockedMatter::phase)
                .containsExactly(Phase.STRATEGY);
        leaves(council, 3);
        List.of(0, 1, 2).forEach(member -> fixture.vote(council, member, Vote.APPROVE));

        assertThat(fixture.last(council).end().outcome()).isEqualTo(Outcome.APPROVED);
    }

    @Test
    void aSuccessorKeepsTheQuorumOfAnOpenVoteReachable() {
        SubmittedMilestone council = fixture.council(4, FOUR_HEADS, List.of());
        UUID next = fixture.person("next", null);
        fixture.run(council.admin(), () -> councils.giveSeat(council.seats().get(2), next, calendar.today()));

        assertThat(RemainingVotes.missing(fixture.last(council))).isNull();
    }

    private List<String> awaited(SubmittedMilestone council) {
        return fixture.as(
                council.chair(),
                () -> pendingActions.stream()
                        .flatMap(it -> it.mine().stream())
                        .filter(it -> it.key().equals("council.round.without-quorum.awaited"))
                        .map(PendingAction::path)
                        .toList());
    }

    @Test
    void aCouncilPredictedToKeepItsQuorumStillDecidesAfterTheDeparture() {
        SubmittedMilestone council = fixture.council(3);

        DepartureImpact departureImpact = drill(council, "Entidad 1");

        assertThat(departureImpact.bodies()).singleElement().satisfies(it -> {
            assertThat(it.decides()).isTrue();
            assertThat(it.losesChair()).isTrue();
        });
        assertThat(departureImpact.matters()).isEmpty();
        assertThat(departureImpact.votes()).singleElement().matches(it -> !it.lapses());

        leaves(council, 0);
        fixture.vote(council, 1, Vote.APPROVE);
        fixture.vote(council, 2, Vote.APPROVE);

        assertThat(fixture.last(council).end().outcome()).isEqualTo(Outcome.APPROVED);
    }

    @Test
    void thePredictedFundingLossMatchesTheActualWithdrawal() {
        SubmittedMilestone council = fixture.council(3);
        Contribution lost = promised(council, "Entidad 2", 300);
        promised(council, "Entidad 3", 600);

        assertThat(drill(council, "Entidad 2").sums()).containsExactly(sum(900, 300));
        fixture.run(
                council.director(),
                () -> commands.run(
                        WithdrawContribution.class, Target.of(lost.id()), ReasonRequest.of("La entidad se fue")));

        assertThat(drill(council, "Entidad 3").sums()).containsExactly(sum(600, 600));
        assertThat(drill(council, "Entidad 2").sums()).isEmpty();
    }

    @Test
    void theSimulationChangesNoDatabaseRow() {
        SubmittedMilestone council = fixture.council(4, FOUR_HEADS, List.of());
        promised(council, "Entidad 2", 300);
        Map<String, String> before = rows();

        assertThat(drill(council, "Entidad 2").harmless()).isFalse();

        assertThat(rows()).hasSizeGreaterThan(50).isEqualTo(before);
    }

    @Test
    void requiresAccessToTheInitiativeAndOffersOnlyItsInstitutions() {
        SubmittedMilestone council = fixture.council(3);
        UUID stranger = fixture.person("stranger", "DIRECTOR");

        assertThatThrownBy(
                        () -> fixture.as(stranger, () -> simulateDeparture.execute(council.initiative(), "Entidad 1")))
                .isInstanceOf(NotFound.class);
        SimulateDeparture.Answer answer =
                fixture.as(council.members().get(1), () -> simulateDeparture.execute(council.initiative(), "Nadie"));
        assertThat(answer.drill()).isNull();
        assertThat(answer.institutions()).containsExactly("Entidad 1", "Entidad 2", "Entidad 3");
    }

    private DepartureImpact drill(SubmittedMilestone council, String institution) {
        return Objects.requireNonNull(
                fixture.as(council.director(), () -> simulateDeparture.execute(council.initiative(), institution))
                        .drill());
    }

    private void leaves(SubmittedMilestone council, int member) {
        fixture.run(council.admin(), () -> councils.vacate(council.seats().get(member)));
    }

    private Contribution promised(SubmittedMilestone council, String institution, int amount) {
        community.addParticipant(council.initiative(), institution, ActorKind.PUBLIC_LOCAL);
        return fixture.as(
                council.director(),
                () -> community.inTransaction(() -> {
                    UUID organisation = Objects.requireNonNull(
                                    register.parts(council.initiative(), List.of(institution))
                                            .get(institution))
                            .organisation();
                    return contributions.pledge(
                            council.initiative(),
                            null,
                            "record-contribution",
                            PledgeTerms.cash(
                                    organisation,
                                    ContributionSource.LOCAL,
                                    BigDecimal.valueOf(amount),
                                    "COP",
                                    null,
                                    "Salarios"));
                }));
    }

    private static LostSum sum(int expected, int lost) {
        return new LostSum("COP", BigDecimal.valueOf(expected), BigDecimal.valueOf(lost));
    }

    /** Returns each table's row count and a digest of its content. */
    private Map<String, String> rows() {
        Map<String, String> rows = new LinkedHashMap<>();
        jdbc.sql("SELECT quote_ident(tablename) FROM pg_tables WHERE schemaname = current_schema() ORDER BY 1")
                .query(String.class)
                .list()
                .forEach(table -> rows.put(
                        table,
                        jdbc.sql(
                                        "SELECT count(*) || ' ' || coalesce(md5(string_agg(md5(t::text), '' ORDER BY md5(t::text))), '')"
                                                + " FROM " + table + " t")
                                .query(String.class)
                                .single()));
        return rows;
    }
}
