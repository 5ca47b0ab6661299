package org.hito.workflow.validation;

import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests initiatives that start on randomly changed models. */
@AtDepth(Depth.THOROUGH)
class RandomModelChangesIT extends RandomHistoriesTestBase {

    @ParameterizedTest
    @MethodSource("seeds")
    void aChangeIsRejectedWithItsCauseOrRunsToTheEndAsDrawn(int seed) {
        assertHistoryRunsAsDrawn(seed);
    }
}
