package org.hito.operation.year.budget;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.finance.ledger.ExpenseActions;
import org.hito.operation.plan.YearAction;
import org.hito.operation.year.OperatingYear;
import org.hito.organisation.register.NormalisedNumbers;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Adds to the actions of a plan what was spent on them. */
@Component
public class ActionSpending {

    private final ExpenseActions expenses;

    ActionSpending(ExpenseActions expenses) {
        this.expenses = expenses;
    }

    /** @param readsExpenses false for councils and advisers, from whom the total of a single expense is withheld */
    public List<YearAction> of(OperatingYear year, List<YearAction> actions, LocalDate until, boolean readsExpenses) {
        Map<UUID, ExpenseActions.ActionTotal> totals =
                year.approvedAt() == null || actions.isEmpty() ? Map.of() : expenses.totals(year.initiative(), until);
        return actions.stream()
                .map(it -> it.withSpent(spent(totals.get(it.id()), readsExpenses)))
                .toList();
    }

    /**
     * Null before the plan is approved. It is withheld from councils and advisers if any part is a single expense, because they could subtract the others from the year's total.
     *
     * @param actions all those of the plan, with their expenses
     */
    public @Nullable OtherSpending others(
            OperatingYear year, Stream<YearAction> actions, LocalDate until, boolean readsExpenses) {
        if (year.approvedAt() == null) {
            return null;
        }
        List<ExpenseActions.YearPart> parts = expenses.parts(year.initiative(), year.number(), until);
        long withheld = actions.filter(it -> it.spent() == null).count();
        // Several withheld expenses hide each other, unless totals by year or kind of funds could tell them apart.
        boolean together = withheld > 1
                && parts.stream()
                                .filter(it -> Boolean.TRUE.equals(it.ownAction()))
                                .count()
                        == 1;
        boolean revealing = parts.stream().anyMatch(it -> it.entries() == 1) || (withheld > 0 && !together);
        return readsExpenses || !revealing ? OtherSpending.of(parts) : null;
    }

    private static @Nullable BigDecimal spent(ExpenseActions.@Nullable ActionTotal total, boolean readsExpenses) {
        if (total == null) {
            return BigDecimal.ZERO;
        }
        return readsExpenses || total.entries() > 1 ? NormalisedNumbers.number(total.amount()) : null;
    }
}
