package org.hito.initiative.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.DoubleStream;
import org.junit.jupiter.api.Test;

class PhasePaceTest {

    private static final int STEPS = 8;

    @Test
    void twoOfEightStepsAfterAllSixtyDaysGive38To180More() {
        PhasePace pace = new PhasePace(2, 0, STEPS, 60, 60, null, 0);

        assertThat(List.of(pace.fewestDays(), pace.mostDays())).containsExactly(38, 180);
    }

    @Test
    void aYoungPhaseGoesOnlyByItsLength() {
        PhasePace planned = new PhasePace(1, 0, STEPS, 19, 60, null, 0);
        PhasePace usual = new PhasePace(1, 0, STEPS, 19, 60, 80, 0);

        assertThat(List.of(planned.fewestDays(), planned.mostDays())).containsExactly(45, 53);
        assertThat(List.of(usual.fewestDays(), usual.mostDays())).containsExactly(60, 70);
    }

    @Test
    void aPhaseThatBeginsIsSubmittedInTimeForItsVote() {
        PhasePace pace = new PhasePace(0, 0, STEPS, 0, 60, null, 7);

        assertThat(pace.mostDays() + pace.voting()).isEqualTo(60);
    }

    @Test
    void afterAThirdOfItsTimeAPhaseWithoutStepsCountsOne() {
        assertThat(new PhasePace(0, 0, STEPS, 20, 60, null, 0).mostDays()).isEqualTo(140);
    }

    @Test
    void aWrittenStepCountsAsDoneAndAnUnsubmittedPhaseHasOneLeft() {
        assertThat(new PhasePace(1, 1, STEPS, 60, 60, null, 0).mostDays()).isEqualTo(180);
        PhasePace returned = new PhasePace(STEPS, 0, STEPS, 70, 60, null, 0);
        assertThat(List.of(returned.fewestDays(), returned.mostDays())).containsExactly(0, 10);
    }

    /**
     * A third of the phases keep their plan within 20 %, a third take 1.3 to 2.5 times as long, and a third have steps of
     * exponentially distributed length. The comparison is the remaining share of the plan, but never before the planned day.
     */
    @Test
    void atHalfThePlannedTimeTheRangeHoldsMostSubmissionsAndItsMiddleBeatsThePlan() {
        Random random = new Random(127);
        int held = 0;
        double errorOfMiddle = 0;
        double errorOfPlan = 0;
        for (int phase = 0; phase < 200; phase++) {
            int steps = random.nextInt(6, 11);
            int planned = 2 * random.nextInt(20, 61);
            double[] lengths = lengths(phase % 3, steps, (double) planned / steps, random);
            Arrays.parallelPrefix(lengths, Double::sum);
            int now = planned / 2;
            int done = (int) Arrays.stream(lengths).filter(it -> it <= now).count();
            long left = Math.max(0, Math.round(lengths[steps - 1]) - now);
            PhasePace pace = new PhasePace(done, 0, steps, now, planned, null, 0);
            held += pace.fewestDays() <= left && left <= pace.mostDays() ? 1 : 0;
            errorOfMiddle += Math.abs((pace.fewestDays() + pace.mostDays()) / 2.0 - left);
            errorOfPlan += Math.abs(Math.max(planned - now, (double) planned * (steps - done) / steps) - left);
        }

        assertThat(held).isGreaterThanOrEqualTo(140);
        assertThat(errorOfMiddle).isLessThan(errorOfPlan);
    }

    private static double[] lengths(int kind, int steps, double planned, Random random) {
        double slowness = kind == 1 ? random.nextDouble(1.3, 2.5) : 1;
        return DoubleStream.generate(() -> kind == 2 ? random.nextExponential() : random.nextDouble(0.8, 1.2))
                .limit(steps)
                .map(it -> it * planned * slowness)
                .toArray();
    }
}
