package org.hito.finance.ledger;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * An expense of a project.
 *
 * @param payee null if nobody was paid
 * @param action the plan action that it pays for, or null
 * @param purpose null for an expense from a contribution, whose form has no such field
 * @param contribution the contribution that paid for it, or null
 * @param evidence ids of documents of its initiative
 */
public record Spending(
        UUID id,
        UUID project,
        BigDecimal amount,
        LocalDate spentOn,
        String concept,
        @Nullable String payee,
        @Nullable String contractNumber,
        @Nullable String invoiceNumber,
        @Nullable String budgetLine,
        @Nullable UUID action,
        @Nullable String purpose,
        @Nullable UUID contribution,
        List<String> evidence,
        UUID recordedBy,
        Instant recordedAt) {

    /** The project's expense with the id and the values of this movement. */
    public static Spending of(UUID project, Movement it, @Nullable String purpose, @Nullable UUID contribution) {
        return new Spending(
                it.id(),
                project,
                it.amount(),
                it.day(),
                it.concept(),
                it.payee(),
                it.contractNumber(),
                it.invoiceNumber(),
                it.budgetLine(),
                it.action(),
                purpose,
                contribution,
                it.evidence(),
                Objects.requireNonNull(it.recordedBy()),
                it.recordedAt());
    }
}
