package org.hito.finance.contribution;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.audit.record.Aspect;
import org.hito.audit.record.LiveColumn.Lookup;
import org.hito.audit.record.LiveColumn.Type;
import org.hito.audit.record.LiveTable;
import org.hito.audit.record.PageContent;
import org.hito.audit.record.ReadRule;
import org.hito.audit.record.RecordDeclaration;
import org.hito.audit.record.RecordType;
import org.hito.audit.record.RetentionClass;
import org.hito.finance.FinanceAuditEvents;
import org.hito.finance.ledger.Movement;
import org.hito.finance.ledger.Spendings;
import org.springframework.stereotype.Component;

/**
 * Declares the record types (entity metadata) of the ledger: the page of an entry, and the Excel and Power BI tables of
 * pledges, receipts and expenses.
 */
@Component
class LedgerRecords implements RecordDeclaration {

    private record Figures(Contribution contribution, ContributionBalances.Balance balance) {}

    private static final String PAGE = "{coalesce('/contributions/' || it.contribution, '/projects/' || it.project)}";
    private static final String PROJECT_NAME = "(SELECT name FROM finance_project p WHERE p.id = it.project)";
    private static final String ACTION_NAME = "(SELECT name FROM finance_action a WHERE a.id = it.action)";
    private static final String IN_PROJECT_BUDGET =
            "(it.project IS NOT NULL AND it.cash AND it.currency = '" + Spendings.CURRENCY + "' AND it.kind = 'SPENT')";

    private final ContributionTable contributions;
    private final ContributionBalances contributionBalances;
    private final FundedProjectLookup funded;

    LedgerRecords(
            ContributionTable contributions, ContributionBalances contributionBalances, FundedProjectLookup funded) {
        this.contributions = contributions;
        this.contributionBalances = contributionBalances;
        this.funded = funded;
    }

    @Override
    public List<RecordType<?>> recordTypes() {
        return List.of(RecordType.withoutTable("ledger")
                .readableBy(ReadRule.TEAM)
                .events(FinanceAuditEvents.EXPENSE_BEFORE_RELEASE)
                .retainedAs(RetentionClass.MONEY)
                .address("/movements/{id}")
                .page("/movements")
                .notSearchable("Its expenses are found with their contributions and projects")
                .shownOn(PageContent.list("/audit/sample", "expense", "spending"))
                .with(new Aspect.Title("SELECT id, concept FROM finance_movement_entered WHERE id = ANY (:ids)"))
                .liveTable(contributions())
                .liveTable(receipts())
                .liveTable(expenses())
                .liveTable(movements()));
    }

    private LiveTable contributions() {
        Lookup<Figures> figures = Lookup.byUuid(this::figures);
        return LiveTable.of("contributions", "contribution_now it", "/contributions/{it.id}")
                .where("it.withdrawn_at IS NULL")
                .files(
                        "concat(it.evidence, (SELECT string_agg(m.evidence, '') FROM finance_movement m WHERE m.contribution = it.id))")
                .initiative("it.initiative")
                .reference("project", "it.project", PROJECT_NAME)
                .reference("organisation", "it.organisation", "it.contributor")
                .text("purpose", "it.purpose")
                .code("source", "it.source", "ContributionSource")
                .code("status", "it.status", "ContributionStatus")
                .flag("cash", "it.in_kind IS NULL")
                .code("inKind", "it.in_kind", "InKind")
                .decimal("amount", "it.amount")
                .decimal("received", "it.received")
                .decimal("spent", "it.spent")
                .text("currency", "it.currency")
                .flag("signed", "it.signed")
                .date("due", "it.due")
                .flag(
                        "late",
                        "(it.status IN ('PROMISED', 'SIGNED') AND it.due < :today AND NOT (%s)) IS TRUE"
                                .formatted(ContributionTable.ENDED))
                .date("validFrom", "it.valid_from")
                .date("validUntil", "it.until")
                .time("pledgedAt", "it.promised_at")
                .date("pledgedOn", "coalesce(it.pledged_on, (it.promised_at AT TIME ZONE :zone)::date)")
                .decimal("writtenOff", "it.written_off")
                .computed(
                        "pledged",
                        Type.DECIMAL,
                        figures,
                        it -> it.contribution().pledged())
                .computed(
                        "outstanding",
                        Type.DECIMAL,
                        figures,
                        it -> it.contribution().outstanding())
                .computed(
                        "spentByProjects",
                        Type.DECIMAL,
                        figures,
                        it -> it.balance().shared())
                .computed("balance", Type.DECIMAL, figures, it -> it.balance().left());
    }

    private Map<UUID, Figures> figures(List<UUID> ids) {
        List<Contribution> all = contributions.all(ids);
        ContributionBalances.Sheet sheet = contributionBalances.of(all);
        return all.stream().collect(Collectors.toMap(Contribution::id, it -> new Figures(it, sheet.of(it))));
    }

    private LiveTable receipts() {
        return entries("receipts", PAGE)
                .where("it.kind = 'RECEIVED'")
                .decimal("amount", "it.amount")
                .text("currency", "it.currency")
                .flag("cash", "it.cash")
                .flag("refund", "it.amount < 0");
    }

    private LiveTable expenses() {
        String page = "{CASE WHEN %s THEN '/projects/' || it.project ELSE '/contributions/' || it.contribution END}";
        return withDetails(entries("expenses", page.formatted(IN_PROJECT_BUDGET)))
                .where("it.kind = 'SPENT'")
                .text("planAction", ACTION_NAME);
    }

    private LiveTable movements() {
        return withDetails(entries("movements", PAGE))
                .code("kind", "it.kind", "ledger.kind", Movement.Kind.values())
                .time("recordedAt", "it.recorded_at")
                .flag("refund", "it.amount < 0")
                .text("planAction", ACTION_NAME);
    }

    private static LiveTable entries(String name, String page) {
        return LiveTable.of(name, "finance_movement it", page)
                .files("it.evidence")
                .initiative("it.initiative")
                .reference("project", "it.project", PROJECT_NAME)
                .reference("contribution", "it.contribution", "it.contribution_purpose")
                .organisation("it.organisation")
                .date("date", "it.day")
                .text("concept", "it.concept");
    }

    /** A working group reads the expenses that its project's page lists. */
    private LiveTable withDetails(LiveTable table) {
        return table.visibleIf(scope -> "(%s OR %s AND %s)"
                        .formatted(
                                scope.worksIn("it.initiative"),
                                IN_PROJECT_BUDGET,
                                funded.owner().inGroupCondition(scope, "it.project")))
                .text("payee", "it.payee")
                .code("category", "it.category", "SpentFor")
                .decimal("amount", "it.amount")
                .text("currency", "it.currency")
                .flag("cash", "it.cash")
                .flag("inProjectBudget", IN_PROJECT_BUDGET)
                .text("contractNumber", "it.contract_number")
                .text("invoiceNumber", "it.invoice_number")
                .text("budgetLine", "it.budget_line");
    }
}
