package org.hito.operation.year.lifecycle;

import org.hito.audit.record.LiveTable;

/** Defines the table of annual plan actions that Excel and Power BI read through the REST API. */
final class ActionLiveTable {

    private ActionLiveTable() {}

    static LiveTable of() {
        return LiveTable.of(
                        "actions",
                        "operation_action it JOIN operation_year y ON y.id = it.year",
                        "/initiatives/{y.initiative}/years/{y.year}")
                .visibleIf(YearRecords::seesYear)
                .initiative("y.initiative")
                .integer("year", "y.year")
                .flag("planApproved", "y.approved_at IS NOT NULL")
                .text("name", "it.name")
                .code("axis", "it.axis", "StrategicAxis")
                .text("deliverable", "it.deliverable")
                .text("owner", "it.owner")
                .date("start", "it.starts_on")
                .date("end", "it.ends_on")
                .code("status", "it.status", "export.action")
                .integer("progress", "it.progress")
                .flag("late", "it.status <> 'DONE' AND it.dropped_on IS NULL AND it.ends_on < :today")
                .decimal("budget", "CASE WHEN it.dropped_on IS NULL THEN it.money END")
                .text("currency", "'COP'")
                .text("indicatorName", "it.indicator")
                .text("note", "it.note")
                .date("droppedOn", "it.dropped_on");
    }
}
