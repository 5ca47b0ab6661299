package org.hito.results.measurement;

import org.hito.audit.record.LiveTable;

/**
 * Defines the flat table of indicator targets that Excel and Power BI read. It leaves out targets that a change of baseline
 * replaced.
 */
final class TargetLiveTable {

    private TargetLiveTable() {}

    static LiveTable of() {
        return LiveTable.of(
                        "indicator-targets",
                        "results_target it JOIN results_indicator i ON i.id = it.indicator",
                        "/indicators/{i.id}")
                .keyedByText("concat(it.indicator, '-', it.series, '-', it.position)")
                .where("it.series = (SELECT max(s.number) FROM results_series s WHERE s.indicator = it.indicator)")
                .initiative("i.initiative")
                .reference("indicator", "i.id", "i.name")
                .integer("series", "it.series")
                .date("due", "it.by_day")
                .decimal("value", "it.value")
                .text("unit", "i.unit");
    }
}
