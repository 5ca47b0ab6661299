package org.hito.dashboard.calendar;

import java.time.Instant;
import java.time.LocalDate;
import org.jspecify.annotations.Nullable;

/**
 * Something that has its day.
 *
 * @param id stays the same for the same thing, whatever its day
 * @param at when it begins, or by when it is done; null where the day is all
 * @param until when it ends, or null
 * @param path the page that it is about
 * @param over it is done: a milestone was approved, a session was held
 */
public record Dated(
        Kind kind,
        String id,
        LocalDate day,
        @Nullable Instant at,
        @Nullable Instant until,
        String title,
        String path,
        boolean over) {

    /** What it is, in the order in which a day tells it. */
    public enum Kind {
        SESSION,
        MILESTONE,
        VOTE,
        CONDITION,
        REVIEW,
        /** Last day on which a firm pays for a service. */
        PAYMENT,
        /** A day of an encounter of firms. */
        ENCOUNTER,
        TASK
    }
}
