package org.hito.finance.contribution;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import org.hito.annulment.Annulments;
import org.hito.audit.AuditEntry;
import org.hito.finance.ledger.EntryOrigins;
import org.hito.finance.ledger.EntryTitles;
import org.hito.finance.ledger.LedgerEntries;
import org.hito.finance.ledger.LedgerEntry;
import org.hito.finance.ledger.Movement;
import org.hito.finance.ledger.ProjectExpenses;
import org.hito.finance.ledger.Spending;
import org.hito.finance.period.ClosedYearGuard;
import org.hito.finance.period.DirectorMoneyNotifier;
import org.hito.form.FieldError;
import org.hito.initiative.TeamAccess;
import org.hito.platform.Permission;
import org.hito.platform.StateConflict;
import org.hito.platform.lock.InitiativeLocks;
import org.hito.workflow.correction.Correctable;
import org.hito.workflow.task.Answers;
import org.hito.workflow.task.FormInput;
import org.hito.workflow.task.TaskForms;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * Corrects and annuls the receipts and expenses in an initiative's ledger. A correction annuls the wrong entry and
 * records a new one. Both are possible even while a project's money is frozen or after the project has ended.
 */
@Component
class EntryCorrections implements Correctable<LedgerEntry> {

    /** The answers to any of the three forms. */
    record Values(
            @Nullable LocalDate day,
            @Nullable LocalDate spentOn,
            BigDecimal amount,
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
                    date, amount, concept, payee, contractNumber, invoiceNumber, budgetLine, action, evidence, null);
        }
    }

    /** A change to other fields raises no doubt, because the entry has been confirmed before. */
    private static final Set<String> DOUBTFUL = Set.of("amount", "payee", "invoiceNumber", "day");

    private final LedgerEntries entries;
    private final EntryTitles titles;
    private final EntryForm form;
    private final LedgerCorrectionValidator ledgerCorrectionValidator;
    private final Contributions contributions;
    private final MovementRecorder movements;
    private final MovementWarnings warnings;
    private final ProjectExpenses expenses;
    private final PledgeEdits pledges;
    private final FundedProjectLookup projects;
    private final ClosedYearGuard closedYearGuard;
    private final Annulments annulments;
    private final ContributionAuditWriter auditLog;
    private final TeamAccess team;
    private final DirectorMoneyNotifier director;
    private final RefundCorrections refunds;
    private final EntryOrigins origins;
    private final InitiativeLocks locks;

    EntryCorrections(
            LedgerEntries entries,
            EntryTitles titles,
            EntryForm form,
            LedgerCorrectionValidator ledgerCorrectionValidator,
            Contributions contributions,
            MovementRecorder movements,
            MovementWarnings warnings,
            ProjectExpenses expenses,
            PledgeEdits pledges,
            FundedProjectLookup projects,
            ClosedYearGuard closedYearGuard,
            Annulments annulments,
            ContributionAuditWriter auditLog,
            TeamAccess team,
            DirectorMoneyNotifier director,
            RefundCorrections refunds,
            EntryOrigins origins,
            InitiativeLocks locks) {
        this.entries = entries;
        this.titles = titles;
        this.form = form;
        this.ledgerCorrectionValidator = ledgerCorrectionValidator;
        this.contributions = contributions;
        this.movements = movements;
        this.warnings = warnings;
        this.expenses = expenses;
        this.pledges = pledges;
        this.projects = projects;
        this.closedYearGuard = closedYearGuard;
        this.annulments = annulments;
        this.auditLog = auditLog;
        this.team = team;
        this.director = director;
        this.refunds = refunds;
        this.origins = origins;
        this.locks = locks;
    }

    @Override
    public String type() {
        return LedgerEntry.TYPE;
    }

    @Override
    public LedgerEntry find(UUID id) {
        return entries.readable(id);
    }

    @Override
    public LedgerEntry lock(UUID id) {
        LedgerEntry entry = find(id);
        locks.lock(entry.initiative());
        refunds.of(entry).ifPresent(refunds::lock);
        projects.lock(entry.project());
        return find(id);
    }

    @Override
    public UUID initiative(LedgerEntry entry) {
        return entry.initiative();
    }

    @Override
    public String title(LedgerEntry entry) {
        return titles.of(entry);
    }

    @Override
    public String pagePattern() {
        return "/movements/{id}";
    }

    @Override
    public String page(LedgerEntry entry) {
        return entry.page();
    }

    @Override
    public Permission permission(LedgerEntry entry) {
        Permission member = team.memberPermission(entry.initiative());
        // A secretary records no refunds, and so changes none.
        boolean refund = member.isGranted() && refunds.of(entry).isPresent();
        return (refund ? team.permission(entry.initiative()) : member)
                .and(closedYearGuard.permission(entry.initiative(), entry.day()));
    }

    @Override
    public void requireAnnullable(LedgerEntry entry) {
        refunds.of(entry)
                .ifPresentOrElse(
                        it -> refunds.requireReducible(it, BigDecimal.ZERO),
                        () -> ledgerCorrectionValidator.check(entry, contributionOf(entry), BigDecimal.ZERO));
    }

    @Override
    public TaskForms.PreparedForm form(LedgerEntry entry) {
        return refunds.of(entry).map(it -> form.ofRefund(it, entry.id())).orElseGet(() -> form.of(entry));
    }

    @Override
    public Map<String, String> aliases(LedgerEntry entry) {
        return Map.of("day", EntryForm.dayKey(entry), "spentOn", EntryForm.dayKey(entry));
    }

    @Override
    public void annul(LedgerEntry entry, String grounds) {
        annulSilently(entry, grounds);
        director.changed(entry.initiative(), false, title(entry), entry.page());
    }

    /** Does not notify the director. */
    void annulSilently(LedgerEntry entry, String grounds) {
        refunds.of(entry).ifPresentOrElse(it -> refunds.annul(it, grounds), () -> annulSingle(entry, grounds));
    }

    private void annulSingle(LedgerEntry entry, String grounds) {
        Contribution contribution = contributionOf(entry);
        ledgerCorrectionValidator.check(entry, contribution, BigDecimal.ZERO);
        closedYearGuard.announce(entry.initiative(), grounds, entry.day());
        annul(entry, contribution, grounds, null);
        if (contribution != null) {
            pledges.keepingFirm(contribution);
        }
        projects.cashChanged(entry.project());
    }

    @Override
    public UUID correct(LedgerEntry entry, FormInput input, String grounds) {
        UUID next = refunds.of(entry)
                .map(it -> refunds.correct(it, input, grounds))
                .map(it -> entry.refund() ? it.refund() : Objects.requireNonNull(it.receipt()))
                .orElseGet(() -> correctSingle(entry, input, grounds));
        director.changed(entry.initiative(), true, title(entry), entry.page());
        return next;
    }

    private UUID correctSingle(LedgerEntry entry, FormInput input, String grounds) {
        Contribution contribution = contributionOf(entry);
        Values values = input.validate(Values.class, answers -> check(entry, contribution, input, answers));
        Set<String> changed = EntryForm.changed(input, input.data());
        if (changed.isEmpty()) {
            throw StateConflict.harmless("problem.record-unchanged");
        }
        ledgerCorrectionValidator.check(entry, contribution, values.amount());
        UUID source = Objects.requireNonNullElse(entry.contribution(), entry.project());
        Movement next = movements.movement(entry.kind(), source, values.movement());
        closedYearGuard.announce(entry.initiative(), grounds, entry.day(), next.day());
        annul(entry, contribution, grounds, next.id());
        origins.copy(entry.id(), next.id());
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
            movements.add(without, next, input.evidence());
        }
        projects.cashChanged(entry.project());
        return next.id();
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

    private void annul(
            LedgerEntry entry, @Nullable Contribution contribution, String grounds, @Nullable UUID replacedBy) {
        AuditEntry logged =
                contribution == null ? ProjectExpenses.annulled(entry) : auditLog.annulled(contribution, entry);
        annulments.add(type(), entry.id(), grounds, replacedBy, logged);
    }

    private @Nullable Contribution contributionOf(LedgerEntry entry) {
        return entry.contribution() == null ? null : contributions.get(entry.contribution());
    }
}
