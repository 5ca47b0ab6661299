package org.hito.finance.ledger;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A receipt or an expense of a contribution.
 *
 * @param amount negative for a refund, which is a receipt
 * @param action the plan action that an expense pays for, if any
 * @param concept what was received, or what the money was spent on
 * @param payee who was paid, if anybody
 * @param evidence ids of documents of the initiative
 */
public record Movement(
        UUID id,
        UUID contribution,
        Kind kind,
        LocalDate day,
        BigDecimal amount,
        String concept,
        @Nullable String payee,
        @Nullable String contractNumber,
        @Nullable String invoiceNumber,
        @Nullable String budgetLine,
        @Nullable UUID action,
        List<String> evidence,
        String toldBy,
        @Nullable UUID recordedBy,
        Instant recordedAt) {

    public boolean refund() {
        return amount.signum() < 0;
    }

    /** The direction of the movement. */
    public enum Kind {
        RECEIVED,
        SPENT
    }
}
