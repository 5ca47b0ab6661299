package org.hito.onboarding.past;

import org.hito.project.register.Gate;
import org.jspecify.annotations.Nullable;

/** The stage that a project has reached, as stated in an imported workbook. */
public enum ReachedStage {
    IDEA(null),
    SCREENING(Gate.G0),
    FORMULATION(Gate.G1),
    EXECUTION(Gate.G2),
    CLOSING(Gate.G3),
    FINISHED(Gate.G4);

    private final @Nullable Gate lastPassed;

    ReachedStage(@Nullable Gate lastPassed) {
        this.lastPassed = lastPassed;
    }

    @Nullable
    Gate lastPassed() {
        return lastPassed;
    }
}
