package org.hito.dashboard.status;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.ResourceBundle;
import java.util.stream.Stream;
import org.hito.workflow.engine.DecisionTables;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests, at their boundary values, the default thresholds of the DMN table that rates an initiative's status. */
class StatusTableTest {

    @ParameterizedTest
    @CsvSource({
        "VOTE_LAPSED, 0, AT_RISK",
        "TASK_OVERDUE, 366, AT_RISK",
        "ACTION_POSTPONED, 366, AT_RISK",
        "ACTION_NOT_STARTED, 30, ON_TRACK",
        "ACTION_NOT_STARTED, 31, AT_RISK",
        "FUNDING_GAP, 1, AT_RISK",
        "FUNDING_GAP, 50, AT_RISK",
        "FUNDING_GAP, 51, OFF_TRACK"
    })
    void ratesBySignalAndExtent(Signal signal, int extent, Level expected) {
        assertThat(level(signal, extent)).isEqualTo(expected);
    }

    @ParameterizedTest
    @EnumSource(
            names = {
                "MILESTONE_OVERDUE",
                "ANNUAL_REPORT_OVERDUE",
                "QUARTERLY_REPORT_OVERDUE",
                "ANNUAL_PLAN_OVERDUE",
                "STEP_OVERDUE",
                "VOTE_LAPSED",
                "ACTION_OVERDUE",
                "PLEDGE_OVERDUE",
                "GATE_OVERDUE",
                "DELIVERABLE_OVERDUE"
            })
    void aDelayIsAtRiskForThirtyDaysAndThenOffTrack(Signal signal) {
        assertThat(Stream.of(1, 30, 31).map(days -> level(signal, days)))
                .containsExactly(Level.AT_RISK, Level.AT_RISK, Level.OFF_TRACK);
    }

    @ParameterizedTest
    @EnumSource
    void everySignalHasARuleAndAText(Signal signal) {
        assertThat(level(signal, 100)).isIn(Level.AT_RISK, Level.OFF_TRACK);
        assertThat(ResourceBundle.getBundle("i18n/dashboard").keySet()).contains("health.reason." + signal);
    }

    private static Level level(Signal signal, int extent) {
        Map<String, Object> inputs = Map.of("signal", signal.name(), "extent", extent);
        return Level.valueOf((String) DecisionTables.evaluate("operation", "initiative-status", inputs)
                .get(0)
                .get("level"));
    }
}
