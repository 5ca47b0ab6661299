package org.hito.finance.contribution;

import java.math.BigDecimal;
import org.hito.organisation.register.Plain;

/**
 * The budget that the director requested in phase III.
 *
 * @param years the number of years for which resources are requested
 */
public record ResourcePlan(BigDecimal yearlyBudget, String currency, BigDecimal years) {

    public ResourcePlan {
        yearlyBudget = Plain.number(yearlyBudget);
        years = Plain.number(years);
    }

    /** Returns the total for all years. */
    public BigDecimal needed() {
        return Plain.number(yearlyBudget.multiply(years));
    }
}
