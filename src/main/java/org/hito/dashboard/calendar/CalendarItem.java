package org.hito.dashboard.calendar;

import java.time.Instant;
import java.time.LocalDate;
import java.util.Locale;
import org.hito.workflow.deadline.Deadline;
import org.jspecify.annotations.Nullable;

/**
 * An entry in the calendar.
 *
 * @param id stable for the same subject, even if its date changes
 * @param at the start time or deadline; null for an all-day entry
 * @param until the end time, or null
 * @param path the page that the entry links to
 * @param over whether it is done, such as an approved milestone or a session that was held
 * @param deadline the declared due date that this entry shows, or null
 * @param onHold whether its initiative is on hold, so that it is not overdue
 */
public record CalendarItem(
        Kind kind,
        String id,
        LocalDate day,
        @Nullable Instant at,
        @Nullable Instant until,
        String title,
        String path,
        boolean over,
        @Nullable Deadline deadline,
        boolean onHold) {

    CalendarItem(
            Kind kind,
            String id,
            LocalDate day,
            @Nullable Instant at,
            @Nullable Instant until,
            String title,
            String path,
            boolean over) {
        this(kind, id, day, at, until, title, path, over, null, false);
    }

    static CalendarItem of(Deadline it) {
        String title = it.initiativeName() == null ? it.title() : it.title() + " · " + it.initiativeName();
        return new CalendarItem(
                Kind.DEADLINE,
                it.kind().toLowerCase(Locale.ROOT) + "-" + it.id(),
                it.day(),
                null,
                null,
                title,
                it.path(),
                false,
                it,
                false);
    }

    /** The name of its kind, or of its deadline's kind. */
    public String type() {
        return deadline == null ? kind.name() : deadline.kind();
    }

    /** The message key of the type. */
    public String label() {
        return (deadline == null ? "portfolio.calendar.kind." : "deadline.kind.") + type();
    }

    public boolean overdue(LocalDate today) {
        return deadline != null
                ? deadline.overdue()
                : !over && !onHold && day.isBefore(today) && kind != Kind.SESSION && kind != Kind.ENCOUNTER;
    }

    /** The kind of entry, in the order in which entries are listed within a day. */
    public enum Kind {
        SESSION,
        MILESTONE,
        LAUNCH,
        VOTE,
        CONDITION,
        REVIEW,
        /** A {@link Deadline}, which names its own kind. */
        DEADLINE,
        /** One day of a firm event. */
        ENCOUNTER,
        TASK
    }
}
