package org.hito.finance.accounting;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.finance.classification.Assignments;
import org.hito.finance.ledger.ExpenseActions;
import org.hito.finance.ledger.LedgerEntries;
import org.hito.finance.ledger.LedgerEntry;
import org.hito.finance.period.ClosedYearGuard;
import org.hito.platform.text.NameNormaliser;
import org.hito.spreadsheet.mapping.Remark;
import org.springframework.stereotype.Component;

/** Gives expenses that are already recorded the plan action that their row names. It never replaces an action. */
@Component
class RowActions {

    /** What happened to the action of a row. Each name is the code of a warning. */
    enum Result {
        ACTION_ASSIGNED,
        ACTION_KEPT,
        ACTION_UNKNOWN,
        ACTION_YEAR_CLOSED
    }

    private final LedgerEntries entries;
    private final ExpenseActions actions;
    private final Assignments assignments;
    private final ClosedYearGuard closedYearGuard;

    RowActions(
            LedgerEntries entries, ExpenseActions actions, Assignments assignments, ClosedYearGuard closedYearGuard) {
        this.entries = entries;
        this.actions = actions;
        this.assignments = assignments;
        this.closedYearGuard = closedYearGuard;
    }

    /** @param matched the id of each row's entry */
    List<Remark> assign(UUID initiative, Map<AccountingRow, UUID> matched) {
        List<AccountingRow> rows = matched.keySet().stream()
                .filter(it -> !it.action().isEmpty())
                .sorted(Comparator.comparingInt(AccountingRow::number))
                .toList();
        Map<UUID, LedgerEntry> expenses = entries
                .all(rows.stream().map(matched::get).toList())
                .stream()
                .filter(it -> !it.receipt())
                .collect(Collectors.toMap(LedgerEntry::id, it -> it));
        Map<Result, List<Integer>> results = new EnumMap<>(Result.class);
        for (AccountingRow row : rows) {
            Optional.ofNullable(expenses.get(matched.get(row)))
                    .flatMap(it -> assign(initiative, row.action(), it))
                    .ifPresent(result -> results.computeIfAbsent(result, it -> new ArrayList<>())
                            .add(row.number()));
        }
        return results.entrySet().stream()
                .flatMap(it ->
                        Remark.aboutRows(it.getKey().name(), "accounting.warning." + it.getKey(), it.getValue())
                                .stream())
                .toList();
    }

    /** Empty if the expense has that action already. */
    private Optional<Result> assign(UUID initiative, String written, LedgerEntry expense) {
        String current = expense.actionName();
        if (current != null) {
            return NameNormaliser.of(current).equals(NameNormaliser.of(written))
                    ? Optional.empty()
                    : Optional.of(Result.ACTION_KEPT);
        }
        Optional<UUID> action = actions.find(initiative, written, expense.day());
        if (action.isEmpty()) {
            return Optional.of(Result.ACTION_UNKNOWN);
        }
        if (closedYearGuard.isClosed(initiative, expense.day())) {
            return Optional.of(Result.ACTION_YEAR_CLOSED);
        }
        assignments.add(expense, action.get());
        return Optional.of(Result.ACTION_ASSIGNED);
    }
}
