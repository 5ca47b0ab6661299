package org.hito.project.register;

import org.hito.audit.record.LiveTable;
import org.hito.finance.ledger.Spendings;

/** Defines the flat table of projects that Excel and Power BI read from {@code /api/tables}. */
final class ProjectLiveTables {

    private static final String BUDGET_CURRENCY = "'" + Spendings.CURRENCY + "'";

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
}
