package org.hito.finance.receivable;

import io.swagger.v3.oas.annotations.media.Schema;
import java.math.BigDecimal;
import org.hito.organisation.register.NormalisedNumbers;

/**
 * An initiative's income from paid services, in one currency. It is not included in the totals of contributions.
 *
 * @param charged the total charged to firms, excluding write-offs
 * @param paid how much of it was paid
 * @param overdue how much is unpaid after its due date
 */
@Schema(name = "Earned")
public record ServiceIncome(String currency, BigDecimal charged, BigDecimal paid, BigDecimal overdue) {

    public ServiceIncome {
        charged = NormalisedNumbers.number(charged);
        paid = NormalisedNumbers.number(paid);
        overdue = NormalisedNumbers.number(overdue);
    }

    /** The unpaid amount, whether overdue or not. */
    public BigDecimal due() {
        return NormalisedNumbers.number(charged.subtract(paid));
    }
}
