package org.hito.finance.receivable;

import io.swagger.v3.oas.annotations.media.Schema;
import java.time.Instant;
import java.util.List;
import java.util.UUID;

/** Which reminders of an amount due a firm has had. Implemented where firms are asked. */
public interface ChargeReminders {

    enum Means {
        MAIL,
        /** Somebody of the team has a task to call. */
        CALL
    }

    /** @param waiting whether nobody has said yet when the firm pays */
    @Schema(name = "ChargeReminder")
    record Reminder(Instant at, Means by, boolean waiting) {}

    /** The last first. */
    List<Reminder> of(UUID charge);
}
