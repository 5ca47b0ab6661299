package org.hito.results.measurement;

import org.hito.audit.record.LiveTable;

/**
 * Defines the flat table of {@link Measurements valid measurements} that Excel and Power BI read. Values of single firms are
 * never exported.
 */
final class MeasurementLiveTable {

    private MeasurementLiveTable() {}

    static LiveTable of() {
        return LiveTable.of(
                        "measurements",
                        "results_measurement it JOIN results_indicator i ON i.id = it.indicator",
                        "/indicators/{i.id}")
                .where("""
                        (SELECT m.id = it.id FROM results_measurement m
                         WHERE m.indicator = it.indicator AND m.series = it.series AND m.on_day = it.on_day
                         ORDER BY m.recorded_at DESC, m.id DESC LIMIT 1)
                          AND NOT EXISTS (SELECT 1 FROM results_measurement m WHERE m.corrects = it.id)
                        """)
                .files("it.evidence")
                .initiative("i.initiative")
                .reference("indicator", "i.id", "i.name")
                .integer("series", "it.series")
                .date("date", "it.on_day")
                .decimal("value", "it.value")
                .text("unit", "i.unit")
                .text("source", "it.source")
                .person("recordedBy", "it.recorded_by");
    }
}
