package org.hito.finance.receivable;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.UUID;
import org.hito.organisation.register.NormalisedNumbers;

/**
 * The amount that a firm owes for a delivered service.
 *
 * @param id the delivery's id
 * @param day the delivery date
 * @param payBy the due date
 * @param paid the sum of its payments
 */
public record Charge(
        UUID id,
        UUID service,
        String serviceName,
        UUID initiative,
        String initiativeName,
        UUID organisation,
        String firm,
        LocalDate day,
        BigDecimal amount,
        String currency,
        LocalDate payBy,
        BigDecimal paid,
        ChargeStatus status) {

    public Charge {
        amount = NormalisedNumbers.number(amount);
        paid = NormalisedNumbers.number(paid);
    }

    /** Returns the unpaid amount, even if it was written off. */
    public BigDecimal left() {
        return NormalisedNumbers.number(amount.subtract(paid));
    }

    public boolean settled() {
        return status == ChargeStatus.PAID;
    }

    public boolean writtenOff() {
        return status == ChargeStatus.WRITTEN_OFF;
    }

    public boolean overdue() {
        return status == ChargeStatus.OVERDUE;
    }
}
