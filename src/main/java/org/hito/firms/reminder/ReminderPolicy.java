package org.hito.firms.reminder;

import java.time.LocalDate;
import java.util.function.LongSupplier;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.stereotype.Component;

/**
 * On which days firms are reminded of what they owe without anybody's doing: once before the last day to pay, once after it. How many
 * days lie between is ours until the community sets its own; 0 for no reminder.
 */
@Component
class ReminderPolicy {

    /** Ours: what is older is for the team to decide, also when a server begins to remind. */
    static final int LATEST = 60;

    private final LongSupplier before;
    private final LongSupplier after;

    @Autowired
    ReminderPolicy(RemindBefore before, RemindAfter after) {
        this(before::number, after::number);
    }

    ReminderPolicy(LongSupplier before, LongSupplier after) {
        this.before = before;
        this.after = after;
    }

    /** The last day to pay of which a firm may be reminded today. */
    LocalDate last(LocalDate today) {
        return today.plusDays(before.getAsLong());
    }

    /** The first day on which money was expected of which a firm may still be reminded today. */
    LocalDate first(LocalDate today) {
        return today.minusDays(after.getAsLong() + LATEST);
    }

    /** Whoever was reminded by the team needs no other reminder, and whoever named a day has until then. */
    boolean due(Owed it, LocalDate today) {
        return !it.toCall()
                && (it.promised() == null || it.promised().isBefore(today))
                && (beforehand(it, today) || afterwards(it, today));
    }

    private boolean beforehand(Owed it, LocalDate today) {
        LocalDate begin = it.payBy().minusDays(before.getAsLong());
        return before.getAsLong() > 0
                && !today.isBefore(begin)
                && !today.isAfter(it.payBy())
                && it.knownSince().isBefore(begin)
                && (it.heard() == null || it.heard().isBefore(begin));
    }

    private boolean afterwards(Owed it, LocalDate today) {
        LocalDate known = it.knownSince().isAfter(it.expected()) ? it.knownSince() : it.expected();
        return after.getAsLong() > 0
                && !today.isBefore(known.plusDays(after.getAsLong()))
                && (it.heard() == null || !it.heard().isAfter(it.payBy()));
    }
}
