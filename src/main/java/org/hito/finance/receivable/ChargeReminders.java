package org.hito.finance.receivable;

import io.swagger.v3.oas.annotations.media.Schema;
import java.time.Instant;
import java.util.List;
import java.util.UUID;

/**
 * Lists the payment reminders that a firm has received for a charge. Implemented by the package that sends questions to
 * firms.
 */
public interface ChargeReminders {

    enum Means {
        MAIL,
        /** A team member has a task to call the firm. */
        CALL
    }

    /** @param waiting whether no payment date has been promised yet */
    @Schema(name = "ChargeReminder")
    record Reminder(Instant at, Means by, boolean waiting) {}

    /** Newest first. */
    List<Reminder> of(UUID charge);
}
