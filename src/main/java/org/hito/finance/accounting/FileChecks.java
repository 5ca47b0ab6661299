package org.hito.finance.accounting;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Compares the entries of an accounting file with its totals, and with its opening and closing balances. Void rows may count or not. */
final class FileChecks {

    /** The sum of the rows above a place at which a group can begin or end. */
    private record Mark(CashTotal entries, CashTotal withVoid) {

        List<CashTotal> since(Mark earlier) {
            return List.of(entries.minus(earlier.entries), withVoid.minus(earlier.withVoid));
        }
    }

    private final List<Mark> marks = new ArrayList<>();
    private final Map<FileRow, Integer> places = new LinkedHashMap<>();

    FileChecks(List<FileRow> rows, RowGroups accounts) {
        String account = "";
        Mark sum = new Mark(CashTotal.ZERO, CashTotal.ZERO);
        marks.add(sum);
        for (FileRow row : rows) {
            if (row.isEntry()
                    && accounts.kind() == RowGroups.Kind.ACCOUNT
                    && !accounts.of(row).equals(account)) {
                account = accounts.of(row);
                mark(sum);
            }
            if (row.isEntry() || row.role() == FileRow.Role.VOID) {
                sum = new Mark(
                        row.isEntry() ? sum.entries.plus(row.cash()) : sum.entries, sum.withVoid.plus(row.cash()));
            } else {
                mark(sum);
                places.put(row, marks.size() - 1);
            }
        }
        mark(sum);
    }

    private void mark(Mark sum) {
        if (!marks.getLast().equals(sum)) {
            marks.add(sum);
        }
    }

    /** @param oneColumn whether receipts and expenses share a column, so that a total does not say which it adds up */
    List<FileCheck> totals(boolean oneColumn) {
        List<FileCheck> checks = new ArrayList<>();
        NavigableSet<Integer> breaks = new TreeSet<>(places.values());
        places.forEach((row, place) -> {
            if (row.role() == FileRow.Role.TOTAL && !row.cash().equals(CashTotal.ZERO)) {
                boolean agrees = IntStream.range(0, marks.size())
                        .anyMatch(other ->
                                between(place, other).stream().anyMatch(it -> fits(row.cash(), it, oneColumn)));
                // A difference is explained with the rows up to the next subtitle or total.
                int neighbour = place == 0 || RowGroups.isSectionHeading(row.line())
                        ? Objects.requireNonNullElse(breaks.higher(place), marks.size() - 1)
                        : Objects.requireNonNullElse(breaks.lower(place), 0);
                checks.add(
                        agrees
                                ? FileCheck.agreeing(FileCheck.TOTAL, "totals")
                                : FileCheck.differing(
                                        FileCheck.TOTAL,
                                        row.number(),
                                        "total.differs",
                                        row.number(),
                                        oneColumn
                                                ? CashTotal.print(row.cash().gross())
                                                : row.cash().text(),
                                        between(place, neighbour).get(0).text()));
            }
        });
        return checks;
    }

    private static boolean fits(CashTotal total, CashTotal sum, boolean oneColumn) {
        if (oneColumn) {
            return Stream.of(sum.received(), sum.spent(), sum.net().abs(), sum.gross())
                    .anyMatch(it -> it.compareTo(total.gross()) == 0);
        }
        return total.equals(sum)
                || total.equals(CashTotal.of(true, sum.spent()))
                || total.equals(CashTotal.of(false, sum.received()))
                || (total.net().signum() != 0 && total.net().compareTo(sum.net()) == 0);
    }

    /** Each balance is compared with the one before it. The two that the titles state are compared across the whole file. */
    List<FileCheck> balances(@Nullable BigDecimal opening, @Nullable BigDecimal closing) {
        List<FileCheck> checks = new ArrayList<>();
        BigDecimal previous = opening;
        int from = 0;
        for (Map.Entry<FileRow, Integer> place : places.entrySet()) {
            FileRow row = place.getKey();
            BigDecimal stated = row.balance();
            if (row.statesBalance() && stated != null) {
                if (previous != null && row.role() == FileRow.Role.BALANCE && place.getValue() > from) {
                    checks.add(balance(previous, stated, between(from, place.getValue()), row.number()));
                }
                previous = stated;
                from = place.getValue();
            }
        }
        if (opening != null && closing != null) {
            checks.add(balance(opening, closing, between(0, marks.size() - 1), null));
        }
        return checks;
    }

    private static FileCheck balance(
            BigDecimal opening, BigDecimal closing, List<CashTotal> sums, @Nullable Integer row) {
        if (sums.stream()
                .anyMatch(it -> opening.add(it.net()).compareTo(closing) == 0
                        || (it.received().signum() == 0
                                && opening.add(it.spent()).compareTo(closing) == 0))) {
            return FileCheck.agreeing(FileCheck.BALANCE, "balances");
        }
        return FileCheck.differing(
                FileCheck.BALANCE,
                row,
                row == null ? "closing.differs" : "balance.differs",
                String.valueOf(row),
                CashTotal.print(closing),
                CashTotal.print(opening.add(sums.get(0).net())));
    }

    private List<CashTotal> between(int one, int other) {
        return marks.get(Math.max(one, other)).since(marks.get(Math.min(one, other)));
    }
}
