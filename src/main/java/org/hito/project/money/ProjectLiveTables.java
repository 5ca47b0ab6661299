package org.hito.project.money;

import org.hito.audit.record.LiveTable;
import org.hito.project.register.ProjectAccess;
import org.hito.project.register.ProjectList;

/** The live tables of projects and money. */
final class ProjectLiveTables {

    private static final String BUDGET_CURRENCY = "'" + ProjectFunding.CURRENCY + "'";

    private ProjectLiveTables() {}

    static LiveTable projects(ProjectAccess access) {
        return LiveTable.of("projects", "(" + ProjectList.SELECT + ") it", "/projects/{it.id}")
                .visibleIf(scope -> access.searchCondition(scope, "it.id"))
                .initiative("it.initiative")
                .text("reference", "it.reference")
                .text("name", "it.name")
                .code("kind", "it.kind", "ProjectKind")
                .code("stage", "it.stage", "ProjectStage")
                .code("gate", "it.gate", "Gate")
                .code("status", "it.status", "ProjectStatus")
                .decimal("budget", "it.total")
                .decimal("released", "it.released")
                .decimal("spent", "it.spent")
                .text("currency", BUDGET_CURRENCY)
                .reference(
                        "workingGroup",
                        "it.working_group",
                        "(SELECT theme FROM project_group WHERE id = it.working_group)")
                .person("proposedBy", "it.proposer")
                .time("proposedAt", "it.proposed_at")
                .date("heldUntil", "it.held_until")
                .time("endedAt", "it.ended_at");
    }

    static LiveTable contributions() {
        return LiveTable.of(
                        "contributions",
                        "contribution_now it LEFT JOIN project pr ON pr.id = it.project",
                        "/contributions/{it.id}")
                .where("it.withdrawn_at IS NULL")
                .files(
                        """
                        concat(it.evidence, (SELECT string_agg(m.evidence::text, '') FROM contribution_movement_view m
                                             WHERE m.contribution = it.id AND NOT m.undone))
                        """)
                .initiative("it.initiative")
                .reference("project", "it.project", "pr.name")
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
                .flag("late", "(it.status IN ('PROMISED', 'SIGNED') AND it.due < :today) IS TRUE")
                .date("validFrom", "it.valid_from")
                .date("validUntil", "it.until")
                .time("pledgedAt", "it.promised_at");
    }

    static LiveTable receipts() {
        return LiveTable.of(
                        "receipts",
                        """
                        contribution_movement_view it JOIN contribution_view c ON c.id = it.contribution
                          LEFT JOIN project pr ON pr.id = c.project
                        """,
                        "/contributions/{c.id}")
                .where("it.kind = 'RECEIVED' AND NOT it.undone")
                .files("it.evidence")
                .initiative("c.initiative")
                .reference("project", "c.project", "pr.name")
                .reference("contribution", "c.id", "c.purpose")
                .organisation("c.organisation")
                .date("date", "it.day")
                .text("concept", "it.concept")
                .decimal("amount", "it.amount")
                .text("currency", "c.currency")
                .flag("cash", "c.in_kind IS NULL");
    }

    /**
     * A project's expense that a contribution pays is stored twice with one id, and only the project's row is listed. The union has no
     * conditions of its own, so that PostgreSQL reads both parts by their primary keys.
     */
    static LiveTable expenses(ProjectAccess access) {
        return LiveTable.of(
                        "expenses",
                        """
                        (SELECT id, project, contribution, spent_on AS day, concept, payee, contract_number, invoice_number, budget_line,
                             evidence::text, purpose, CAST(amount AS numeric), true AS counts
                           FROM project_spending
                         UNION ALL
                         SELECT id, CAST(NULL AS uuid), contribution, day, concept, payee, contract_number, invoice_number, budget_line,
                             evidence::text, CAST(NULL AS text), amount, kind = 'SPENT' AND NOT undone
                           FROM contribution_movement_view) it
                        LEFT JOIN contribution_view c ON c.id = it.contribution
                        LEFT JOIN project pr ON pr.id = coalesce(it.project, c.project)
                        """,
                        "{coalesce('/projects/' || it.project, '/contributions/' || c.id)}")
                .where(
                        "it.counts AND (it.project IS NOT NULL OR (SELECT 1 FROM project_spending s WHERE s.id = it.id) IS NULL)")
                .visibleIf(scope -> "(%s OR it.project IS NOT NULL AND %s)"
                        .formatted(
                                scope.worksIn("coalesce(pr.initiative, c.initiative)"),
                                access.inGroupCondition(scope, "pr.working_group")))
                .files("it.evidence")
                .initiative("coalesce(pr.initiative, c.initiative)")
                .reference("project", "pr.id", "pr.name")
                .reference("contribution", "c.id", "c.purpose")
                .organisation("c.organisation")
                .date("date", "it.day")
                .text("concept", "it.concept")
                .text("payee", "it.payee")
                .code("category", "it.purpose", "SpentFor")
                .decimal("amount", "it.amount")
                .text("currency", "coalesce(c.currency, " + BUDGET_CURRENCY + ")")
                .flag("cash", "c.in_kind IS NULL")
                .flag("inProjectBudget", "it.project IS NOT NULL")
                .text("contractNumber", "it.contract_number")
                .text("invoiceNumber", "it.invoice_number")
                .text("budgetLine", "it.budget_line");
    }
}
