package org.hito.dashboard.timeline;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.dashboard.timeline.MilestoneForecaster.ForecastBasis;
import org.hito.dashboard.timeline.MilestoneForecaster.MilestoneForecast;
import org.hito.dashboard.timeline.MilestoneForecaster.Progress;
import org.hito.initiative.InitiativeStatus;
import org.hito.initiative.Milestone;
import org.hito.initiative.MilestoneStatus;
import org.hito.initiative.Phase;
import org.hito.initiative.list.InitiativeList;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.community.CommunityProfile;
import org.hito.platform.community.WorkingDays;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Tests the forecast of milestone dates. Today is Monday, 1 March 2027; there is no holiday until the 22nd. */
class MilestoneForecasterTest {

    private static final Instant NOW = Instant.parse("2027-03-01T15:00:00Z");
    private static final ZoneId ZONE = ZoneId.of("America/Bogota");
    private static final Instant REGISTERED = Instant.parse("2027-02-01T15:00:00Z");

    private final CommunityCalendar calendar =
            new CommunityCalendar(new CommunityProfile("Prueba", ZONE), Clock.fixed(NOW, ZONE));
    private final WorkingDays days = new WorkingDays(calendar);

    @Test
    void remainingStepsUseTheUsualPaceAndLaterPhasesTheirPlannedDuration() {
        List<MilestoneForecast> stations = stations(Map.of(Phase.STRATEGY, 60, Phase.STRUCTURING, 5), 2, Map.of());

        assertThat(stations.get(0).reached()).isEqualTo(LocalDate.of(2027, 2, 12));
        assertThat(stations.get(0).expected()).isNull();
        assertThat(stations.get(1).why()).isEqualTo(ForecastBasis.USUAL_PACE);
        assertThat(stations.get(1).expected())
                .as("two of eight steps of sixty days are fifteen days, one of them a holiday in between")
                .isEqualTo(LocalDate.of(2027, 3, 23));
        assertThat(stations.get(2).why()).isEqualTo(ForecastBasis.AFTER);
        assertThat(stations.get(2).expected())
                .as("as many working days after M2 as planned")
                .isEqualTo(days.plus(
                        LocalDate.of(2027, 3, 23),
                        days.workingDays(LocalDate.of(2027, 3, 15), LocalDate.of(2027, 6, 1))));
    }

    @Test
    void noForecastIsEarlierThanThePlannedDate() {
        List<MilestoneForecast> stations = stations(Map.of(Phase.STRATEGY, 20), 2, Map.of());

        assertThat(stations.get(1).why()).isEqualTo(ForecastBasis.PLANNED);
        assertThat(stations)
                .extracting(MilestoneForecast::expected)
                .as("the plan of those ahead")
                .containsExactly(null, LocalDate.of(2027, 3, 15), LocalDate.of(2027, 6, 1), LocalDate.of(2027, 9, 1));
    }

    @Test
    void withoutComparableInitiativesThePlanSetsThePace() {
        MilestoneForecast running = stations(Map.of(), 12, Map.of()).get(1);

        assertThat(running.took())
                .as("from M1, planned for the 1st, to M2 on the 15th")
                .isEqualTo(10);
        assertThat(running.expected()).isEqualTo(LocalDate.of(2027, 3, 15));
    }

    @Test
    void aMilestoneInAVoteIsExpectedOnTheVotingDeadline() {
        LocalDate friday = LocalDate.of(2027, 3, 5);
        List<MilestoneForecast> stations = of(
                InitiativeStatus.IN_CREATION,
                null,
                MilestoneStatus.SUBMITTED,
                Map.of(),
                new Progress(0, 8, Map.of(Phase.STRATEGY, friday), null));

        assertThat(stations.get(1).why()).isEqualTo(ForecastBasis.COUNCIL);
        assertThat(stations.get(1).expected()).isEqualTo(friday);
    }

    @Test
    void anAdjournedMilestoneIsExpectedAtTheNextSessionOrHasNoForecast() {
        LocalDate meets = LocalDate.of(2027, 3, 12);
        Map<Phase, Integer> usual = Map.of(Phase.STRUCTURING, 5);

        List<MilestoneForecast> called = of(
                InitiativeStatus.IN_CREATION, null, MilestoneStatus.HELD, usual, new Progress(0, 8, Map.of(), meets));
        List<MilestoneForecast> uncalled = of(
                InitiativeStatus.IN_CREATION,
                null,
                MilestoneStatus.SUBMITTED,
                usual,
                new Progress(0, 8, Map.of(), null));

        assertThat(called.get(1).why()).isEqualTo(ForecastBasis.SESSION);
        assertThat(called.get(1).expected()).isEqualTo(meets);
        assertThat(called.get(2).expected()).isEqualTo(LocalDate.of(2027, 6, 1));
        assertThat(uncalled.get(1).why()).isEqualTo(ForecastBasis.NO_SESSION);
        assertThat(uncalled).extracting(MilestoneForecast::expected).containsOnlyNulls();
    }

    @Test
    void onHoldTheForecastStartsFromTheResumeDateOrIsUnknown() {
        Progress progress = new Progress(4, 8, Map.of(), null);
        LocalDate monday = LocalDate.of(2027, 3, 8);

        assertThat(of(InitiativeStatus.ON_HOLD, monday, MilestoneStatus.PENDING, Map.of(Phase.STRATEGY, 20), progress)
                        .get(1)
                        .expected())
                .isEqualTo(LocalDate.of(2027, 3, 23));
        List<MilestoneForecast> resting =
                of(InitiativeStatus.ON_HOLD, null, MilestoneStatus.PENDING, Map.of(), progress);
        assertThat(resting).extracting(MilestoneForecast::expected).containsOnlyNulls();
        assertThat(resting.get(1).why()).isEqualTo(ForecastBasis.RESTS);
    }

    private List<MilestoneForecast> stations(Map<Phase, Integer> usual, int left, Map<Phase, LocalDate> votes) {
        return of(
                InitiativeStatus.IN_CREATION, null, MilestoneStatus.PENDING, usual, new Progress(left, 8, votes, null));
    }

    private List<MilestoneForecast> of(
            InitiativeStatus status,
            @Nullable LocalDate heldUntil,
            MilestoneStatus second,
            Map<Phase, Integer> usual,
            Progress progress) {
        List<Milestone> milestones = List.of(
                new Milestone(
                        Phase.MOBILISATION,
                        MilestoneStatus.APPROVED,
                        1,
                        LocalDate.of(2027, 3, 1),
                        Instant.parse("2027-02-12T15:00:00Z"),
                        false,
                        false),
                new Milestone(Phase.STRATEGY, second, 0, LocalDate.of(2027, 3, 15), null, false, false),
                new Milestone(
                        Phase.STRUCTURING, MilestoneStatus.PENDING, 0, LocalDate.of(2027, 6, 1), null, false, false),
                new Milestone(
                        Phase.IMPLEMENTATION,
                        MilestoneStatus.PENDING,
                        0,
                        LocalDate.of(2027, 9, 1),
                        null,
                        false,
                        false));
        InitiativeList.Row row = new InitiativeList.Row(
                UUID.randomUUID(),
                "IC-2027-001",
                "Café",
                status,
                Phase.STRATEGY,
                UUID.randomUUID(),
                null,
                false,
                null,
                REGISTERED,
                heldUntil,
                true,
                false,
                milestones,
                milestones.stream().map(Milestone::planned).toList());
        return new MilestoneForecaster(usual, calendar, days).of(row, progress);
    }
}
