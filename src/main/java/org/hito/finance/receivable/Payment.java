package org.hito.finance.receivable;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.UUID;

/**
 * A firm's payment of a charge.
 *
 * @param evidence the ids of the initiative's documents that are its receipt
 */
public record Payment(
        UUID id,
        UUID delivery,
        LocalDate day,
        BigDecimal amount,
        List<String> evidence,
        UUID recordedBy,
        Instant recordedAt) {

    /** The name under which payments are corrected and annulled. */
    public static final String TYPE = "payment";
}
