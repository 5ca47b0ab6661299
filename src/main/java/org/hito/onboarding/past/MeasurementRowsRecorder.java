package org.hito.onboarding.past;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.hito.platform.i18n.Amounts;
import org.hito.platform.problem.PlausibilityWarnings;
import org.hito.platform.text.NameNormaliser;
import org.hito.results.indicator.Indicator;
import org.hito.results.indicator.Indicators;
import org.hito.results.measurement.Measurement;
import org.hito.results.measurement.Measurements;
import org.hito.results.measurement.RecordMeasurement;
import org.hito.results.measurement.RecordMeasurementForm;
import org.hito.spreadsheet.mapping.Message;
import org.springframework.stereotype.Component;

/** Imports the measurements sheet of an initiative's workbook. Values from before the baseline are stored as history. */
@Component
class MeasurementRowsRecorder {

    private final Indicators indicators;
    private final Measurements measurements;
    private final RecordMeasurement record;
    private final Amounts amounts;

    MeasurementRowsRecorder(
            Indicators indicators, Measurements measurements, RecordMeasurement record, Amounts amounts) {
        this.indicators = indicators;
        this.measurements = measurements;
        this.record = record;
        this.amounts = amounts;
    }

    void record(HistoricalDataImportRun workbook) {
        Map<String, Indicator> known = indicators.all(workbook.initiative().id()).stream()
                .collect(Collectors.toMap(it -> NameNormaliser.of(it.name()), it -> it, (first, second) -> first));
        // A row of the sheet of indicators that has an error has been reported already.
        Set<String> listed = workbook.rows(PastSheet.INDICATORS).stream()
                .map(it -> NameNormaliser.of(it.written("name")))
                .collect(Collectors.toSet());
        Map<String, List<HistoricalSheetRow>> rows = workbook.rows(PastSheet.MEASUREMENTS).stream()
                .collect(Collectors.groupingBy(
                        it -> NameNormaliser.of(it.text("indicator")), TreeMap::new, Collectors.toList()));
        rows.forEach((name, same) -> {
            Indicator indicator = known.get(name);
            if (indicator != null) {
                record(indicator, same, workbook);
            } else if (!listed.contains(name)) {
                same.forEach(it ->
                        it.fault("indicator", Message.of("past.problem.unknown-indicator", it.text("indicator"))));
            }
        });
    }

    private void record(Indicator indicator, List<HistoricalSheetRow> rows, HistoricalDataImportRun workbook) {
        Map<LocalDate, BigDecimal> stored = measurements.of(indicator.id()).stream()
                .filter(it -> it.series() == indicator.running().number())
                .collect(Collectors.toMap(Measurement::on, Measurement::value));
        SortedMap<LocalDate, RecordMeasurementForm> values = new TreeMap<>();
        for (HistoricalSheetRow row : rows) {
            read(row, indicator).ifPresent(value -> {
                BigDecimal before = stored.get(value.day());
                RecordMeasurementForm other = values.get(value.day());
                if (other != null && other.value().compareTo(value.value()) != 0) {
                    row.fault("value", Message.of("past.problem.two-values"));
                } else if (before != null && before.compareTo(value.value()) == 0) {
                    row.note("ALREADY_STORED", "value");
                } else if (other == null) {
                    values.put(value.day(), value);
                    record.raiseDoubts(indicator, value);
                    PlausibilityWarnings.take().forEach(it -> row.warn(it.code(), Message.text(it.text())));
                    if (before != null) {
                        row.warn(
                                "REPLACES",
                                Message.of(
                                        "past.warning.replaces",
                                        indicator.name(),
                                        workbook.format(value.day()),
                                        amounts.of(before),
                                        amounts.of(value.value())));
                    }
                }
            });
        }
        if (!values.isEmpty()) {
            workbook.add(record.recordAll(indicator.id(), List.copyOf(values.values())));
        }
    }

    private Optional<RecordMeasurementForm> read(HistoricalSheetRow row, Indicator indicator) {
        Optional<LocalDate> day = row.day("day");
        Optional<BigDecimal> value = row.quantity("value", indicator.unit());
        String source = row.text("source");
        if (day.filter(it -> !record.validateImported(it).isEmpty()).isPresent()) {
            row.fault("day", Message.of("past.problem.future"));
        }
        if (!row.isValid()) {
            return Optional.empty();
        }
        if (indicator.precedesBaseline(day.orElseThrow())) {
            row.note("BEFORE_BASELINE", "day");
        }
        return Optional.of(new RecordMeasurementForm(
                day.orElseThrow(),
                value.orElseThrow(),
                source.isEmpty() ? indicator.source() : source,
                List.of(),
                null));
    }
}
