package org.hito.finance.totals;

import java.math.BigDecimal;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.hito.organisation.register.Plain;
import org.hito.platform.PlainName;
import org.jspecify.annotations.Nullable;
import org.springframework.util.StringUtils;

/**
 * The expenses of one budget line in one currency.
 *
 * @param budgetLine null for the expenses that name none
 */
public record BudgetLineTotal(
        @Nullable String budgetLine, String currency, BigDecimal operations, BigDecimal projects) {

    public BudgetLineTotal {
        operations = Plain.number(operations);
        projects = Plain.number(projects);
    }

    /** Lines that differ only in case, accents or spacing are one. The largest comes first. */
    static List<BudgetLineTotal> of(Collection<MovementSum> sums) {
        Map<List<String>, BudgetLineTotal> lines = new HashMap<>();
        for (MovementSum it : sums) {
            if (!it.receipt()) {
                String name = StringUtils.hasText(it.budgetLine()) ? it.budgetLine() : null;
                lines.merge(
                        List.of(it.currency(), PlainName.of(Objects.toString(name, ""))),
                        new BudgetLineTotal(
                                name,
                                it.currency(),
                                it.ofProject() ? BigDecimal.ZERO : it.amount(),
                                it.ofProject() ? it.amount() : BigDecimal.ZERO),
                        BudgetLineTotal::plus);
            }
        }
        return lines.values().stream()
                .sorted(Comparator.comparing(BudgetLineTotal::currency)
                        .thenComparing(it -> it.operations.add(it.projects).negate())
                        .thenComparing(it -> Objects.toString(it.budgetLine, "")))
                .toList();
    }

    private BudgetLineTotal plus(BudgetLineTotal other) {
        return new BudgetLineTotal(
                budgetLine, currency, operations.add(other.operations), projects.add(other.projects));
    }
}
