package org.hito.finance.ledger.web;

import io.swagger.v3.oas.annotations.media.Schema;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import org.hito.annulment.Annulment;
import org.hito.finance.ledger.LedgerEntry;
import org.hito.finance.ledger.Movement;
import org.jspecify.annotations.Nullable;

/**
 * A receipt or an expense.
 *
 * @param contribution null for a project's shared expense
 * @param project null for an entry of operations
 * @param cash false for a contribution in kind, whose amount is its value
 * @param pesoValue what a project's expense in another currency counts against its releases; otherwise null
 * @param action the plan action that an expense pays for, or null
 * @param refund whether it returns money to the funder. It is a receipt with a negative amount
 * @param purpose what a shared expense was for
 * @param evidence ids of documents
 * @param annulment why it was annulled and which entry replaces it; not in lists
 * @param replaces the annulled entry that this one corrects; not in lists
 */
@Schema(name = "LedgerEntry")
record LedgerEntryJson(
        UUID id,
        Movement.Kind kind,
        LocalDate day,
        BigDecimal amount,
        String currency,
        @Nullable BigDecimal pesoValue,
        @Nullable UUID contribution,
        @Nullable UUID project,
        UUID initiative,
        @Nullable String contributor,
        boolean cash,
        String concept,
        @Nullable String payee,
        @Nullable String contractNumber,
        @Nullable String invoiceNumber,
        @Nullable String budgetLine,
        @Nullable UUID action,
        boolean refund,
        boolean transfer,
        boolean additional,
        @Nullable String purpose,
        List<String> evidence,
        Instant recordedAt,
        boolean annulled,
        @Nullable Annulment annulment,
        @Nullable UUID replaces) {

    static LedgerEntryJson of(LedgerEntry it) {
        return of(it, null, null);
    }

    static LedgerEntryJson of(LedgerEntry it, @Nullable Annulment annulment, @Nullable UUID replaces) {
        return new LedgerEntryJson(
                it.id(),
                it.kind(),
                it.day(),
                it.amount(),
                it.currency(),
                it.pesoValue(),
                it.contribution(),
                it.project(),
                it.initiative(),
                it.contributor(),
                it.cash(),
                it.concept(),
                it.payee(),
                it.contractNumber(),
                it.invoiceNumber(),
                it.budgetLine(),
                it.action(),
                it.refund(),
                it.transfer(),
                it.additional(),
                it.category(),
                it.evidence(),
                it.recordedAt(),
                it.annulled(),
                annulment,
                replaces);
    }
}
