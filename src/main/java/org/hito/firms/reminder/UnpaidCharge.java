package org.hito.firms.reminder;

import java.time.LocalDate;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The facts about an unpaid charge that decide whether the firm is reminded.
 *
 * @param charge the delivery's id
 * @param knownSince the date on which it was recorded
 * @param payBy the due date
 * @param promised the latest payment date that the firm promised, or null
 * @param heard the date of the last mail or call about it, or null
 * @param toCall whether a task to call about it is open
 */
record UnpaidCharge(
        UUID charge,
        UUID initiative,
        LocalDate knownSince,
        LocalDate payBy,
        @Nullable LocalDate promised,
        @Nullable LocalDate heard,
        boolean toCall) {

    /** Returns the due date, or the promised date if that is later. */
    LocalDate expected() {
        return promised != null && promised.isAfter(payBy) ? promised : payBy;
    }
}
