package org.hito.command;

import org.jspecify.annotations.Nullable;

/**
 * Adds optimistic locking to a command with a PUT or PATCH route. Hito derives the record's ETag from its state and
 * checks {@code If-Match}.
 */
public interface Versioned<S> {

    /**
     * The record's editable state, as anything that converts to JSON, or null if there is no record yet. It must not depend on the
     * reader, the language or the date, and must contain no secret: a client could test guesses against the tag.
     */
    @Nullable
    Object state(S subject);
}
