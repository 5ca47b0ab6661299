package org.hito.results.change;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.hito.form.FieldError;
import org.hito.initiative.TeamAccess;
import org.hito.platform.text.NameNormaliser;
import org.hito.register.Registers;
import org.hito.register.RowCorrections;
import org.hito.register.StoredRow;
import org.hito.results.indicator.Baseline;
import org.hito.results.indicator.Indicator;
import org.hito.results.indicator.Indicators;
import org.hito.results.indicator.Responsible;
import org.hito.results.indicator.Target;
import org.hito.results.indicator.TargetDateValidator;
import org.hito.results.measurement.LateMeasurements;
import org.hito.workflow.task.form.Answers;
import org.hito.workflow.task.form.FormPrefill;
import org.springframework.context.MessageSource;
import org.springframework.context.annotation.Bean;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Configures how indicators are corrected and annulled. {@link IndicatorApproval} says which changes go to the council. */
@Component
class IndicatorRegister {

    private static final String NAME = "name";
    private static final String UNIT = "unit";
    private static final String RESPONSIBLE = "responsible";
    static final String TARGETS = "targets";

    private final Indicators indicators;
    private final LateMeasurements late;
    private final IndicatorApproval approval;
    private final Responsible responsible;
    private final TeamAccess team;
    private final MessageSource texts;

    IndicatorRegister(
            Indicators indicators,
            LateMeasurements late,
            IndicatorApproval approval,
            Responsible responsible,
            TeamAccess team,
            MessageSource texts) {
        this.indicators = indicators;
        this.late = late;
        this.approval = approval;
        this.responsible = responsible;
        this.team = team;
        this.texts = texts;
    }

    @Bean
    RowCorrections indicatorCorrectionRegister(Registers registers) {
        return registers
                .corrections(Indicator.TYPE)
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
                .prefilledBy(this::prefill)
                .beforeShow(this::show)
                .checkedBy(this::check)
                .beforeSave(this::prepare)
                .partsSavedBy(this::saveTargets)
                .approvedBy(approval)
                .beforeAnnul(row -> late.cancelTask(row.id()))
                .afterChange(row -> late.review(row.id()))
                .parts(
                        "results_series",
                        "results_target",
                        "results_measurement",
                        "results_firm_value",
                        "results_baseline_change",
                        "results_late_measurement",
                        "results_next_measurement");
    }

    private FormPrefill prefill(StoredRow row) {
        String help = texts.getMessage("results.correct.needs-council", null, LocaleContextHolder.getLocale());
        return new FormPrefill(
                null,
                Map.of("team", Responsible.options(responsible.of(row.initiative()))),
                null,
                Map.of(),
                approval.isJudged(indicators.visible(row.id())) ? Map.of(UNIT, help) : Map.of());
    }

    private void show(StoredRow row, ObjectNode columns) {
        Indicator indicator = indicators.visible(row.id());
        responsible.of(row.initiative()).stream()
                .filter(it -> it.id().equals(indicator.responsible()))
                .forEach(it -> columns.put(RESPONSIBLE, it.username()));
        putTargets(columns, indicator.running().targets());
    }

    static void putTargets(ObjectNode columns, List<Target> values) {
        ArrayNode targets = columns.putArray(TARGETS);
        values.forEach(it -> targets.addObject()
                .put("value", new BigDecimal(it.value().stripTrailingZeros().toPlainString()))
                .put("by", it.by().toString()));
    }

    /** Stored values are not checked again: a baseline that was frozen later may lie after a target. */
    private List<FieldError> check(StoredRow row, Answers answers) {
        Indicator indicator = indicators.visible(row.id());
        List<FieldError> errors = new ArrayList<>();
        answers.text(NAME)
                .filter(it -> !NameNormaliser.of(it).equals(NameNormaliser.of(indicator.name())))
                .ifPresent(it -> errors.addAll(indicators.nameTaken(row.initiative(), it)));
        List<LocalDate> stored =
                indicator.running().targets().stream().map(Target::by).toList();
        Baseline baseline = indicator.baseline();
        if (baseline != null
                && !answers.rows(TARGETS).stream()
                        .flatMap(it -> it.day("by").stream())
                        .allMatch(stored::contains)) {
            errors.addAll(TargetDateValidator.after(baseline.on(), answers));
        }
        return errors;
    }

    private void prepare(StoredRow row, ObjectNode columns) {
        responsible.of(row.initiative()).stream()
                .filter(it -> it.username().equals(columns.path(RESPONSIBLE).asString("")))
                .findFirst()
                .ifPresent(it -> columns.put(RESPONSIBLE, it.id().toString()));
    }

    private boolean saveTargets(StoredRow row, ObjectNode columns) {
        JsonNode sent = columns.remove(TARGETS);
        Indicator indicator = indicators.ofTask(row.id());
        if (sent == null
                || normalised(targets(sent))
                        .equals(normalised(indicator.running().targets()))) {
            return false;
        }
        indicators.replaceTargets(indicator, targets(sent));
        return true;
    }

    static List<Target> targets(JsonNode rows) {
        return rows.valueStream()
                .map(it -> new Target(
                        it.path("value").decimalValue(),
                        LocalDate.parse(it.path("by").asString())))
                .toList();
    }

    /** The targets in a form that ignores their order and trailing zeros. */
    private static List<Target> normalised(List<Target> targets) {
        return targets.stream()
                .map(it -> new Target(it.value().stripTrailingZeros(), it.by()))
                .sorted(Comparator.comparing(Target::by).thenComparing(Target::value))
                .toList();
    }
}
