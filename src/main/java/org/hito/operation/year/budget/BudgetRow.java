package org.hito.operation.year.budget;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.operation.plan.YearAction;
import org.jspecify.annotations.Nullable;

/**
 * An action in the table that compares a plan's approved and current costs with its expenses.
 *
 * @param spent null where it is withheld
 * @param change null if its cost is the approved one
 */
public record BudgetRow(
        String name,
        BigDecimal approved,
        BigDecimal current,
        @Nullable BigDecimal spent,
        @Nullable PlanChange change) {

    /** Leaves out the actions that have no money and no change. */
    static List<BudgetRow> of(YearBudget year) {
        Map<UUID, PlanChange> changes = year.changes().stream().collect(Collectors.toMap(PlanChange::action, it -> it));
        return Stream.concat(
                        year.actions().stream().map(it -> of(it, PlanComparison.cost(it), changes.get(it.id()))),
                        year.dropped().stream().map(it -> of(it, BigDecimal.ZERO, changes.get(it.id()))))
                .filter(it ->
                        it.change != null || it.current.signum() > 0 || (it.spent != null && it.spent.signum() > 0))
                .toList();
    }

    private static BudgetRow of(YearAction action, BigDecimal current, @Nullable PlanChange change) {
        return new BudgetRow(
                action.name(), change == null ? current : change.approved(), current, action.spent(), change);
    }

    public boolean overspent() {
        return spent != null && spent.compareTo(current) > 0;
    }
}
