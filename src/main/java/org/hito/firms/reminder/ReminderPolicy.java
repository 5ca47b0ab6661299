package org.hito.firms.reminder;

import java.time.LocalDate;
import java.util.function.LongSupplier;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.stereotype.Component;

/**
 * Decides when firms get automatic payment reminders: once before the due date and once after it. The intervals are Hito's
 * defaults until the community sets its own; 0 turns a reminder off.
 */
@Component
class ReminderPolicy {

    /**
     * Hito's own choice: charges overdue for longer are left to the team, even when an instance first starts sending
     * reminders.
     */
    static final int LATEST = 60;

    private final LongSupplier before;
    private final LongSupplier after;

    @Autowired
    ReminderPolicy(ReminderDaysBeforeDue before, ReminderDaysAfterDue after) {
        this(before::number, after::number);
    }

    ReminderPolicy(LongSupplier before, LongSupplier after) {
        this.before = before;
        this.after = after;
    }

    /** Returns the latest due date for which a reminder can be sent today. */
    LocalDate last(LocalDate today) {
        return today.plusDays(before.getAsLong());
    }

    /** Returns the earliest expected payment date for which a reminder can still be sent today. */
    LocalDate first(LocalDate today) {
        return today.minusDays(after.getAsLong() + LATEST);
    }

    /** No reminder is due if the team has already reminded the firm, or before the date that the firm promised. */
    boolean due(UnpaidCharge it, LocalDate today) {
        return !it.toCall()
                && (it.promised() == null || it.promised().isBefore(today))
                && (beforehand(it, today) || afterwards(it, today));
    }

    private boolean beforehand(UnpaidCharge it, LocalDate today) {
        LocalDate begin = it.payBy().minusDays(before.getAsLong());
        return before.getAsLong() > 0
                && !today.isBefore(begin)
                && !today.isAfter(it.payBy())
                && it.knownSince().isBefore(begin)
                && (it.heard() == null || it.heard().isBefore(begin));
    }

    private boolean afterwards(UnpaidCharge it, LocalDate today) {
        LocalDate known = it.knownSince().isAfter(it.expected()) ? it.knownSince() : it.expected();
        return after.getAsLong() > 0
                && !today.isBefore(known.plusDays(after.getAsLong()))
                && (it.heard() == null || !it.heard().isAfter(it.payBy()));
    }
}
