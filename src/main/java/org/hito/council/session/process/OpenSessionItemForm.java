package org.hito.council.session.process;

import org.jspecify.annotations.Nullable;

/**
 * The form that opens an agenda item or leaves it out.
 *
 * @param point its number
 * @param then what happens to an item that is left out
 */
public record OpenSessionItemForm(
        String point,
        Decision decision,
        @Nullable String grounds,
        @Nullable Then then) {

    public enum Decision {
        OPEN,
        LEAVE_OUT
    }

    public enum Then {
        WRITTEN_VOTE,
        ANOTHER_SESSION
    }
}
