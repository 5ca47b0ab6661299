package org.hito.finance.ledger;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import org.hito.organisation.register.NormalisedNumbers;
import org.jspecify.annotations.Nullable;

/**
 * A receipt or an expense, of operations or of a project.
 *
 * @param contribution null for a project's shared expense, as are {@code organisation} and {@code contributor}
 * @param amount negative for a refund, which is a receipt
 * @param pesoValue what a project's expense in another currency counts against its releases; otherwise null
 * @param action the plan action that an expense pays for, if any
 * @param cash false for a contribution in kind, whose amount is its value
 * @param category what a shared expense was for
 * @param evidence ids of documents of the initiative
 * @param recordedBy null where nobody typed it, as in data from an earlier version
 * @param transfer whether it is one of the two halves of a transfer
 * @param additional whether it is the receipt of a transfer that comes on top of its pledge
 */
public record LedgerEntry(
        UUID id,
        UUID initiative,
        String initiativeName,
        @Nullable UUID project,
        @Nullable String projectName,
        @Nullable UUID contribution,
        @Nullable UUID organisation,
        @Nullable String contributor,
        @Nullable String contributionPurpose,
        Movement.Kind kind,
        LocalDate day,
        BigDecimal amount,
        String currency,
        @Nullable BigDecimal pesoValue,
        boolean cash,
        String concept,
        @Nullable String payee,
        @Nullable String contractNumber,
        @Nullable String invoiceNumber,
        @Nullable String budgetLine,
        @Nullable UUID action,
        @Nullable String actionName,
        @Nullable String category,
        List<String> evidence,
        @Nullable UUID recordedBy,
        Instant recordedAt,
        boolean annulled,
        boolean transfer,
        boolean additional) {

    /** The name under which entries are corrected and annulled. */
    public static final String TYPE = "movement";

    /** The books and Hito may date one payment this differently. Weekly payments are further apart. */
    public static final int NEAR_DAYS = 5;

    public LedgerEntry {
        amount = NormalisedNumbers.number(amount);
        pesoValue = pesoValue == null ? null : NormalisedNumbers.number(pesoValue);
    }

    public boolean receipt() {
        return kind == Movement.Kind.RECEIVED;
    }

    public boolean refund() {
        return amount.signum() < 0;
    }

    /** The end of the message keys that name it. */
    public String textKey() {
        if (transfer) {
            return "TRANSFER";
        }
        return refund() ? "REFUND" : kind.name();
    }

    /** Whether it is part of a project's cash in pesos. Gates limit those expenses, and those receipts pay the shared ones. */
    public boolean inProjectBudget() {
        return project != null && cash && currency.equals(Spendings.CURRENCY);
    }

    /** Whether it is a project's cash expense in another currency, which has a value in pesos. */
    public boolean takesPesoValue() {
        return project != null && cash && !receipt() && !inProjectBudget();
    }

    public String page() {
        return "/movements/" + id;
    }
}
