package org.hito.workflow.validation;

import java.util.stream.IntStream;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests migrations between randomly changed models. This is the longest test of the thorough build, and one class runs in one JVM.
 * {@link RandomMigrationsOddIT} therefore takes half of the seeds.
 */
@AtDepth(Depth.CI)
class RandomMigrationsEvenIT extends RandomHistoriesTestBase {

    static IntStream evenSeeds() {
        return communities().filter(it -> it % 2 == 0);
    }

    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource("evenSeeds")
    void instancesFollowTheirModelsThroughMigrationsReworkAndRollbacks(int seed) {
        assertCommunityRunsAsDrawn(seed);
    }
}
