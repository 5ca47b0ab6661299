package org.hito.finance.totals;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.organisation.register.NormalisedNumbers;
import org.hito.platform.text.NameNormaliser;
import org.jspecify.annotations.Nullable;
import org.springframework.util.StringUtils;

/**
 * The expenses of one budget line in one currency.
 *
 * @param budgetLine null for all other expenses
 */
public record BudgetLineTotal(
        @Nullable String budgetLine, String currency, BigDecimal operations, BigDecimal projects) {

    public BudgetLineTotal {
        operations = NormalisedNumbers.number(operations);
        projects = NormalisedNumbers.number(projects);
    }

    /**
     * A line with only one expense in a year would show that expense, so it is named only to those who may read it. This holds in
     * the sum of all years too, or subtracting the other years would reveal it.
     */
    static List<BudgetLineTotal> of(Collection<MovementSum> sums, BooleanSupplier readsEntries) {
        Collection<List<MovementSum>> cells = sums.stream()
                .filter(it -> !it.receipt())
                .collect(Collectors.groupingBy(
                        it -> List.of(it.line(), it.ofProject(), it.year()), LinkedHashMap::new, Collectors.toList()))
                .values();
        List<BudgetLineTotal> lines = new ArrayList<>();
        for (List<MovementSum> cell : cells) {
            MovementSum first = cell.get(0);
            boolean named = StringUtils.hasText(first.budgetLine())
                    && (cell.size() > 1 || first.entries() > 1 || readsEntries.getAsBoolean());
            BigDecimal amount = cell.stream().map(MovementSum::amount).reduce(BigDecimal.ZERO, BigDecimal::add);
            lines.add(new BudgetLineTotal(
                    named ? first.budgetLine() : null,
                    first.currency(),
                    first.ofProject() ? BigDecimal.ZERO : amount,
                    first.ofProject() ? amount : BigDecimal.ZERO));
        }
        return sum(lines.stream());
    }

    /** Whether a table of these lines must say that expenses may be withheld. It uses only what the reader sees, so it reveals nothing. */
    public static boolean mayWithhold(List<BudgetLineTotal> lines) {
        return lines.stream().anyMatch(it -> it.budgetLine == null);
    }

    /** Adds up the lines that differ only in case, accents or spacing. The largest comes first. */
    public static List<BudgetLineTotal> sum(Stream<BudgetLineTotal> all) {
        Map<List<String>, BudgetLineTotal> lines = new HashMap<>();
        all.forEach(it -> lines.merge(
                List.of(it.currency, NameNormaliser.of(Objects.toString(it.budgetLine, ""))),
                it,
                BudgetLineTotal::plus));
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
