package org.hito.finance.receivable;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.util.UUID;
import org.hito.organisation.register.Plain;
import org.jspecify.annotations.Nullable;

/**
 * What was said about an amount due.
 *
 * @param amountBefore what was due until then
 * @param payByBefore last day to pay it until then
 * @param promisedFor day on which the firm says it pays, or null
 * @param person who recorded it, null where the firm did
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
        /** The firm said when it pays. */
        PROMISED
    }

    public ChargeChange {
        amountBefore = Plain.number(amountBefore);
    }
}
