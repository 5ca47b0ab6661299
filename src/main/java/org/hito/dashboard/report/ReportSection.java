package org.hito.dashboard.report;

import java.util.List;

/**
 * The tables that the management report has for each initiative, with their columns. Users' spreadsheets refer to
 * columns by position, so add new columns at the end.
 */
enum ReportSection {
    INITIATIVES(
            "reference",
            "phase",
            "milestone",
            "planned",
            "expected",
            "late",
            "first",
            "moved",
            "status",
            "main-reason"),
    MILESTONES("milestone", "planned", "expected", "reached", "first", "moved", "elsewhere"),
    PENDING("matter", "forum", "since", "due"),
    MONEY(
            "health.money.currency",
            "health.money.needed",
            "health.money.pledged",
            "health.money.received",
            "health.money.spent",
            "health.money.missing",
            "health.money.overdue",
            "health.money.projectFunds"),
    DECISIONS("decision", "outcome", "day"),
    STATUS("dimension", "status", "reasons"),
    PLAN("action", "owner", "due", "progress", "status"),
    INDICATORS("indicator", "baseline", "value", "day", "target", "target-day", "status"),
    PROJECTS("project", "stage", "status", "budget", "released", "health.money.spent"),
    FIRMS("firms", "FirmSize.LARGE", "FirmSize.MEDIUM", "FirmSize.SMALL", "FirmSize.MICRO", "no-size", "anchors"),
    YEAR_MONEY(
            "health.money.currency",
            "funding.year.budget",
            "health.money.pledged",
            "health.money.received",
            "health.money.spent",
            "health.money.gap",
            "health.money.overdue",
            "health.money.projectFunds"),
    BUDGET_LINES(
            "export.column.budgetLine", "health.money.currency", "ledger.funds.OPERATIONS", "ledger.funds.PROJECTS"),
    MOVED("matter", "first", "new-date", "grounds");

    private final List<String> columns;

    ReportSection(String... columns) {
        this.columns = List.of(columns);
    }

    List<String> columns() {
        return columns;
    }

    String titleKey() {
        return "report.section." + name();
    }
}
