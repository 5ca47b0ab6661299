package org.hito.firms.reminder;

import java.time.LocalDate;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * An amount that a firm has not paid, as far as it decides whether the firm is reminded.
 *
 * @param charge id of its delivery
 * @param knownSince day on which it was recorded
 * @param payBy last day to pay it
 * @param promised last day for which the firm has promised it, or null
 * @param heard day on which the firm last got a mail about it or was called, or null
 * @param toCall whether somebody has a task to call about it
 */
record Owed(
        UUID charge,
        LocalDate knownSince,
        LocalDate payBy,
        @Nullable LocalDate promised,
        @Nullable LocalDate heard,
        boolean toCall) {

    /** When the money should be there. */
    LocalDate expected() {
        return promised != null && promised.isAfter(payBy) ? promised : payBy;
    }
}
