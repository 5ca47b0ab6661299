package org.hito.initiative.page;

import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An initiative's progress through its phases and their milestones, prepared for drawing as a line with a marker for today. */
public record PhaseProgressLine(List<Leg> legs, boolean late) {
    /** Limits that keep today's marker clear of the milestone symbols on both sides. */
    private static final int LEAST = 5;

    private static final int MOST = 85;

    /**
     * A phase: its name, and its milestone's status, round, planned date and decision date.
     *
     * @param elsewhere whether the milestone was decided before the initiative was imported into Hito. Without a decision
     *     date, it is not documented
     */
    public record Step(
            String phase,
            String status,
            int round,
            @Nullable LocalDate planned,
            @Nullable LocalDate decided,
            boolean elsewhere) {}

    /** @param walked the progress towards the milestone, 0 to 100 */
    public record Leg(Step step, int number, State state, int walked, boolean late) {
        public String numeral() {
            return List.of("I", "II", "III", "IV").get(number - 1);
        }
    }

    public enum State {
        DONE,
        CURRENT,
        NEXT
    }

    /**
     * @param current the running phase, or null when none is running
     * @param started the day on which the first phase began
     */
    public static PhaseProgressLine of(List<Step> steps, @Nullable String current, LocalDate started, LocalDate today) {
        List<Leg> legs = new ArrayList<>();
        LocalDate from = started;
        String running = running(steps, current);
        for (Step step : steps) {
            State state = stateOf(step, running);
            boolean late = state == State.CURRENT
                    && !approved(step)
                    && step.planned() != null
                    && today.isAfter(step.planned());
            legs.add(new Leg(step, legs.size() + 1, state, progress(state, from, step.planned(), today), late));
            if (step.decided() != null) {
                from = step.decided();
            }
        }
        return new PhaseProgressLine(legs, legs.stream().anyMatch(Leg::late));
    }

    /**
     * Returns the phase to draw as running. Between a milestone's approval and the start of the next phase, that is the next
     * phase.
     */
    private static @Nullable String running(List<Step> steps, @Nullable String current) {
        boolean behind = false;
        for (Step step : steps) {
            if (!approved(step) && (behind || step.phase().equals(current))) {
                return step.phase();
            }
            behind |= step.phase().equals(current);
        }
        return null;
    }

    private static boolean approved(Step step) {
        return step.status().startsWith("APPROVED");
    }

    private static State stateOf(Step step, @Nullable String current) {
        if (step.phase().equals(current)) {
            return State.CURRENT;
        }
        return approved(step) ? State.DONE : State.NEXT;
    }

    private static int progress(State state, LocalDate from, @Nullable LocalDate planned, LocalDate today) {
        if (state != State.CURRENT) {
            return state == State.DONE ? 100 : 0;
        }
        if (planned == null || !planned.isAfter(from)) {
            return 50;
        }
        long share = 100 * ChronoUnit.DAYS.between(from, today) / ChronoUnit.DAYS.between(from, planned);
        return (int) Math.max(LEAST, Math.min(MOST, share));
    }
}
