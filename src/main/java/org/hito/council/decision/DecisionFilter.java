package org.hito.council.decision;

import java.time.LocalDate;
import java.util.UUID;
import org.hito.council.rule.Outcome;
import org.jspecify.annotations.Nullable;

/**
 * A filter for the decision register; a null component does not filter.
 *
 * @param from first decision date
 * @param to last decision date
 * @param text search terms for the title, initiative and conditions, and for the documents if the user may read them
 */
public record DecisionFilter(
        @Nullable UUID body,
        @Nullable UUID initiative,
        @Nullable Outcome outcome,
        @Nullable LocalDate from,
        @Nullable LocalDate to,
        @Nullable String text,
        @Nullable Review review) {

    public static final DecisionFilter ALL = new DecisionFilter(null, null, null, null, null, null, null);

    /** Filters decisions by their review date. */
    public enum Review {
        /** The review date has been reached, and the decision has not been superseded. */
        DUE,
        /** A review date is set. */
        PLANNED
    }
}
