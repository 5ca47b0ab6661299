package org.hito.finance.contribution;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The form data of a refund or a transfer.
 *
 * @param to the contribution that receives a transfer; null for a refund
 * @param additional true if a transfer comes on top of the pledge that receives it
 * @param replaces the ledger entry as which the same payment was recorded before
 */
record RefundForm(
        @Nullable UUID to,
        LocalDate day,
        BigDecimal amount,
        String grounds,
        @Nullable List<String> evidence,
        @Nullable Boolean additional,
        @Nullable UUID replaces) {}
