package org.hito.operation.year.budget;

import java.math.BigDecimal;
import java.util.List;
import java.util.function.Predicate;
import org.hito.finance.ledger.ExpenseActions;
import org.hito.organisation.register.NormalisedNumbers;

/**
 * What separates the expenses of a plan's actions from the expenses of its calendar year, in pesos.
 *
 * @param unassigned the year's operating expenses that name no action
 * @param otherPlans the year's expenses that name an action of another year
 * @param otherYears the expenses of the plan's actions that are dated in another year
 * @param total the year's operating expenses, and its projects' expenses that name an action
 */
public record OtherSpending(BigDecimal unassigned, BigDecimal otherPlans, BigDecimal otherYears, BigDecimal total) {

    static OtherSpending of(List<ExpenseActions.YearPart> parts) {
        return new OtherSpending(
                sum(parts, it -> it.ownAction() == null),
                sum(parts, it -> Boolean.FALSE.equals(it.ownAction())),
                sum(parts, it -> !it.inYear()),
                sum(parts, ExpenseActions.YearPart::inYear));
    }

    /** What the plan's actions spent together. */
    public BigDecimal ofPlan() {
        return total.subtract(unassigned).subtract(otherPlans).add(otherYears);
    }

    private static BigDecimal sum(List<ExpenseActions.YearPart> parts, Predicate<ExpenseActions.YearPart> which) {
        return NormalisedNumbers.number(parts.stream()
                .filter(which)
                .map(ExpenseActions.YearPart::amount)
                .reduce(BigDecimal.ZERO, BigDecimal::add));
    }
}
