package org.hito.dashboard.status;

import java.util.Map;
import org.hito.platform.RequestCache;
import org.hito.platform.sql.StoredEnum;
import org.hito.workflow.engine.Decisions;
import org.springframework.util.function.SingletonSupplier;

/**
 * Rates how serious a status alert is, with the region's DMN decision table, or with Hito's default table for a kind of
 * alert that the region's omits. An instance serves one request, and loads the table only if there is an alert.
 */
final class AlertSeverityRater {

    private static final String DECISION = "initiative-status";
    private static final String DEFAULTS = "bpmn/operation/initiative-status.dmn";

    /** Results are cached by input, so very old delays share one entry. */
    private static final int MAX_EXTENT = 366;

    private record Key() {}

    private final SingletonSupplier<Decisions.Table> table;

    AlertSeverityRater(Decisions decisions) {
        this.table = SingletonSupplier.of(
                () -> RequestCache.read(new Key(), () -> decisions.latestWithDefaults(DECISION, DEFAULTS, "signal")));
    }

    Level rate(Alert alert) {
        return rate(alert.signal(), alert.extent());
    }

    /** An alert that matches no row is tolerated. A misspelt level counts as at risk, so that it hides nothing. */
    Level rate(Signal signal, long size) {
        int extent = (int) Math.min(size, MAX_EXTENT);
        return table.obtain().evaluate(Map.of("signal", signal.name(), "extent", extent)).rows().stream()
                .map(row -> StoredEnum.find(Level.class, row.text("level")).orElse(Level.AT_RISK))
                .reduce(Level.ON_TRACK, Level::worse);
    }
}
