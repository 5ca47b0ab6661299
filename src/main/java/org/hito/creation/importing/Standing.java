package org.hito.creation.importing;

import org.hito.initiative.Phase;
import org.jspecify.annotations.Nullable;

/** The stage that an initiative has reached when it is imported into Hito: one of the four creation phases, or operating. */
public enum Standing {
    MOBILISATION,
    STRATEGY,
    STRUCTURING,
    IMPLEMENTATION,
    OPERATING;

    static Standing of(@Nullable Phase phase) {
        return phase == null ? OPERATING : valueOf(phase.name());
    }

    /** The phase, or null if the initiative is operating. */
    public @Nullable Phase phase() {
        return this == OPERATING ? null : Phase.valueOf(name());
    }
}
