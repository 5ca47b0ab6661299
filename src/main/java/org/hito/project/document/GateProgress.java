package org.hito.project.document;

import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import org.hito.project.register.Gate;
import org.hito.project.register.GateOutcome;
import org.hito.project.register.ProjectPath;
import org.hito.project.register.ProjectStatus;
import org.jspecify.annotations.Nullable;

/**
 * A project's progress through its five gates, for display: the gates passed, the current gate, and the latest decision at
 * each.
 */
public record GateProgress(List<GateStep> legs) {

    /** A gate's position relative to the project's current gate. */
    public enum Place {
        PASSED,
        HERE,
        AHEAD,
        /** Not required of a small project. */
        SKIPPED
    }

    /**
     * @param status the project's status at its current gate, or the outcome with which it passed an earlier gate
     * @param last the latest decision at this gate if it still holds, or null
     * @param times the number of decisions at this gate
     */
    public record GateStep(Gate gate, Place place, String status, ProjectView.@Nullable Decision last, int times) {}

    /** Whether the project was cancelled, so that it will not reach the remaining gates. */
    public boolean stopped() {
        return legs.stream().anyMatch(it -> it.status().equals(ProjectStatus.KILLED.name()));
    }

    public static GateProgress of(ProjectView project) {
        // A project that outgrew the short path has no decision at the gates that it skipped.
        Predicate<Gate> skipped = gate -> project.path() == ProjectPath.SHORT
                ? !ProjectPath.SHORT.has(gate)
                : project.earlierGates() == null
                        && gate.compareTo(project.gate()) < 0
                        && project.decisions().stream().noneMatch(it -> it.gate() == gate);
        return new GateProgress(legs(project.gate(), project.status(), project.decisions(), skipped));
    }

    static List<GateStep> legs(
            Gate now, ProjectStatus status, List<ProjectView.Decision> decisions, Predicate<Gate> skipped) {
        return Arrays.stream(Gate.values())
                .map(gate -> leg(
                        gate,
                        skipped.test(gate) ? Place.SKIPPED : place(gate, now, status),
                        status,
                        decisions.stream().filter(it -> it.gate() == gate).toList()))
                .toList();
    }

    private static GateStep leg(Gate gate, Place place, ProjectStatus status, List<ProjectView.Decision> here) {
        String shown = switch (place) {
            case PASSED -> GateOutcome.GO.name();
            case HERE -> status.name();
            case AHEAD, SKIPPED -> "PENDING";
        };
        // An approval, hold or cancellation no longer holds at a gate that is open again.
        boolean open = place != Place.PASSED && (place != Place.HERE || status == ProjectStatus.ACTIVE);
        ProjectView.Decision last = here.isEmpty() ? null : here.getLast();
        boolean outdated = open && last != null && last.decision() != GateOutcome.RECYCLE;
        return new GateStep(gate, place, shown, outdated ? null : last, here.size());
    }

    private static Place place(Gate gate, Gate now, ProjectStatus status) {
        if (status == ProjectStatus.CLOSED || gate.ordinal() < now.ordinal()) {
            return Place.PASSED;
        }
        return gate == now ? Place.HERE : Place.AHEAD;
    }
}
