package org.hito.initiative.closure;

import io.swagger.v3.oas.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/**
 * What happened to an item that was open when its initiative closed.
 *
 * @param keeper who is responsible for it now, or null if nobody was named
 */
@Schema(name = "WhatBecameOfIt")
public record ClosureOutcome(Fate fate, @Nullable String keeper) {

    static final ClosureOutcome ENDED = new ClosureOutcome(Fate.ENDED, null);

    public enum Fate {
        HANDED_OVER,
        RETURNED_TO_GIVER,
        ENDED
    }
}
