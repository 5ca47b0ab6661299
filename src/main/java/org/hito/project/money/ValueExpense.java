package org.hito.project.money;

import java.math.BigDecimal;
import java.util.Objects;
import java.util.UUID;
import org.hito.command.CommandRoute;
import org.hito.command.LocksInitiative;
import org.hito.command.SubjectLoader;
import org.hito.command.Target;
import org.hito.finance.ledger.EntryTitles;
import org.hito.finance.ledger.LedgerEntries;
import org.hito.finance.ledger.LedgerEntry;
import org.hito.finance.ledger.MoneyEntryWarnings;
import org.hito.finance.ledger.PesoValues;
import org.hito.initiative.TeamAccess;
import org.hito.platform.Permission;
import org.hito.platform.problem.StateConflict;
import org.hito.project.register.Project;
import org.hito.project.register.Projects;
import org.hito.workflow.task.command.CommandForm;
import org.hito.workflow.task.command.FormCommand;
import org.hito.workflow.task.command.FormInput;

/** States the value in pesos of an earlier expense in another currency. The money is spent, so no release limits it. */
@CommandRoute(
        name = "value-expense",
        summary = "State the value in pesos of a project's earlier expense in another currency",
        page = "/movements/{id}/peso-value",
        notice = "project.valued")
@CommandForm(title = "project.value-expense")
@LocksInitiative("SELECT initiative FROM finance_movement WHERE id = :id")
public class ValueExpense implements FormCommand<LedgerEntry, PesoValues.ForeignExpense>, SubjectLoader<LedgerEntry> {

    private final LedgerEntries entries;
    private final EntryTitles titles;
    private final PesoValues values;
    private final Projects projects;
    private final TeamAccess team;
    private final UnvaluedExpenses unvalued;
    private final MoneyEntryWarnings warnings;

    ValueExpense(
            LedgerEntries entries,
            EntryTitles titles,
            PesoValues values,
            Projects projects,
            TeamAccess team,
            UnvaluedExpenses unvalued,
            MoneyEntryWarnings warnings) {
        this.entries = entries;
        this.titles = titles;
        this.values = values;
        this.projects = projects;
        this.team = team;
        this.unvalued = unvalued;
        this.warnings = warnings;
    }

    @Override
    public LedgerEntry find(Target target) {
        return entries.readable(target.id(LedgerEntries.NOT_FOUND));
    }

    @Override
    public String page(LedgerEntry entry) {
        return entry.project() == null ? entry.page() : "/projects/" + entry.project();
    }

    @Override
    public String title(LedgerEntry entry) {
        return titles.of(entry);
    }

    @Override
    public Permission permission(LedgerEntry entry) {
        return team.memberPermission(entry.initiative());
    }

    @Override
    public Permission precondition(LedgerEntry entry) {
        boolean open = entry.takesPesoValue() && !entry.annulled() && entry.pesoValue() == null;
        return Permission.granted().unless(!open, () -> StateConflict.harmless("problem.expense-takes-no-value"));
    }

    @Override
    public PesoValues.ForeignExpense execute(LedgerEntry it, FormInput input) {
        BigDecimal pesos = input.validate(ValueExpenseForm.class).pesoValue();
        warnings.checkPesoValue(it.amount(), it.currency(), pesos);
        UUID id = Objects.requireNonNull(it.project());
        Project project = projects.locked(id);
        values.add(
                it.initiative(),
                id,
                it.id(),
                it.concept(),
                pesos,
                project.budget().released());
        unvalued.review(project);
        return new PesoValues.ForeignExpense(it.id(), id, it.day(), it.concept(), it.amount(), it.currency(), pesos);
    }
}
