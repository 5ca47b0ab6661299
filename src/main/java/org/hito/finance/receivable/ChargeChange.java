package org.hito.finance.receivable;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.util.UUID;
import org.hito.organisation.register.NormalisedNumbers;
import org.jspecify.annotations.Nullable;

/**
 * A change to what a firm owes for a service: a correction, a write-off or a promised payment date.
 *
 * @param amountBefore the amount before the change
 * @param payByBefore the due date before the change
 * @param promisedFor the date on which the firm promises to pay, or null
 * @param person who recorded it; null if the firm did
 */
public record ChargeChange(
        UUID id,
        UUID delivery,
        Kind kind,
        BigDecimal amountBefore,
        LocalDate payByBefore,
        @Nullable LocalDate promisedFor,
        String grounds,
        @Nullable UUID person,
        Instant at) {

    public enum Kind {
        CORRECTED,
        WRITTEN_OFF,
        /** The firm promised a payment date. */
        PROMISED
    }

    public ChargeChange {
        amountBefore = NormalisedNumbers.number(amountBefore);
    }
}
