package org.hito.finance.receivable;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.UUID;

/**
 * What a firm paid of an amount due.
 *
 * @param evidence ids of documents of the initiative: the receipt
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
