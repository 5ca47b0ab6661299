package org.hito.finance.contribution;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import org.hito.finance.ledger.LedgerEntry;
import org.hito.finance.ledger.Movement;
import org.hito.finance.ledger.PesoValues;
import org.hito.finance.ledger.ProjectExpenses;
import org.hito.finance.ledger.Spending;
import org.hito.finance.period.ClosedYearGuard;
import org.hito.form.FieldError;
import org.hito.platform.problem.PlausibilityWarnings;
import org.hito.platform.problem.StateConflict;
import org.hito.workflow.task.command.FormInput;
import org.hito.workflow.task.form.Answers;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Corrects a receipt or an expense by annulling it and recording a new one. {@link RefundCorrections} corrects refunds and transfers. */
@Component
class OrdinaryEntryCorrections {

    /** The answers to any of the three forms. */
    record Values(
            @Nullable LocalDate day,
            @Nullable LocalDate spentOn,
            BigDecimal amount,
            @Nullable BigDecimal pesoValue,
            String concept,
            @Nullable String payee,
            @Nullable String purpose,
            @Nullable String contractNumber,
            @Nullable String invoiceNumber,
            @Nullable String budgetLine,
            @Nullable UUID action,
            @Nullable List<String> evidence) {

        MovementForm movement() {
            LocalDate date = Objects.requireNonNullElse(day, spentOn);
            return new MovementForm(
                    date,
                    amount,
                    pesoValue,
                    concept,
                    payee,
                    contractNumber,
                    invoiceNumber,
                    budgetLine,
                    action,
                    evidence,
                    null);
        }
    }

    /** A change to other fields raises no doubt, because the entry has been confirmed before. */
    private static final Set<String> DOUBTFUL = Set.of("amount", "payee", "invoiceNumber", "day");

    private final Contributions contributions;
    private final LedgerCorrectionValidator validator;
    private final ClosedYearGuard closedYearGuard;
    private final EntryAnnulmentWriter annulmentWriter;
    private final MovementRecorder movements;
    private final MovementWarnings warnings;
    private final ProjectExpenses expenses;
    private final FundedProjectLookup projects;

    private final PlausibilityWarnings plausibility;

    OrdinaryEntryCorrections(
            Contributions contributions,
            LedgerCorrectionValidator validator,
            ClosedYearGuard closedYearGuard,
            EntryAnnulmentWriter annulmentWriter,
            MovementRecorder movements,
            MovementWarnings warnings,
            ProjectExpenses expenses,
            FundedProjectLookup projects,
            PlausibilityWarnings plausibility) {
        this.contributions = contributions;
        this.validator = validator;
        this.closedYearGuard = closedYearGuard;
        this.annulmentWriter = annulmentWriter;
        this.movements = movements;
        this.warnings = warnings;
        this.expenses = expenses;
        this.projects = projects;

        this.plausibility = plausibility;
    }

    /** Returns the id of the new entry. The caller checks permissions and holds the locks. */
    UUID correct(LedgerEntry entry, FormInput input, String grounds) {
        Contribution contribution = entry.contribution() == null ? null : contributions.get(entry.contribution());
        Values values = input.validate(Values.class, answers -> check(entry, contribution, input, answers));
        Set<String> changed = EntryForm.changed(input, input.data());
        if (changed.isEmpty()) {
            throw StateConflict.harmless("problem.record-unchanged");
        }
        validator.check(entry, contribution, values.amount());
        UUID source = Objects.requireNonNullElse(entry.contribution(), entry.project());
        Movement next = movements.movement(entry.kind(), source, values.movement());
        closedYearGuard.announce(entry.initiative(), grounds, entry.day(), next.day());
        if (!entry.receipt() && entry.cash() && entry.project() != null) {
            checkRelease(entry, values, next.id(), input, grounds);
        }
        annulmentWriter.write(entry, contribution, grounds, next.id());
        boolean doubtful = !Collections.disjoint(changed, DOUBTFUL);
        if (contribution == null) {
            Spending expense = Spending.of(source, next, values.purpose(), null);
            if (doubtful) {
                expenses.check(entry.initiative(), expense);
            }
            String project = Objects.toString(entry.projectName(), "");
            expenses.add(entry.initiative(), project, expense, input.form().reference());
        } else {
            Contribution without = contributions.get(contribution.id());
            if (doubtful) {
                warnings.check(without, next);
            }
            movements.add(without, next, values.pesoValue(), input.evidence());
        }
        projects.cashChanged(entry.project());
        return next.id();
    }

    /** An expense that has no value in pesos yet takes any, or none, unless its amount grows. */
    private void checkRelease(LedgerEntry entry, Values values, UUID next, FormInput input, String grounds) {
        FundedProjects.Expense after = values.movement().counted(next);
        BigDecimal before = entry.amount();
        if (entry.takesPesoValue()) {
            int growth = values.amount().compareTo(entry.amount());
            BigDecimal stored = entry.pesoValue();
            if (values.pesoValue() == null) {
                input.reject(
                        growth > 0 || stored != null
                                ? List.of(FieldError.of(PesoValues.FIELD, "required"))
                                : List.of());
                return;
            }
            if (growth != 0 && stored != null && stored.compareTo(after.pesos()) == 0) {
                plausibility.raise("PESO_VALUE_UNCHANGED");
            }
            before = Objects.requireNonNullElse(stored, growth > 0 ? BigDecimal.ZERO : after.pesos());
        }
        validator.checkReleased(entry, after.pesos().subtract(before));
        projects.owner()
                .requireReleasedOnItsDay(
                        Objects.requireNonNull(entry.project()),
                        new FundedProjects.Expense(entry.id(), entry.concept(), entry.day(), before),
                        after,
                        grounds);
    }

    /** A stored value stays valid, even if a rule would refuse it today: its payee may have joined the cluster since. */
    private List<FieldError> check(
            LedgerEntry entry, @Nullable Contribution contribution, FormInput input, Answers answers) {
        List<FieldError> errors = contribution == null
                ? projects.owner().checkExpense(Objects.requireNonNull(entry.project()), answers)
                : movements.check(entry.kind(), contribution, answers);
        Set<String> changed = EntryForm.changed(input, answers.data());
        return errors.stream().filter(it -> changed.contains(it.field())).toList();
    }
}
