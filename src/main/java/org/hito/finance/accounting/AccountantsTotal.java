package org.hito.finance.accounting;

import java.math.BigDecimal;
import java.util.List;
import java.util.stream.Stream;
import org.hito.finance.ledger.Spendings;
import org.hito.spreadsheet.mapping.Answers;
import org.hito.spreadsheet.mapping.Message;
import org.hito.spreadsheet.table.Cell;
import org.hito.spreadsheet.value.NumberColumn;

/** Compares the rows of a file with the totals that the user has from the accountant: {@code total.received} and {@code total.spent}. */
final class AccountantsTotal {

    static final String KEY = "total";

    private AccountantsTotal() {}

    /** @param rows the sum of those that are not left out */
    static List<FileCheck> compare(Answers answers, CashTotal rows) {
        return Stream.concat(compare(answers, "received", rows.received()), compare(answers, "spent", rows.spent()))
                .toList();
    }

    private static Stream<FileCheck> compare(Answers answers, String side, BigDecimal sum) {
        Message label = Message.of("accounting.total." + side);
        return Stream.ofNullable(answers.get(KEY + "." + side))
                .map(Cell::of)
                .filter(it -> !it.blank())
                .map(typed -> {
                    BigDecimal stated = NumberColumn.of(List.of(typed), null)
                            .read(typed, Spendings.CURRENCY)
                            .value();
                    if (stated == null) {
                        return FileCheck.differing(FileCheck.TOTAL, null, "accountant.unreadable", label, typed.text());
                    }
                    return stated.abs().compareTo(sum) == 0
                            ? FileCheck.agreeing(FileCheck.TOTAL, "accountant", label)
                            : FileCheck.differing(
                                    FileCheck.TOTAL,
                                    null,
                                    "accountant.differs",
                                    label,
                                    CashTotal.print(stated.abs()),
                                    CashTotal.print(sum),
                                    CashTotal.print(stated.abs().subtract(sum).abs()));
                });
    }
}
