package org.hito.finance.classification;

import java.time.LocalDate;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.command.CommandRoute;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.finance.ledger.ExpenseActions;
import org.hito.finance.ledger.LedgerEntries;
import org.hito.finance.ledger.LedgerEntry;
import org.hito.finance.ledger.MoneyEntryWarnings;
import org.hito.finance.period.ClosedYearGuard;
import org.hito.form.FieldError;
import org.hito.initiative.Initiative;
import org.hito.initiative.TeamAccess;
import org.hito.platform.Ids;
import org.hito.platform.Permission;
import org.hito.platform.problem.BadInput;
import org.jspecify.annotations.Nullable;

/** Names the plan action of several expenses, all or none. It needs a reason only in a year whose books are closed. */
@CommandRoute(
        name = "assign-expenses",
        summary = "Name the plan action of several expenses",
        page = "/initiatives/{id}/movements/assign",
        customPage = true)
public class AssignExpenses
        implements InputCommand<Initiative, AssignExpenses.ExpensesToAssign, AssignExpenses.AssignedExpenses> {

    /** The action of expenses that are to name none. */
    public static final String NONE = "NONE";

    private static final String MOVEMENTS = "movements";
    private static final int MAX_EXPENSES = 2_000;

    /**
     * @param movements the ids of the expenses, at most 2,000
     * @param action the id of an action of an approved plan, or {@code NONE}
     * @param grounds required if an expense is dated in a closed year
     */
    public record ExpensesToAssign(
            @Nullable List<String> movements,
            @Nullable String action,
            @Nullable String grounds) {}

    /** @param assigned without those that had this action already */
    public record AssignedExpenses(int assigned) {}

    private final TeamAccess team;
    private final LedgerEntries entries;
    private final ExpenseActions actions;
    private final Assignments assignments;
    private final ClosedYearGuard closedYearGuard;
    private final MoneyEntryWarnings warnings;

    AssignExpenses(
            TeamAccess team,
            LedgerEntries entries,
            ExpenseActions actions,
            Assignments assignments,
            ClosedYearGuard closedYearGuard,
            MoneyEntryWarnings warnings) {
        this.team = team;
        this.entries = entries;
        this.actions = actions;
        this.assignments = assignments;
        this.closedYearGuard = closedYearGuard;
        this.warnings = warnings;
    }

    @Override
    public Permission permission(Initiative initiative) {
        return team.memberPermission(initiative);
    }

    @Override
    public AssignedExpenses execute(Initiative initiative, ExpensesToAssign input, InputCheck check) {

        UUID action = action(initiative, input.action(), check);
        List<LedgerEntry> expenses =
                expenses(initiative, Objects.requireNonNullElse(input.movements(), List.of()), check);
        String grounds = check.optionalGrounds(input.grounds());
        check.validate();
        List<LedgerEntry> changed = expenses.stream()
                .filter(it -> !Objects.equals(it.action(), action))
                .toList();
        closedYearGuard.requireReason(
                initiative.id(), grounds, changed.stream().map(LedgerEntry::day).toArray(LocalDate[]::new));
        changed.forEach(it -> assignments.add(it, action));
        changed.stream()
                .map(LedgerEntry::day)
                .collect(Collectors.toMap(LocalDate::getYear, it -> it, (first, other) -> first))
                .values()
                .forEach(day -> warnings.checkAction(action, day));
        return new AssignedExpenses(changed.size());
    }

    private @Nullable UUID action(Initiative initiative, @Nullable String sent, InputCheck check) {
        if (sent == null || sent.isBlank()) {
            check.add(FieldError.of(ExpenseActions.FIELD, "required"));
        } else if (!sent.equals(NONE)
                && actions.options(initiative.id(), null).stream()
                        .noneMatch(it -> it.value().equals(sent))) {
            check.add(FieldError.of(ExpenseActions.FIELD, "option"));
        }
        return Ids.find(String.valueOf(sent)).orElse(null);
    }

    private List<LedgerEntry> expenses(Initiative initiative, List<String> sent, InputCheck check) {
        if (sent.size() > MAX_EXPENSES) {
            throw new BadInput("problem.list-selection", MAX_EXPENSES);
        }
        Set<Optional<UUID>> ids =
                sent.stream().map(it -> Ids.find(String.valueOf(it))).collect(Collectors.toSet());
        List<LedgerEntry> found = entries
                .all(ids.stream().flatMap(Optional::stream).toList())
                .stream()
                .filter(it -> it.initiative().equals(initiative.id()))
                .toList();
        if (sent.isEmpty()) {
            check.add(FieldError.of(MOVEMENTS, "required"));
        } else if (found.size() < ids.size() || found.stream().anyMatch(it -> it.receipt() || it.annulled())) {
            check.add(FieldError.byRule(MOVEMENTS, "only-expenses"));
        }
        return found;
    }
}
