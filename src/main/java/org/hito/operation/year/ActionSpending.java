package org.hito.operation.year;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.finance.ledger.ExpenseActions;
import org.hito.operation.plan.YearAction;
import org.hito.organisation.register.NormalisedNumbers;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Adds to the actions of a plan what was spent on them. */
@Component
class ActionSpending {

    private final ExpenseActions expenses;

    ActionSpending(ExpenseActions expenses) {
        this.expenses = expenses;
    }

    /** @param readsExpenses false for councils and advisers, from whom the total of a single expense is withheld */
    List<YearAction> of(OperatingYear year, List<YearAction> actions, LocalDate until, boolean readsExpenses) {
        Map<UUID, ExpenseActions.ActionTotal> totals =
                year.approvedAt() == null || actions.isEmpty() ? Map.of() : expenses.totals(year.initiative(), until);
        return actions.stream()
                .map(it -> it.withSpent(spent(totals.get(it.id()), readsExpenses)))
                .toList();
    }

    private static @Nullable BigDecimal spent(ExpenseActions.@Nullable ActionTotal total, boolean readsExpenses) {
        if (total == null) {
            return BigDecimal.ZERO;
        }
        return readsExpenses || total.entries() > 1 ? NormalisedNumbers.number(total.amount()) : null;
    }
}
