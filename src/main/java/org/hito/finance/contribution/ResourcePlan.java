package org.hito.finance.contribution;

import java.math.BigDecimal;
import org.hito.organisation.register.NormalisedNumbers;
import org.jspecify.annotations.Nullable;

/**
 * The operating budget that an initiative needs, as its director enters it in phase III of setting it up.
 *
 * @param years the number of years for which resources are requested
 * @param firstYear the calendar year in which it was entered; null until it is stored
 */
public record ResourcePlan(
        BigDecimal yearlyBudget,
        String currency,
        BigDecimal years,
        @Nullable Integer firstYear) {

    public ResourcePlan {
        yearlyBudget = NormalisedNumbers.number(yearlyBudget);
        years = NormalisedNumbers.number(years);
    }

    public ResourcePlan(BigDecimal yearlyBudget, String currency, BigDecimal years) {
        this(yearlyBudget, currency, years, null);
    }

    public boolean beginsAfter(int year) {
        return firstYear != null && firstYear > year;
    }

    /** A part of a year covers that whole calendar year. */
    public boolean covers(int year) {
        return firstYear == null
                || (year >= firstYear
                        && BigDecimal.valueOf((long) year - firstYear).compareTo(years) < 0);
    }

    /** Returns the total for all years. */
    public BigDecimal needed() {
        return NormalisedNumbers.number(yearlyBudget.multiply(years));
    }
}
