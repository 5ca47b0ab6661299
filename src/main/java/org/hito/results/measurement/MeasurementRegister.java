package org.hito.results.measurement;

import java.math.BigDecimal;
import java.time.Clock;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.form.FieldError;
import org.hito.initiative.TeamAccess;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.problem.StateConflict;
import org.hito.register.Registers;
import org.hito.register.RowCorrections;
import org.hito.register.StoredRow;
import org.hito.results.indicator.Indicator;
import org.hito.results.indicator.Indicators;
import org.hito.results.indicator.Series;
import org.hito.workflow.task.form.Answers;
import org.hito.workflow.task.form.FormPrefill;
import org.springframework.context.annotation.Bean;
import org.springframework.stereotype.Component;
import tools.jackson.databind.node.ObjectNode;

/** Configures how measurements are corrected and annulled. */
@Component
class MeasurementRegister {

    private static final String INDICATOR = "indicator";
    private static final String DAY = "day";

    private final Indicators indicators;
    private final Measurements measurements;
    private final MeasurementPlausibilityCheck plausibilityCheck;
    private final LateMeasurements late;
    private final TeamAccess team;
    private final CommunityCalendar calendar;
    private final Clock clock;

    MeasurementRegister(
            Indicators indicators,
            Measurements measurements,
            MeasurementPlausibilityCheck plausibilityCheck,
            LateMeasurements late,
            TeamAccess team,
            CommunityCalendar calendar,
            Clock clock) {
        this.indicators = indicators;
        this.measurements = measurements;
        this.plausibilityCheck = plausibilityCheck;
        this.late = late;
        this.team = team;
        this.calendar = calendar;
        this.clock = clock;
    }

    @Bean
    RowCorrections measurementCorrectionRegister(Registers registers) {
        return registers
                .corrections(Measurement.TYPE)
                .ownedBy("(SELECT initiative FROM results_indicator WHERE id = it.indicator)")
                .titledBy("""
                        (SELECT name || ' · ' || it.on_day || ' · ' || trim_scale(it.value) || ' ' || unit
                          FROM results_indicator WHERE id = it.indicator)
                        """)
                .listedOn("/indicators/{it.indicator}")
                .writableBy(row -> team.permission(row.initiative()))
                .form("record-initiative-measurement", INDICATOR, "value", "day=on_day", "source", "evidence")
                .prefilledBy(row -> new FormPrefill(
                        null,
                        Map.of("indicators", RecordInitiativeMeasurement.options(indicators.all(row.initiative())))))
                .adjustedBy(
                        (row, form) -> RecordInitiativeMeasurement.withUnits(form, indicators.all(row.initiative())))
                .checkedBy(this::check)
                .lockedBy(row -> indicators.locked(row.id(INDICATOR)))
                .beforeSave(this::prepare)
                .afterChange(this::follow);
    }

    /** An imported measurement, or one from before the baseline was frozen, may precede the baseline. No other may be moved there. */
    private List<FieldError> check(StoredRow row, Answers answers) {
        List<FieldError> errors = new ArrayList<>(answers.notInFuture(DAY, calendar));
        answers.text(INDICATOR)
                .filter(id -> isMoved(row, id, answers.text(DAY).orElse("")))
                .map(id -> series(row, indicators.visible(UUID.fromString(id))).baseline())
                .filter(baseline -> !LocalDate.parse(row.text("on_day")).isBefore(baseline.on()))
                .ifPresent(baseline -> errors.addAll(answers.notBefore(DAY, baseline.on())));
        return errors;
    }

    private static boolean isMoved(StoredRow row, String indicator, String day) {
        return !indicator.equals(row.text(INDICATOR)) || !day.equals(row.text("on_day"));
    }

    /** It stays in its series, or joins the running one of another indicator. */
    private static Series series(StoredRow row, Indicator indicator) {
        return indicator.series().stream()
                .filter(it -> indicator.id().equals(row.id(INDICATOR))
                        && it.number() == row.columns().path("series").asInt())
                .findFirst()
                .orElse(indicator.running());
    }

    private void prepare(StoredRow row, ObjectNode columns) {
        List<Measurement> recorded = measurements.history(row.initiative());
        if (recorded.stream().anyMatch(it -> row.id().equals(it.corrects()))) {
            throw StateConflict.harmless("problem.measurement-replaced");
        }
        Indicator indicator =
                indicators.locked(UUID.fromString(columns.path(INDICATOR).asString()));
        boolean otherIndicator = !indicator.id().equals(row.id(INDICATOR));
        int series = series(row, indicator).number();
        LocalDate day = LocalDate.parse(columns.path("on_day").asString());
        BigDecimal value = columns.path("value").decimalValue();
        if (otherIndicator || value.compareTo(row.columns().path("value").decimalValue()) != 0) {
            plausibilityCheck.check(indicator, row.id(), day, value);
        }
        if (otherIndicator) {
            columns.put("series", series).putNull("corrects");
        }
        if (!columns.hasNonNull("source")) {
            columns.put("source", indicator.source());
        }
        // Of two measurements of one day, the one that was recorded last counts.
        if (isMoved(row, indicator.id().toString(), day.toString())
                && recorded.stream()
                        .anyMatch(it ->
                                it.indicator().equals(indicator.id()) && it.on().equals(day))) {
            columns.put("recorded_at", clock.instant().toString());
        }
    }

    private void follow(StoredRow before) {
        Stream.concat(Stream.of(before.id(INDICATOR)), measurements.indicatorOf(before.id()).stream())
                .distinct()
                .forEach(late::review);
    }
}
