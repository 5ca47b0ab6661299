package org.hito.finance.accounting;

import java.math.BigDecimal;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.finance.ledger.Movement;
import org.hito.finance.ledger.Spendings;
import org.hito.spreadsheet.mapping.Remark;

/** Warns about new rows that stand out from the rest of their file. They are recorded unless somebody leaves them out. */
final class OddRows {

    static final String REPEATED = "REPEATED_VOUCHER";
    static final String TWO_SERIES = "TWO_VOUCHER_SERIES";
    static final String TINY = "SMALL_EXPENSE";

    private static final BigDecimal THOUSAND = BigDecimal.valueOf(1_000);

    private OddRows() {}

    /** @param added the numbers of the new rows */
    static Stream<Remark> among(List<AccountingRow> rows, Set<Integer> added) {
        return Stream.of(
                        remark(REPEATED, repeated(rows), added),
                        remark(TWO_SERIES, inTwoSeries(rows), added),
                        remark(TINY, tiny(rows), added))
                .flatMap(it -> it);
    }

    /** One payment may be listed for each of its invoices, and one invoice when it is accrued and when it is paid. */
    private static Stream<AccountingRow> repeated(List<AccountingRow> rows) {
        return Stream.concat(repeated(rows, it -> it.origin().voucher()), repeated(rows, it -> it.values()
                        .invoiceNumber()))
                .distinct();
    }

    private static Stream<AccountingRow> repeated(List<AccountingRow> rows, Function<AccountingRow, String> document) {
        return rows.stream()
                .filter(it -> !document.apply(it).isEmpty())
                .collect(Collectors.groupingBy(it -> List.of(
                        document.apply(it),
                        it.values().kind(),
                        it.values().amount(),
                        it.values().payee())))
                .values()
                .stream()
                .flatMap(it -> it.stream().skip(1));
    }

    /** Such as the invoice FC-88 and its payment CE-1307, or an advance and its settlement. */
    private static Stream<AccountingRow> inTwoSeries(List<AccountingRow> rows) {
        return rows.stream()
                .filter(it -> !it.origin().voucher().isEmpty())
                .collect(Collectors.groupingBy(it -> List.of(
                        it.values().kind(), it.values().amount(), it.values().payee())))
                .values()
                .stream()
                .filter(alike -> alike.stream()
                                .map(it -> it.origin().voucher().replaceAll("\\P{L}", ""))
                                .distinct()
                                .count()
                        > 1)
                .flatMap(List::stream);
    }

    /** A spreadsheet in another language stores "85.500" as 85.5. */
    private static Stream<AccountingRow> tiny(List<AccountingRow> rows) {
        List<AccountingRow> expenses = rows.stream()
                .filter(it -> it.values().kind() == Movement.Kind.SPENT
                        && it.values().currency().equals(Spendings.CURRENCY))
                .toList();
        BigDecimal largest = expenses.stream().map(it -> it.values().amount()).reduce(BigDecimal.ZERO, BigDecimal::max);
        return expenses.stream()
                .filter(it -> it.values().amount().compareTo(THOUSAND.min(largest.movePointLeft(3))) < 0);
    }

    private static Stream<Remark> remark(String code, Stream<AccountingRow> found, Set<Integer> added) {
        List<Integer> numbers = found.map(AccountingRow::number)
                .filter(added::contains)
                .sorted()
                .toList();
        return Remark.aboutRows(code, "accounting.warning." + code, numbers).stream();
    }
}
