package org.hito.onboarding.past;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.annulment.batch.ImportItem;
import org.hito.platform.i18n.Amounts;
import org.hito.platform.text.NameNormaliser;
import org.hito.results.indicator.Baseline;
import org.hito.results.indicator.DefineIndicator;
import org.hito.results.indicator.Direction;
import org.hito.results.indicator.Frequency;
import org.hito.results.indicator.Indicator;
import org.hito.results.indicator.IndicatorSubject;
import org.hito.results.indicator.Indicators;
import org.hito.results.indicator.Responsible;
import org.hito.results.indicator.ResultArea;
import org.hito.results.indicator.ResultLevel;
import org.hito.spreadsheet.mapping.Message;
import org.hito.workflow.task.command.FormCommands;
import org.springframework.stereotype.Component;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Imports the indicator and target sheets of an initiative's workbook, by running the command that defines an indicator. */
@Component
class IndicatorRowsRecorder {

    private final FormCommands commands;
    private final Indicators indicators;
    private final Responsible responsible;
    private final Amounts amounts;

    IndicatorRowsRecorder(FormCommands commands, Indicators indicators, Responsible responsible, Amounts amounts) {
        this.commands = commands;
        this.indicators = indicators;
        this.responsible = responsible;
        this.amounts = amounts;
    }

    void record(HistoricalDataImportRun workbook) {
        UUID initiative = workbook.initiative().id();
        Set<String> stored = indicators.all(initiative).stream()
                .map(it -> NameNormaliser.of(it.name()))
                .collect(Collectors.toSet());
        Map<String, List<HistoricalSheetRow>> targets = workbook.rows(PastSheet.TARGETS).stream()
                .collect(Collectors.groupingBy(
                        it -> NameNormaliser.of(it.text("indicator")), LinkedHashMap::new, Collectors.toList()));
        String owner = responsible.of(initiative).get(0).username();
        for (HistoricalSheetRow row : workbook.rows(PastSheet.INDICATORS)) {
            String name = NameNormaliser.of(row.text("name"));
            if (stored.contains(name)) {
                row.note("ALREADY_STORED", "name");
                continue;
            }
            ObjectNode form = read(row, Objects.requireNonNullElse(targets.remove(name), List.of()), workbook)
                    .put("responsible", owner);
            workbook.record(row, () -> commands.submit(DefineIndicator.class, initiative, form))
                    .ifPresent(it -> added(it, workbook));
        }
        targets.forEach((name, rows) -> rows.forEach(row -> {
            if (stored.contains(name)) {
                row.note("TARGET_OF_STORED_INDICATOR", "indicator");
            } else {
                row.fault("indicator", Message.of("past.problem.unknown-indicator", row.text("indicator")));
            }
        }));
    }

    private static ObjectNode read(
            HistoricalSheetRow row, List<HistoricalSheetRow> targetRows, HistoricalDataImportRun workbook) {
        String unit = row.text("unit");
        String source =
                row.text("source").isEmpty() ? workbook.format(Message.of("past.default-source")) : row.text("source");
        ObjectNode form = JsonNodeFactory.instance
                .objectNode()
                .put("name", row.text("name"))
                .put("unit", unit)
                .put("source", source);
        row.choice("direction", Direction.class).ifPresent(it -> form.put("direction", it.name()));
        row.choice("frequency", Frequency.class).ifPresent(it -> form.put("frequency", it.name()));
        row.choice("area", ResultArea.class).ifPresent(it -> form.put("area", it.name()));
        row.choice("subject", IndicatorSubject.class).ifPresent(it -> form.put("subject", it.name()));
        row.choice("level", ResultLevel.class).ifPresent(it -> form.put("level", it.name()));

        Optional<BigDecimal> baseline = row.number("baseline", unit);
        Optional<LocalDate> baselineDay = baseline.flatMap(
                it -> row.needed("baselineDate", row.beforeArrival("baselineDate", row.day("baselineDate"))));
        if (baseline.isEmpty() && !row.written("baselineDate").isEmpty()) {
            row.fault("baseline", Message.of("past.problem.missing"));
        }
        form.put("known", baseline.isPresent() ? "YES" : "NO");
        baselineDay.ifPresent(day -> form.put("baseline", baseline.orElseThrow())
                .put("baselineDate", day.toString())
                .put("baselineSource", source));

        SortedMap<LocalDate, BigDecimal> targets = new TreeMap<>();
        row.number("target", unit).ifPresent(it -> addTarget(targets, row, "targetDate", it, baselineDay));
        targetRows.forEach(other ->
                other.quantity("value", unit).ifPresent(it -> addTarget(targets, other, "by", it, baselineDay)));
        if (targets.isEmpty() && row.isValid()) {
            row.fault("target", Message.of("past.problem.no-target"));
        }
        ArrayNode rows = form.putArray("targets");
        targets.forEach((day, value) -> rows.addObject().put("value", value).put("by", day.toString()));
        return form;
    }

    private static void addTarget(
            Map<LocalDate, BigDecimal> targets,
            HistoricalSheetRow row,
            String dateKey,
            BigDecimal value,
            Optional<LocalDate> baselineDay) {
        row.needed(dateKey, row.day(dateKey)).ifPresent(day -> {
            BigDecimal other = targets.putIfAbsent(day, value);
            if (baselineDay.filter(it -> !day.isAfter(it)).isPresent()) {
                row.fault(dateKey, Message.of("past.problem.target-before-baseline"));
            } else if (other != null && other.compareTo(value) != 0) {
                row.fault(dateKey, Message.of("past.problem.two-values"));
            }
        });
    }

    private void added(Indicator indicator, HistoricalDataImportRun workbook) {
        workbook.add(List.of(ImportItem.created(Indicator.TYPE, indicator.id())));
        Baseline baseline = indicator.baseline();
        if (baseline != null) {
            workbook.decided(
                    "past.decision.baseline",
                    indicator.name(),
                    amounts.of(baseline.value()),
                    indicator.unit(),
                    baseline.on());
        }
    }
}
