package org.hito.finance.contribution;

import java.math.BigDecimal;
import org.hito.organisation.register.NormalisedNumbers;

/**
 * The operating budget that an initiative needs, as its director enters it in phase III of setting it up.
 *
 * @param years the number of years for which resources are requested
 */
public record ResourcePlan(BigDecimal yearlyBudget, String currency, BigDecimal years) {

    public ResourcePlan {
        yearlyBudget = NormalisedNumbers.number(yearlyBudget);
        years = NormalisedNumbers.number(years);
    }

    /** Returns the total for all years. */
    public BigDecimal needed() {
        return NormalisedNumbers.number(yearlyBudget.multiply(years));
    }
}
