package org.hito.workflow.validation;

import java.util.stream.IntStream;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs the seeds that {@link RandomMigrationsEvenIT} leaves out. */
@AtDepth(Depth.THOROUGH)
class RandomMigrationsOddIT extends RandomHistoriesTestBase {

    static IntStream oddSeeds() {
        return communities().filter(it -> it % 2 != 0);
    }

    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource("oddSeeds")
    void instancesFollowTheirModelsThroughMigrationsReworkAndRollbacks(int seed) {
        assertCommunityRunsAsDrawn(seed);
    }
}
