package org.hito.demo;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * An independent part of the demo story, such as an initiative's lifecycle, a project or a list of actions. It runs one
 * action when due and returns when the next is due. Its state is in the database, so that a later startup can resume it.
 */
interface Storyline {

    /** Returns the number of steps. */
    int length();

    /** Returns the first step, or null if there is none. */
    @Nullable
    NextStep first();

    /** Runs only the due action. Returns the next one, or null at the end. */
    @Nullable
    NextStep advance(NextStep nextStep);

    /** Whether the action must be committed separately, because it writes or signs data that others must see from then on. */
    default boolean needsOwnTransaction(NextStep nextStep) {
        return false;
    }

    /**
     * The next action and its time.
     *
     * @param step the index of the step
     * @param done the number of that step's actions already run
     */
    record NextStep(Instant at, int step, int done) {}
}
