package org.hito.finance.accounting;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.stream.Collectors;
import org.hito.spreadsheet.table.Sheet;
import org.jspecify.annotations.Nullable;
import org.springframework.util.StringUtils;

/**
 * Any row below the headings of an accounting file, read as far as possible.
 *
 * @param cash its amounts without their signs. One whose side is unknown counts as spent
 * @param balance its running balance, or the balance that it states
 * @param hash identifies it in another file of the same layout
 */
record FileRow(
        Sheet.Line line,
        Role role,
        @Nullable LocalDate day,
        CashTotal cash,
        String currency,
        @Nullable BigDecimal balance,
        String hash) {

    enum Role {
        ENTRY,
        VOID,
        TOTAL,
        OPENING_BALANCE,
        BALANCE,
        /** A subtitle, a note or repeated headings. */
        TEXT,
        /** It stands below other headings. */
        OTHER_TABLE
    }

    int number() {
        return line.number();
    }

    boolean isEntry() {
        return role == Role.ENTRY;
    }

    boolean statesBalance() {
        return role == Role.OPENING_BALANCE || role == Role.BALANCE;
    }

    FileRow as(Role other) {
        return new FileRow(line, other, day, cash, currency, balance, hash);
    }

    /** Its cells, as a person would recognise them. */
    String text() {
        return StringUtils.truncate(
                line.cells().stream()
                        .filter(it -> !it.isEmpty() && !it.equals("0"))
                        .distinct()
                        .collect(Collectors.joining(" · ")),
                240);
    }
}
