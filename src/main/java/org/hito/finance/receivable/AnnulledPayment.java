package org.hito.finance.receivable;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A firm's payment for a service that was annulled as a mistake and no longer counts.
 *
 * @param replacedBy the payment that corrects it, or null
 */
public record AnnulledPayment(
        UUID id,
        LocalDate day,
        BigDecimal amount,
        String grounds,
        @Nullable UUID replacedBy) {}
