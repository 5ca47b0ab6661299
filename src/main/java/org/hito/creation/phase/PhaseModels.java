package org.hito.creation.phase;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import org.hito.initiative.Phase;
import org.jspecify.annotations.Nullable;

/** Maps each phase to its BPMN process model. */
public final class PhaseModels {

    public static final String LIFECYCLE = "initiative-lifecycle";

    /** Takes a milestone to its council again after a condition of its approval lapsed. */
    public static final String REOPENING = "milestone-reopening";

    private static final String PHASE = "CallActivity_";
    private static final String OPERATION = "ServiceTask_BeginOperation";

    private PhaseModels() {}

    /** The lifecycle element at which an imported initiative starts, for this phase or, for null, for operation. */
    public static String entry(@Nullable Phase phase) {
        return phase == null
                ? OPERATION
                : PHASE + phase.name().charAt(0) + phase.name().substring(1).toLowerCase(Locale.ROOT);
    }

    public static String process(Phase phase) {
        return "phase-" + phase.name().toLowerCase(Locale.ROOT);
    }

    public static Optional<Phase> phase(String process) {
        return Arrays.stream(Phase.values())
                .filter(it -> process(it).equals(process))
                .findFirst();
    }

    /** Returns the phase of a phase's process. */
    public static Phase of(String process) {
        return phase(process).orElseThrow(() -> new IllegalStateException(process + " leads no phase"));
    }
}
