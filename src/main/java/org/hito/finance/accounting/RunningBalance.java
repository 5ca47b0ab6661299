package org.hito.finance.accounting;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Follows the running balance of an accounting file. The newest row may come first, and the balance may restart after a total. */
final class RunningBalance {

    private final Set<Integer> proven = new HashSet<>();
    private final List<FileCheck> breaks = new ArrayList<>();
    private final boolean inverted;
    private CashTotal followed = CashTotal.ZERO;

    /** @param inverted whether expenses raise the balance, as in an account of expenses */
    private RunningBalance(List<FileRow> rows, boolean inverted, @Nullable BigDecimal opening) {
        this.inverted = inverted;
        BigDecimal balance = opening;
        boolean mayRestart = false;
        for (FileRow row : rows) {
            BigDecimal stated = row.balance();
            BigDecimal change =
                    inverted ? row.cash().net().negate() : row.cash().net();
            if (row.isEntry()) {
                BigDecimal expected = balance == null ? null : balance.add(change);
                if (stated != null && expected != null) {
                    compare(row, stated, expected, mayRestart || stated.compareTo(change) == 0);
                }
                balance = stated == null ? expected : stated;
                mayRestart = false;
            } else if (stated != null
                    && (row.role() == FileRow.Role.OPENING_BALANCE || row.role() == FileRow.Role.VOID)) {
                balance = stated;
                mayRestart = false;
            } else {
                mayRestart |= row.role() == FileRow.Role.TOTAL;
            }
        }
    }

    /** Takes the reading that fits best. */
    static RunningBalance of(List<FileRow> rows, @Nullable BigDecimal opening) {
        List<FileRow> upwards = new ArrayList<>(rows);
        Collections.reverse(upwards);
        return Stream.of(false, true)
                .flatMap(inverted -> Stream.of(rows, upwards).map(it -> new RunningBalance(it, inverted, opening)))
                .max(Comparator.comparingInt(it -> it.proven.size()))
                .orElseThrow();
    }

    private void compare(FileRow row, BigDecimal stated, BigDecimal expected, boolean mayRestart) {
        if (stated.compareTo(expected) == 0) {
            proven.add(row.number());
            followed = followed.plus(row.cash());
        } else if (!mayRestart) {
            breaks.add(FileCheck.differing(
                    FileCheck.BALANCE,
                    row.number(),
                    "balance.differs",
                    row.number(),
                    CashTotal.print(stated),
                    CashTotal.print(expected)));
        }
    }

    /** The numbers of the rows that change the balance by their amount. */
    Set<Integer> proven() {
        return proven;
    }

    int breakCount() {
        return breaks.size();
    }

    List<FileCheck> checks() {
        if (!breaks.isEmpty() || proven.isEmpty()) {
            return breaks;
        }
        return List.of(
                inverted && followed.received().signum() > 0
                        ? FileCheck.differing(FileCheck.BALANCE, null, "running.inverted")
                        : FileCheck.agreeing(FileCheck.BALANCE, "running"));
    }
}
