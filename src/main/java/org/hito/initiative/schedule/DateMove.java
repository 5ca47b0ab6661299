package org.hito.initiative.schedule;

import java.time.LocalDate;
import org.jspecify.annotations.Nullable;

/**
 * One change of the due date of a milestone, an action in an annual plan or a pledged contribution.
 *
 * @param on the day of the change
 * @param wasOverdue whether the old date had been missed. A date that passes during a hold does not count as missed
 * @param grounds the reason; null if an API client or an earlier Hito version gave none
 */
public record DateMove(
        LocalDate from,
        LocalDate to,
        LocalDate on,
        boolean wasOverdue,
        @Nullable String grounds) {}
