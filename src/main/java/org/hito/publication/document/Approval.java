package org.hito.publication.document;

import java.time.LocalDate;
import org.jspecify.annotations.Nullable;

/**
 * Whether the council has approved a part of the document.
 *
 * @param day null unless it was approved on a recorded day
 */
record Approval(State state, @Nullable LocalDate day) {

    static final Approval PENDING = new Approval(State.PENDING, null);

    /** For what comes from the records, or was decided without a record. The document says nothing about its approval. */
    static final Approval UNSTATED = new Approval(State.UNSTATED, null);

    enum State {
        APPROVED,
        APPROVED_WITH_CONDITIONS,
        /** The phase ended before the initiative was moved in. No council has seen these answers. */
        IMPORTED,
        PENDING,
        UNSTATED
    }

    static Approval on(LocalDate day, boolean withConditions) {
        return new Approval(withConditions ? State.APPROVED_WITH_CONDITIONS : State.APPROVED, day);
    }

    boolean pending() {
        return state == State.PENDING;
    }
}
