package org.hito.workflow.deadline;

import java.time.LocalDate;
import org.jspecify.annotations.Nullable;

/** The groups of a user's pending work. The menu counts all but the last. */
public enum Urgency {
    OVERDUE,
    THIS_WEEK,
    LATER;

    /** The week starts today, so that Monday's work shows on Friday. */
    public static final int WEEK_DAYS = 7;

    public static Urgency of(@Nullable LocalDate due, boolean overdue, LocalDate today) {
        if (overdue) {
            return OVERDUE;
        }
        return due == null || due.isAfter(today.plusDays(WEEK_DAYS)) ? LATER : THIS_WEEK;
    }
}
