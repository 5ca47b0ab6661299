package org.hito.finance.accounting;

import java.math.BigDecimal;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.hito.finance.ledger.Movement;
import org.hito.finance.ledger.Spendings;
import org.hito.spreadsheet.mapping.Remark;

/** Warns about new expenses that are tiny beside the rest of their file, as when a spreadsheet has stored "85.500" as 85.5. */
final class SmallExpenses {

    static final String CODE = "SMALL_EXPENSE";

    private static final BigDecimal THOUSAND = BigDecimal.valueOf(1_000);

    private SmallExpenses() {}

    /** @param added the numbers of the new rows */
    static Stream<Remark> among(List<AccountingRow> rows, Set<Integer> added) {
        List<AccountingRow> expenses = rows.stream()
                .filter(it -> it.values().kind() == Movement.Kind.SPENT
                        && it.values().currency().equals(Spendings.CURRENCY))
                .toList();
        BigDecimal largest = expenses.stream().map(it -> it.values().amount()).reduce(BigDecimal.ZERO, BigDecimal::max);
        List<Integer> numbers = expenses.stream()
                .filter(it -> it.values().amount().compareTo(THOUSAND.min(largest.movePointLeft(3))) < 0)
                .map(AccountingRow::number)
                .filter(added::contains)
                .sorted()
                .toList();
        return Remark.aboutRows(CODE, "accounting.warning." + CODE, numbers).stream();
    }
}
