package org.hito.creation.progress;

import java.util.EnumSet;
import java.util.Objects;
import java.util.Optional;
import org.hito.initiative.Initiative;
import org.hito.initiative.Phase;
import org.hito.platform.Permission;
import org.hito.platform.problem.StateConflict;

/** The rule that says on which phase a team can work. */
final class WritablePhases {

    private WritablePhases() {}

    /** The phase whose milestone comes next, also while the launch is awaited. Empty once the initiative operates or is closed. */
    static Optional<Phase> current(Initiative initiative) {
        if (initiative.hasOperated() || !initiative.status().open()) {
            return Optional.empty();
        }
        return EnumSet.range(Objects.requireNonNullElse(initiative.phase(), Phase.MOBILISATION), Phase.IMPLEMENTATION)
                .stream()
                .filter(it -> it == Phase.IMPLEMENTATION
                        || !initiative.milestone(it).status().approved())
                .findFirst();
    }

    /** The current phase, or the next one while the council has the current milestone. */
    static Optional<Phase> writable(Initiative initiative) {
        return current(initiative)
                .flatMap(it -> initiative.milestone(it).status().open() ? Optional.of(it) : it.next());
    }

    static Permission permission(Initiative initiative, Phase phase) {
        boolean later =
                writable(initiative).filter(it -> it.compareTo(phase) < 0).isPresent();
        return initiative
                .status()
                .workPermission()
                .unless(later, () -> StateConflict.harmless("problem.step.later-phase", phase.number() - 1))
                .unless(
                        !writable(initiative).equals(Optional.of(phase)),
                        () -> StateConflict.harmless("problem.step.earlier-phase"));
    }
}
