package org.hito.finance.ledger;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.finance.allocation.AvailableCashRule;
import org.hito.finance.allocation.AvailableCashRule.CashFlow;
import org.hito.finance.allocation.AvailableCashRule.Share;
import org.hito.finance.allocation.AvailableCashRule.SharedExpense;

/**
 * Divides the shared expenses of projects among the contributions that fund them, by applying {@link AvailableCashRule} to
 * ledger entries. The order of entry does not affect the result.
 */
public final class SharedExpenses {

    /** The rule breaks ties by position, so the entries of a day are ordered by their content. */
    private static final Comparator<LedgerEntry> BY_CONTENT = Comparator.comparing(LedgerEntry::day)
            .thenComparing(LedgerEntry::kind)
            .thenComparing(LedgerEntry::amount, Comparator.reverseOrder())
            .thenComparing(it -> Objects.toString(it.contributionPurpose(), ""))
            .thenComparing(it -> Objects.toString(it.contributor(), ""))
            .thenComparing(LedgerEntry::concept)
            .thenComparing(it -> Objects.toString(it.contribution(), ""))
            .thenComparing(LedgerEntry::id);

    private SharedExpenses() {}

    /**
     * The shares by project.
     *
     * @param entries all entries of the projects, of every funder
     */
    public static Map<UUID, List<Share>> divide(Collection<LedgerEntry> entries) {
        return entries.stream()
                .filter(LedgerEntry::inProjectBudget)
                .sorted(BY_CONTENT)
                .collect(Collectors.groupingBy(
                        it -> Objects.requireNonNull(it.project()),
                        Collectors.collectingAndThen(Collectors.toList(), SharedExpenses::ofProject)));
    }

    /** What each contribution pays of the shared expenses in total. */
    public static Map<UUID, BigDecimal> byContribution(Collection<LedgerEntry> entries) {
        return divide(entries).values().stream()
                .flatMap(List::stream)
                .collect(Collectors.toMap(Share::contribution, Share::amount, BigDecimal::add));
    }

    private static List<Share> ofProject(List<LedgerEntry> entries) {
        List<CashFlow> flows = new ArrayList<>();
        List<SharedExpense> expenses = new ArrayList<>();
        for (LedgerEntry it : entries) {
            if (it.contribution() == null) {
                expenses.add(new SharedExpense(it.id(), it.day(), it.amount()));
            } else {
                BigDecimal change = it.receipt() ? it.amount() : it.amount().negate();
                flows.add(new CashFlow(it.contribution(), it.day(), change));
            }
        }
        return AvailableCashRule.divide(flows, expenses);
    }
}
