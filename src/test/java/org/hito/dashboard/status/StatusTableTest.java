package org.hito.dashboard.status;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.ResourceBundle;
import org.hito.workflow.engine.DecisionTables;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** The default thresholds at their boundaries. */
class StatusTableTest {

    @ParameterizedTest
    @CsvSource({
        "MILESTONE_OVERDUE, 1, OFF_TRACK",
        "ANNUAL_REPORT_OVERDUE, 1, OFF_TRACK",
        "QUARTERLY_REPORT_OVERDUE, 10, AT_RISK",
        "QUARTERLY_REPORT_OVERDUE, 11, OFF_TRACK",
        "ANNUAL_PLAN_OVERDUE, 10, AT_RISK",
        "ANNUAL_PLAN_OVERDUE, 11, OFF_TRACK",
        "ACTION_NOT_STARTED, 30, ON_TRACK",
        "ACTION_NOT_STARTED, 31, AT_RISK",
        "FUNDING_GAP, 1, AT_RISK",
        "FUNDING_GAP, 50, AT_RISK",
        "FUNDING_GAP, 51, OFF_TRACK",
        "DELIVERABLE_OVERDUE, 1, OFF_TRACK"
    })
    void ratesBySignalAndExtent(Signal signal, int extent, Level expected) {
        assertThat(level(signal, extent)).isEqualTo(expected);
    }

    @ParameterizedTest
    @EnumSource
    void everySignalHasARuleAndAText(Signal signal) {
        assertThat(level(signal, 100)).isIn(Level.AT_RISK, Level.OFF_TRACK);
        assertThat(ResourceBundle.getBundle("i18n/health").keySet()).contains("health.reason." + signal);
    }

    private static Level level(Signal signal, int extent) {
        Map<String, Object> inputs = Map.of("signal", signal.name(), "extent", extent);
        return Level.valueOf((String) DecisionTables.evaluate("operation", "initiative-status", inputs)
                .get(0)
                .get("level"));
    }
}
