package org.hito.initiative;

import java.time.LocalDate;
import org.jspecify.annotations.Nullable;

/**
 * One change of the due date of a milestone, a plan action or a pledge.
 *
 * @param on the day of the change
 * @param wasOverdue whether the date had been missed. One that passes while the initiative is on hold is not
 * @param grounds null if an API client or an earlier release gave none
 */
public record DateMove(LocalDate from, LocalDate to, LocalDate on, boolean wasOverdue, @Nullable String grounds) {}
