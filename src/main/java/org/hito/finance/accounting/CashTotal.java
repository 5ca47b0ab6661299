package org.hito.finance.accounting;

import java.math.BigDecimal;
import java.util.Collection;
import org.hito.organisation.register.NormalisedNumbers;
import org.hito.platform.i18n.Amounts;
import org.hito.spreadsheet.mapping.Message;

/** A sum of receipts and a sum of expenses. */
public record CashTotal(BigDecimal received, BigDecimal spent) {

    static final CashTotal ZERO = new CashTotal(BigDecimal.ZERO, BigDecimal.ZERO);

    public CashTotal {
        received = NormalisedNumbers.number(received);
        spent = NormalisedNumbers.number(spent);
    }

    static CashTotal of(boolean expense, BigDecimal amount) {
        return expense ? new CashTotal(BigDecimal.ZERO, amount) : new CashTotal(amount, BigDecimal.ZERO);
    }

    static CashTotal of(Collection<FileRow> rows) {
        return rows.stream().map(FileRow::cash).reduce(ZERO, CashTotal::plus);
    }

    CashTotal plus(CashTotal other) {
        return new CashTotal(received.add(other.received), spent.add(other.spent));
    }

    CashTotal minus(CashTotal other) {
        return new CashTotal(received.subtract(other.received), spent.subtract(other.spent));
    }

    CashTotal mirrored() {
        return new CashTotal(spent, received);
    }

    BigDecimal net() {
        return received.subtract(spent);
    }

    BigDecimal gross() {
        return received.add(spent);
    }

    Message text() {
        return Message.of("accounting.cash", print(received), print(spent));
    }

    static String print(BigDecimal amount) {
        return new Amounts().of(amount);
    }
}
