package org.hito.finance.ledger;

import java.math.BigDecimal;
import java.util.Objects;
import java.util.UUID;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.audit.SharedAuditEvents;
import org.hito.platform.i18n.Amounts;
import org.hito.platform.problem.PlausibilityWarnings;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/**
 * Records a project's shared expenses, which no single contribution pays. The caller has locked the project and checked that
 * enough of its budget was released.
 */
@Component
public class ProjectExpenses {

    private final Spendings spendings;
    private final LedgerEntries entries;
    private final MoneyEntryWarnings moneyEntryWarnings;
    private final PlausibilityWarnings plausibilityWarnings;
    private final Amounts amounts;
    private final AuditLog auditLog;

    ProjectExpenses(
            Spendings spendings,
            LedgerEntries entries,
            MoneyEntryWarnings moneyEntryWarnings,
            PlausibilityWarnings plausibilityWarnings,
            Amounts amounts,
            AuditLog auditLog) {
        this.spendings = spendings;
        this.entries = entries;
        this.moneyEntryWarnings = moneyEntryWarnings;
        this.plausibilityWarnings = plausibilityWarnings;
        this.amounts = amounts;
        this.auditLog = auditLog;
    }

    /** Raises the doubts about an expense that is about to be added. */
    public void check(UUID initiative, Spending it) {
        moneyEntryWarnings.checkMovement(
                initiative, it.project(), Movement.Kind.SPENT, it.amount(), Spendings.CURRENCY);
        moneyEntryWarnings.checkInvoice(initiative, it.payee(), it.invoiceNumber());
        moneyEntryWarnings.checkAction(it.action(), it.spentOn());
        BigDecimal available = cash(it.project()).balance();
        if (it.amount().compareTo(available) > 0) {
            plausibilityWarnings.raise("ABOVE_PROJECT_CASH", amounts.of(available, Spendings.CURRENCY));
        }
    }

    /** What a project holds in pesos, and what it has spent beyond that. At most one of them is not zero. */
    public record Cash(BigDecimal balance, BigDecimal unfunded) {}

    public Cash cash(UUID project) {
        BigDecimal net = entries.netCash(project);
        return new Cash(net.max(BigDecimal.ZERO), net.negate().max(BigDecimal.ZERO));
    }

    /** @param reference the form and its version */
    @Transactional(propagation = Propagation.MANDATORY)
    public void add(UUID initiative, String projectName, Spending it, String reference) {
        spendings.add(it);
        auditLog.record(entry(SharedAuditEvents.PROJECT_MONEY_SPENT, initiative, it.project(), projectName)
                .with("expense", it.id().toString())
                .with("amount", it.amount())
                .with("payee", it.payee())
                .with("contractNumber", it.contractNumber())
                .with("invoiceNumber", it.invoiceNumber())
                .with("budgetLine", it.budgetLine())
                .with(ExpenseActions.AUDITED, Objects.toString(it.action(), null))
                .with("concept", it.concept())
                .with("spentOn", it.spentOn().toString())
                .with("documents", it.evidence())
                .with("spentFor", it.purpose())
                .with("recordedAt", it.recordedAt().toString())
                .reference(reference));
    }

    /** The audit entry of an annulled shared expense. */
    public static AuditEntry annulled(LedgerEntry it) {
        UUID project = Objects.requireNonNull(it.project());
        return entry(
                        SharedAuditEvents.PROJECT_EXPENSE_ANNULLED,
                        it.initiative(),
                        project,
                        Objects.toString(it.projectName(), ""))
                .with("expense", it.id().toString())
                .with("amount", it.amount())
                .with("concept", it.concept());
    }

    private static AuditEntry entry(String event, UUID initiative, UUID project, String name) {
        return AuditEntry.of(AuditStream.initiative(initiative), event)
                .with("project", project.toString())
                .with("name", name);
    }
}
