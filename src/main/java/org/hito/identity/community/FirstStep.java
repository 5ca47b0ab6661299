package org.hito.identity.community;

import java.util.function.BooleanSupplier;

/**
 * Something that has to be there before the first council can meet, published as a bean by the module that has it and listed by
 * its {@code @Order}.
 */
public interface FirstStep {

    /** A step with a fixed page. */
    record Simple(String name, String path, boolean canWait, BooleanSupplier check) implements FirstStep {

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

    /** Hito works without it, less well. */
    default boolean canWait() {
        return false;
    }

    /** Whoever administers can only see to it that somebody else does it. */
    default boolean byOthers() {
        return false;
    }

    /** With this one the beginning is over, whatever was left out. */
    default boolean endsTheBeginning() {
        return false;
    }
}
