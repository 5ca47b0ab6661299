package org.hito.creation.importing;

import org.hito.initiative.Phase;
import org.jspecify.annotations.Nullable;

/** The stage of an initiative when it is imported: one of the four phases, or operating. */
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
