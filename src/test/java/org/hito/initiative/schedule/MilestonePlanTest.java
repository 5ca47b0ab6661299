package org.hito.initiative.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.List;
import org.hito.initiative.Milestone;
import org.hito.initiative.MilestoneStatus;
import org.hito.initiative.Phase;
import org.hito.initiative.schedule.MilestonePlan.Move;
import org.hito.platform.community.WorkingDays;
import org.hito.testing.TestClock;
import org.junit.jupiter.api.Test;

class MilestonePlanTest {

    private static final LocalDate M1 = LocalDate.of(2027, 3, 1);
    private static final LocalDate M2 = LocalDate.of(2027, 6, 1);
    private static final LocalDate M3 = LocalDate.of(2027, 9, 1);
    private static final LocalDate M4 = LocalDate.of(2027, 12, 1);

    private final WorkingDays workingDays = TestClock.workingDays();

    @Test
    void milestoneDateIsBoundedByTheAdjacentOpenMilestones() {
        MilestonePlan plan = MilestonePlan.of(milestones(MilestoneStatus.PENDING));

        assertThat(plan.earliest(Phase.STRATEGY)).contains(M1);
        assertThat(plan.latest(Phase.STRATEGY)).contains(M3);
        assertThat(plan.earliest(Phase.MOBILISATION)).isEmpty();
        assertThat(plan.latest(Phase.IMPLEMENTATION)).isEmpty();
    }

    @Test
    void approvedMilestoneSetsNoBoundAndCannotBeMoved() {
        MilestonePlan plan = MilestonePlan.of(milestones(MilestoneStatus.APPROVED));

        assertThat(plan.earliest(Phase.STRATEGY)).isEmpty();
        assertThat(plan.moved(Phase.MOBILISATION, M3, true, workingDays)).isEmpty();
    }

    @Test
    void laterMilestonesShiftByTheSameNumberOfWorkingDays() {
        MilestonePlan plan = MilestonePlan.of(milestones(MilestoneStatus.PENDING));

        List<Move> moves = plan.moved(Phase.STRATEGY, M2.plusDays(7), true, workingDays);

        // The week of M2 contains the Corpus Christi holiday. Those of M3 and M4 contain no holiday except the
        // Immaculate Conception.
        assertThat(moves)
                .extracting(Move::phase)
                .containsExactly(Phase.STRATEGY, Phase.STRUCTURING, Phase.IMPLEMENTATION);
        assertThat(moves).extracting(Move::workingDays).containsOnly(workingDays.workingDays(M2, M2.plusDays(7)));
        assertThat(plan.moved(Phase.STRATEGY, M2.plusDays(7), false, workingDays))
                .hasSize(1);
    }

    @Test
    void movingAMilestoneToADayOffKeepsTheOrder() {
        LocalDate friday = LocalDate.of(2027, 6, 18);
        MilestonePlan plan = MilestonePlan.of(List.of(
                milestone(Phase.MOBILISATION, MilestoneStatus.PENDING, friday),
                milestone(Phase.STRATEGY, MilestoneStatus.PENDING, friday)));

        assertThat(plan.moved(Phase.MOBILISATION, friday.plusDays(1), true, workingDays))
                .extracting(Move::to)
                .containsExactly(friday.plusDays(1), friday.plusDays(1));
    }

    private static List<Milestone> milestones(MilestoneStatus first) {
        return List.of(
                milestone(Phase.MOBILISATION, first, M1),
                milestone(Phase.STRATEGY, MilestoneStatus.PENDING, M2),
                milestone(Phase.STRUCTURING, MilestoneStatus.PENDING, M3),
                milestone(Phase.IMPLEMENTATION, MilestoneStatus.PENDING, M4));
    }

    private static Milestone milestone(Phase phase, MilestoneStatus status, LocalDate planned) {
        return new Milestone(phase, status, 0, planned, null, false, false);
    }
}
