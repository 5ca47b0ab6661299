package org.hito.statement.proof;

import java.time.LocalDate;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.hito.annulment.Annulments;
import org.hito.audit.AuditedValue;
import org.hito.audit.HistoryEntry;
import org.hito.audit.SharedAuditEvents;
import org.hito.finance.FinanceAuditEvents;
import org.hito.finance.statement.LineKind;
import org.hito.finance.statement.StatementAccount;
import org.hito.finance.statement.StatementEntry;
import org.hito.finance.statement.StatementLine;
import org.hito.statement.funder.FunderStatement;
import org.jspecify.annotations.Nullable;

/**
 * Selects the audit entries that a funder may see. An entry is disclosed whole, so only events about a single contribution or
 * expense qualify. Gate decisions and submitted forms can name other funders and firms.
 */
final class FunderAuditFilter {

    static final Set<String> COMPARISONS =
            Set.of("contribution", "receipt", "expense", "spending", Annulments.COMPARISON);

    /** Identifies a project expense in entries of earlier releases, which did not log its id. */
    private record ExpenseKey(String project, String day, String concept, double amount) {}

    private final Set<String> contributions = new HashSet<>();
    private final Set<String> projects = new HashSet<>();
    private final Set<String> expenseIds = new HashSet<>();
    private final Set<ExpenseKey> expenseKeys = new HashSet<>();
    private final @Nullable LocalDate lastDay;

    /** Contributions whose latest entry so far names another organisation. */
    private final Set<String> misattributed = new HashSet<>();

    private final Predicate<String> isFunder;

    /** @param isFunder whether an organisation's id is the funder's, or that of one that was merged into it */
    FunderAuditFilter(FunderStatement statement, Predicate<String> isFunder) {
        this.isFunder = isFunder;
        lastDay = statement.to();
        statement.projects().forEach(it -> projects.add(it.id().toString()));
        for (StatementAccount statementAccount : statement.contributions()) {
            contributions.add(statementAccount.id().toString());
            for (StatementLine statementLine : statementAccount.lines()) {
                if (statementLine.kind() == LineKind.PROJECT_SHARE) {
                    StatementEntry expense = statementLine.entry();
                    expenseIds.add(expense.id().toString());
                    expenseKeys.add(new ExpenseKey(
                            String.valueOf(statementAccount.project()),
                            expense.day().toString(),
                            expense.concept(),
                            expense.amount().doubleValue()));
                }
            }
        }
    }

    /** Movements before the period are included, because they support the opening balance. Entries arrive oldest first. */
    boolean includes(HistoryEntry entry) {
        Map<String, @Nullable Object> data = entry.data();
        if (data == null) {
            return false;
        }
        return switch (entry.event()) {
            case FinanceAuditEvents.CONTRIBUTION_RECORDED,
                    FinanceAuditEvents.CONTRIBUTION_CHANGED,
                    FinanceAuditEvents.CONTRIBUTION_AMENDED,
                    FinanceAuditEvents.APPLICATION_RECORDED,
                    FinanceAuditEvents.APPLICATION_AWARDED,
                    FinanceAuditEvents.APPLICATION_REFUSED,
                    FinanceAuditEvents.CONTRIBUTION_CORRECTED,
                    SharedAuditEvents.CONTRIBUTION_RESCHEDULED,
                    FinanceAuditEvents.CONTRIBUTION_WRITTEN_OFF,
                    FinanceAuditEvents.CONTRIBUTION_WRITE_OFF_ANNULLED,
                    SharedAuditEvents.CONTRIBUTION_MOVEMENT_ANNULLED -> isOwn(data) && namesOnlyFunder(data);
            case FinanceAuditEvents.CONTRIBUTION_RECEIVED,
                    FinanceAuditEvents.CONTRIBUTION_REFUNDED,
                    SharedAuditEvents.CONTRIBUTION_SPENT ->
                isOwn(data)
                        && namesOnlyFunder(data)
                        && (lastDay == null || text(data, "day").compareTo(lastDay.toString()) <= 0);
            case SharedAuditEvents.PROJECT_MONEY_SPENT -> hasShare(data);
            default -> false;
        };
    }

    /** Every shared expense of a funded project affects the shares, even one that the statement does not list. */
    boolean dependsOn(AuditedValue value) {
        return isOwn(value.ids()) || projects.contains(text(value.ids(), "project"));
    }

    private boolean isOwn(Map<String, ?> data) {
        return contributions.contains(text(data, "contribution"));
    }

    /**
     * A pledge can have been recorded for another organisation by mistake. The entries of that time name it, and so does the correction
     * that follows them.
     */
    private boolean namesOnlyFunder(Map<String, ?> data) {
        String contribution = text(data, "contribution");
        if (data.get("organisation") instanceof String organisation && !isFunder.test(organisation)) {
            misattributed.add(contribution);
            return false;
        }
        return !misattributed.remove(contribution);
    }

    private boolean hasShare(Map<String, ?> data) {
        if (data.containsKey("expense")) {
            return expenseIds.contains(text(data, "expense"));
        }
        return data.get("amount") instanceof Number amount
                && expenseKeys.contains(new ExpenseKey(
                        text(data, "project"), text(data, "spentOn"), text(data, "concept"), amount.doubleValue()));
    }

    private static String text(Map<String, ?> data, String field) {
        return String.valueOf(data.get(field));
    }
}
