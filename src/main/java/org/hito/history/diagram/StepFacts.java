package org.hito.history.diagram;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.hito.workflow.engine.Processes.StepRun;
import org.jspecify.annotations.Nullable;

/**
 * What happened at a step, or in one process that it called.
 *
 * @param runs oldest first; several at once for a task that several people do
 * @param people the names of those who did it, and of the council that decided
 * @param decisions oldest first
 */
public record StepFacts(List<StepRun> runs, List<String> people, List<StepDecision> decisions) {

    /** OPEN before it is reached, and then ACTIVE, DONE or CANCELLED. */
    public String state() {
        if (runs.isEmpty()) {
            return "OPEN";
        }
        if (runs.stream().anyMatch(it -> it.left() == null)) {
            return "ACTIVE";
        }
        return runs.stream().allMatch(StepRun::cancelled) && decisions.isEmpty() ? "CANCELLED" : "DONE";
    }

    public @Nullable Instant started() {
        return runs.isEmpty() ? null : runs.get(0).reached();
    }

    /** When it was last left, or else since when it is active. Null before it is reached. */
    public @Nullable Instant date() {
        return runs.stream()
                .filter(it -> it.left() == null)
                .map(StepRun::reached)
                .findFirst()
                .or(() -> runs.stream()
                        .flatMap(it -> Stream.ofNullable(it.left()))
                        .max(Comparator.naturalOrder()))
                .orElse(null);
    }

    /** The time in which it was active, so that simultaneous runs count once. Null until it has ended. */
    public @Nullable Duration took() {
        Duration total = Duration.ZERO;
        Instant counted = Instant.MIN;
        for (StepRun run : runs) {
            Instant left = run.left();
            if (left == null) {
                return null;
            }
            if (left.isAfter(counted)) {
                total = total.plus(Duration.between(run.reached().isAfter(counted) ? run.reached() : counted, left));
                counted = left;
            }
        }
        return runs.isEmpty() ? null : total;
    }

    public @Nullable StepDecision lastDecision() {
        return decisions.isEmpty() ? null : decisions.getLast();
    }
}
