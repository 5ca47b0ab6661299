package org.hito.dashboard.calendar;

import java.time.Instant;
import java.time.LocalDate;
import java.util.Locale;
import org.hito.workflow.deadline.Deadline;
import org.jspecify.annotations.Nullable;

/**
 * Something that has its day.
 *
 * @param id stays the same for the same thing, whatever its day
 * @param at when it begins, or by when it is done; null where the day is all
 * @param until when it ends, or null
 * @param path the page that it is about
 * @param over it is done: a milestone was approved, a session was held
 * @param deadline the declared due date that this entry shows, or null
 * @param onHold whether its initiative is on hold, so that it is not overdue
 */
public record Dated(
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

    Dated(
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

    /** {@link Kind} is released and gains no values, so a deadline gets the nearest one. */
    static Dated of(Deadline it) {
        Kind kind =
                switch (it.kind()) {
                    case "PAYMENT", "PLEDGE" -> Kind.PAYMENT;
                    default -> Kind.TASK;
                };
        String title = it.initiativeName() == null ? it.title() : it.title() + " · " + it.initiativeName();
        return new Dated(
                kind,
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

    /** The exact kind. */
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
