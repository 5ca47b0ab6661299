package org.hito.operation.year.budget;

import java.math.BigDecimal;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.hito.operation.plan.YearAction;
import org.jspecify.annotations.Nullable;

/** A plan's actions with their current costs, and how these differ from what the council approved. */
public record YearBudget(
        List<YearAction> actions, List<YearAction> dropped, List<PlanChange> changes, AmendmentStatus amendment) {

    public static final YearBudget NONE = new YearBudget(List.of(), List.of(), List.of(), AmendmentStatus.NONE);

    /** Whether it has changes that need the council's approval and do not have it yet. */
    public boolean hasUnapprovedChanges() {
        return amendment == AmendmentStatus.NEEDED || amendment == AmendmentStatus.SUBMITTED;
    }

    public List<BudgetRow> rows() {
        return BudgetRow.of(this);
    }

    /** Null if the total of an action is withheld, because subtracting the others would reveal it. */
    public @Nullable BigDecimal totalSpent() {
        List<YearAction> all = Stream.concat(actions.stream(), dropped.stream()).toList();
        return all.stream().anyMatch(it -> it.spent() == null)
                ? null
                : all.stream().map(YearAction::spent).filter(Objects::nonNull).reduce(BigDecimal.ZERO, BigDecimal::add);
    }
}
