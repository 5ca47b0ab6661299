package org.hito.initiative.schedule;

import java.util.stream.DoubleStream;
import org.jspecify.annotations.Nullable;

/**
 * How far a running phase has come, and how many more calendar days that implies until it is submitted. There are two
 * estimates: by the phase's length, and by its own pace.
 *
 * @param done the required steps that are completed or waived
 * @param written further steps whose writer has finished
 * @param elapsed days since the phase began, without holds
 * @param planned its planned length in days
 * @param usual the median length of this phase in other initiatives; null if too few have completed it
 * @param voting the calendar days of the council's vote, which both lengths include
 */
public record PhasePace(
        int done,
        int written,
        int total,
        int elapsed,
        int planned,
        @Nullable Integer usual,
        int voting) {

    private static final int STEPS_FOR_A_PACE = 2;

    public int length() {
        return usual == null ? planned : usual;
    }

    /** Whether enough has happened for the phase's own pace to say something. */
    public boolean hasPace() {
        return done + written >= STEPS_FOR_A_PACE || 3 * elapsed >= planned;
    }

    /** The smaller estimate, if the open step were done today. */
    public int fewestDays() {
        return (int) Math.round(estimates(finished() + 1).min().orElseThrow());
    }

    /** The larger estimate, with the open step still to do. */
    public int mostDays() {
        return (int) Math.round(estimates(finished()).max().orElseThrow());
    }

    /** Until a phase is submitted, there is always a step left. */
    private int finished() {
        return Math.min(done + written, steps() - 1);
    }

    private int steps() {
        return Math.max(1, total);
    }

    private DoubleStream estimates(int finished) {
        double byLength = (double) Math.max(0, length() - voting) * (steps() - finished) / steps();
        int counted = Math.max(1, finished);
        return hasPace()
                ? DoubleStream.of(byLength, (double) elapsed * (steps() - counted) / counted)
                : DoubleStream.of(byLength);
    }
}
