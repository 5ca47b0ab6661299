package org.hito.finance.receivable;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.UUID;
import org.hito.organisation.register.Plain;

/**
 * What a firm owes for a service since the day on which it was given.
 *
 * @param id that of the delivery
 * @param day of the delivery
 * @param payBy last day to pay it
 * @param paid sum of what came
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
        amount = Plain.number(amount);
        paid = Plain.number(paid);
    }

    /** What has not been paid, expected or not. */
    public BigDecimal left() {
        return Plain.number(amount.subtract(paid));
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
