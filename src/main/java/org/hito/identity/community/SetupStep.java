package org.hito.identity.community;

import java.util.function.BooleanSupplier;

/**
 * An item on the setup checklist of a new installation, which prepares the first council meeting. The responsible
 * module declares it as a bean. Steps are listed by their {@code @Order}.
 */
public interface SetupStep {

    /** A step with a fixed page. */
    record Simple(String name, String path, boolean canWait, BooleanSupplier check) implements SetupStep {

        @Override
        public boolean done() {
            return check.getAsBoolean();
        }
    }

    /** {@code first-step.<name>} says what to do, {@code first-step.<name>.why} what depends on it. */
    String name();

    /** The page on which it is done. */
    String path();

    boolean done();

    /** Whether the step is only recommended. */
    default boolean canWait() {
        return false;
    }

    /** Whether a user other than the administrator must do the step. */
    default boolean byOthers() {
        return false;
    }

    /** Whether doing this step completes the setup, even if others were skipped. */
    default boolean endsTheBeginning() {
        return false;
    }
}
