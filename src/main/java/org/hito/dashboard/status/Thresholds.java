package org.hito.dashboard.status;

import java.util.Map;
import org.hito.platform.StoredWord;
import org.hito.workflow.engine.Decisions;
import org.springframework.util.function.SingletonSupplier;

/** Rates the alerts of one request with the region's decision table. The table is looked up only if there is an alert. */
final class Thresholds {

    private static final String DECISION = "initiative-status";

    /** Results are cached by input, so very old delays share one entry. */
    private static final int MAX_EXTENT = 366;

    private final SingletonSupplier<Decisions.Table> table;

    Thresholds(Decisions decisions) {
        this.table = SingletonSupplier.of(() -> decisions.latest(DECISION));
    }

    /** An alert that matches no row is tolerated. A misspelt level counts as at risk, so that it hides nothing. */
    Level rate(Alert alert) {
        int extent = (int) Math.min(alert.extent(), MAX_EXTENT);
        return table.obtain().evaluate(Map.of("signal", alert.signal().name(), "extent", extent)).rows().stream()
                .map(row -> StoredWord.known(Level.class, row.text("level")).orElse(Level.AT_RISK))
                .reduce(Level.ON_TRACK, Level::worse);
    }
}
