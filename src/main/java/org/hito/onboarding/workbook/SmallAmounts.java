package org.hito.onboarding.workbook;

import java.math.BigDecimal;
import java.util.List;
import org.hito.spreadsheet.table.NamedCurrency;
import org.hito.spreadsheet.value.ValueText;
import org.springframework.context.i18n.LocaleContextHolder;

/** Finds the amounts that seem to be written in millions, in a workbook whose other amounts are in pesos. */
final class SmallAmounts {

    private static final List<String> FIELDS = List.of("amount", "budget", "released", "money");

    /** A small amount is below this many pesos, and the largest amount is at least this many times larger. */
    private static final BigDecimal LIMIT = BigDecimal.valueOf(10_000);

    private record Amount(WorkbookRow row, String field, BigDecimal pesos) {}

    private SmallAmounts() {}

    static List<RowDoubt> in(List<WorkbookRow> rows) {
        List<Amount> amounts = rows.stream()
                .flatMap(row -> FIELDS.stream().map(it -> new Amount(row, it, row.amount(it))))
                .filter(it -> it.pesos().signum() > 0 && it.row().currency(it.field()) == NamedCurrency.COP)
                .toList();
        BigDecimal largest = amounts.stream().map(Amount::pesos).reduce(BigDecimal.ZERO, BigDecimal::max);
        return amounts.stream()
                .filter(it -> it.pesos().compareTo(LIMIT) < 0
                        && it.pesos().multiply(LIMIT).compareTo(largest) <= 0)
                .map(it -> RowDoubt.of(
                        it.row(),
                        "SMALL_AMOUNT",
                        it.row().mapped().heading(it.field()),
                        print(it.pesos()),
                        print(largest)))
                .toList();
    }

    private static String print(BigDecimal pesos) {
        return ValueText.number(pesos, LocaleContextHolder.getLocale());
    }
}
