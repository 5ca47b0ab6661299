package org.hito.results.change;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.hito.form.FieldError;
import org.hito.initiative.TeamAccess;
import org.hito.platform.CommunityCalendar;
import org.hito.platform.PlainName;
import org.hito.platform.StateMoved;
import org.hito.register.Register;
import org.hito.register.Registers;
import org.hito.register.StoredRow;
import org.hito.results.indicator.Baseline;
import org.hito.results.indicator.Indicator;
import org.hito.results.indicator.Indicators;
import org.hito.results.indicator.Responsible;
import org.hito.results.indicator.Target;
import org.hito.results.indicator.TargetDays;
import org.hito.results.measurement.LateMeasurements;
import org.hito.results.measurement.Measurements;
import org.hito.workflow.task.Answers;
import org.hito.workflow.task.FormPrefill;
import org.springframework.context.annotation.Bean;
import org.springframework.stereotype.Component;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Corrects and annuls indicators. Once an indicator has a frozen baseline and a measurement, the team can no longer change how its
 * results so far are judged.
 */
@Component
class IndicatorRegister {

    private static final String NAME = "name";
    private static final String UNIT = "unit";
    private static final String RESPONSIBLE = "responsible";
    private static final String TARGETS = "targets";

    private final Indicators indicators;
    private final Measurements measurements;
    private final LateMeasurements late;
    private final BaselineChanges proposals;
    private final Responsible responsible;
    private final TeamAccess team;
    private final CommunityCalendar calendar;

    IndicatorRegister(
            Indicators indicators,
            Measurements measurements,
            LateMeasurements late,
            BaselineChanges proposals,
            Responsible responsible,
            TeamAccess team,
            CommunityCalendar calendar) {
        this.indicators = indicators;
        this.measurements = measurements;
        this.late = late;
        this.proposals = proposals;
        this.responsible = responsible;
        this.team = team;
        this.calendar = calendar;
    }

    @Bean
    Register indicatorCorrectionRegister(Registers registers) {
        return registers
                .of("indicator")
                .titledBy("it.name")
                .shownOn("/indicators/{it.id}")
                .listedOn("/initiatives/{it.initiative}/results")
                .writableBy(row -> team.permission(row.initiative()))
                .form(
                        "define-indicator",
                        "subject",
                        NAME,
                        UNIT,
                        "direction",
                        "area",
                        "level",
                        "source",
                        RESPONSIBLE,
                        "frequency",
                        TARGETS)
                .prefilledBy(row ->
                        new FormPrefill(null, Map.of("team", Responsible.options(responsible.of(row.initiative())))))
                .beforeShow(this::show)
                .checkedBy(this::check)
                .beforeSave(this::prepare)
                .partsSavedBy(this::saveTargets)
                .beforeAnnul(this::release)
                .afterChange(row -> late.review(row.id()))
                .parts(
                        "results_series",
                        "results_target",
                        "results_measurement",
                        "results_firm_value",
                        "results_next_measurement");
    }

    private void show(StoredRow row, ObjectNode columns) {
        Indicator indicator = indicators.seen(row.id());
        responsible.of(row.initiative()).stream()
                .filter(it -> it.id().equals(indicator.responsible()))
                .forEach(it -> columns.put(RESPONSIBLE, it.username()));
        ArrayNode targets = columns.putArray(TARGETS);
        indicator.running().targets().forEach(it -> targets.addObject()
                .put("value", new BigDecimal(it.value().stripTrailingZeros().toPlainString()))
                .put("by", it.by().toString()));
    }

    /** Stored values are not checked again: a baseline that was frozen later may lie after a target. */
    private List<FieldError> check(StoredRow row, Answers answers) {
        Indicator indicator = indicators.seen(row.id());
        List<FieldError> errors = new ArrayList<>();
        answers.text(NAME)
                .filter(it -> !PlainName.of(it).equals(PlainName.of(indicator.name())))
                .ifPresent(it -> errors.addAll(indicators.nameTaken(row.initiative(), it)));
        List<LocalDate> stored =
                indicator.running().targets().stream().map(Target::by).toList();
        Baseline baseline = indicator.baseline();
        if (baseline != null
                && !answers.rows(TARGETS).stream()
                        .flatMap(it -> it.day("by").stream())
                        .allMatch(stored::contains)) {
            errors.addAll(TargetDays.after(baseline.on(), answers));
        }
        return errors;
    }

    private void prepare(StoredRow row, ObjectNode columns) {
        Indicator indicator = indicators.seen(row.id());
        responsible.of(row.initiative()).stream()
                .filter(it -> it.username().equals(columns.path(RESPONSIBLE).asString("")))
                .findFirst()
                .ifPresent(it -> columns.put(RESPONSIBLE, it.id().toString()));
        boolean otherMeaning = Stream.of("subject", UNIT, "direction")
                .anyMatch(it ->
                        columns.has(it) && !row.text(it).equals(columns.path(it).asString("")));
        boolean otherPastTargets = columns.has(TARGETS)
                && !until(calendar.today(), indicator.running().targets())
                        .equals(until(calendar.today(), targets(columns.path(TARGETS))));
        if (otherMeaning || otherPastTargets) {
            requireNotJudged(indicator);
        }
        if (otherMeaning && proposals.pending(row.id()).isPresent()) {
            throw new StateMoved("problem.baseline-change-pending", indicator.name());
        }
    }

    private boolean saveTargets(StoredRow row, ObjectNode columns) {
        JsonNode sent = columns.remove(TARGETS);
        Indicator indicator = indicators.seen(row.id());
        if (sent == null
                || until(LocalDate.MAX, targets(sent))
                        .equals(until(LocalDate.MAX, indicator.running().targets()))) {
            return false;
        }
        indicators.replaceTargets(indicator, targets(sent));
        return true;
    }

    private void release(StoredRow row) {
        Indicator indicator = indicators.seen(row.id());
        requireNotJudged(indicator);
        if (proposals.exist(row.id())) {
            throw new StateMoved("problem.indicator-before-council", indicator.name());
        }
        late.overtaken(row.id());
    }

    private void requireNotJudged(Indicator indicator) {
        if (indicator.baseline() != null && !measurements.of(indicator.id()).isEmpty()) {
            throw new StateMoved("problem.indicator-measured", indicator.name());
        }
    }

    private static List<Target> targets(JsonNode rows) {
        return rows.valueStream()
                .map(it -> new Target(
                        it.path("value").decimalValue(),
                        LocalDate.parse(it.path("by").asString())))
                .toList();
    }

    /** The targets up to a day, in a form that ignores their order and trailing zeros. */
    private static List<Target> until(LocalDate day, List<Target> targets) {
        return targets.stream()
                .filter(it -> !it.by().isAfter(day))
                .map(it -> new Target(it.value().stripTrailingZeros(), it.by()))
                .sorted(Comparator.comparing(Target::by).thenComparing(Target::value))
                .toList();
    }
}
