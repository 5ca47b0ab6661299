package org.hito.finance.accounting;

import java.time.temporal.ChronoUnit;
import java.util.Objects;
import org.hito.finance.ledger.LedgerEntry;
import org.hito.finance.ledger.Movement;
import org.hito.platform.text.NameNormaliser;

/** Recognises the row as which the accounts show a refund, or one half of a transfer. The caller has compared the amounts. */
final class RefundRows {

    private RefundRows() {}

    static boolean namesFunder(AccountingRow row, Reconciliation.Recorded entry) {
        String funder = NameNormaliser.withoutLegalForm(entry.funder());
        return fits(row, entry)
                && (row.funder().named() && row.isOfFunderOf(entry) && !entry.refund()
                        || NameNormaliser.withoutLegalForm(row.values().payee()).equals(funder)
                        || (" " + NameNormaliser.of(row.values().concept()) + " ").contains(" " + funder + " "));
    }

    /** A bank statement may name nobody. The row must then have the entry's contribution or its day. */
    static boolean namesNobody(AccountingRow row, Reconciliation.Recorded entry) {
        EntryValues file = row.values();
        return fits(row, entry)
                && file.payee().isEmpty()
                && (entry.refund() || !row.funder().named())
                && (Objects.equals(file.contribution(), entry.values().contribution())
                        || file.day().equals(entry.values().day()));
    }

    private static boolean fits(AccountingRow row, Reconciliation.Recorded entry) {
        EntryValues file = row.values();
        boolean leaves = (file.kind() == Movement.Kind.SPENT) == (file.amount().signum() > 0);
        return leaves == entry.refund()
                && Math.abs(ChronoUnit.DAYS.between(file.day(), entry.values().day())) <= LedgerEntry.NEAR_DAYS;
    }
}
