package org.hito.initiative;

import java.time.LocalDate;
import org.jspecify.annotations.Nullable;

/**
 * One change of the due date of a milestone, a plan action or a pledge.
 *
 * @param on the day of the change
 * @param grounds null if an API client or an earlier release gave none
 */
public record DateMove(LocalDate from, LocalDate to, LocalDate on, @Nullable String grounds) {

    /** Whether the date had already passed when it was changed. */
    public boolean wasOverdue() {
        return from.isBefore(on);
    }
}
