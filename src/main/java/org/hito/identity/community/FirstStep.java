package org.hito.identity.community;

/**
 * Something that has to be there before the first council can meet, published as a bean by the module that has it and listed by
 * its {@code @Order}.
 */
public interface FirstStep {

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
