package org.hito.results.importing;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.form.FieldError;
import org.hito.organisation.register.ActorKind;
import org.hito.organisation.register.Organisation;
import org.hito.organisation.register.OrganisationBatches;
import org.hito.platform.text.NameNormaliser;
import org.hito.results.indicator.Indicator;
import org.hito.results.measurement.Measurement;
import org.hito.results.measurement.Measurements;
import org.hito.results.measurement.RecordMeasurement;
import org.hito.results.measurement.RecordMeasurementForm;
import org.hito.spreadsheet.mapping.MappedSheet;
import org.hito.spreadsheet.mapping.Mapping;
import org.hito.spreadsheet.mapping.Message;
import org.hito.spreadsheet.table.Cell;
import org.hito.spreadsheet.value.NoValue;
import org.hito.spreadsheet.value.ValueError;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.stereotype.Component;

/**
 * Validates the measurements in an uploaded file against the initiative's indicators, the known firms and the stored
 * measurements, and builds the preview of the import.
 */
@Component
class MeasurementCheck {
    /** A heading that only the takeout's list of measurements has. */
    static final String TAKEOUT_HEADING = "recorded_at";

    private static final int MAX_SOURCE = 200;
    private static final BigDecimal MAX_VALUE = BigDecimal.valueOf(1_000_000_000_000L);

    private record Slot(UUID indicator, LocalDate day) {}

    private final RecordMeasurement record;
    private final Measurements measurements;
    private final OrganisationBatches batches;
    private final MessageSource texts;

    MeasurementCheck(
            RecordMeasurement record, Measurements measurements, OrganisationBatches batches, MessageSource texts) {
        this.record = record;
        this.measurements = measurements;
        this.batches = batches;
        this.texts = texts;
    }

    MeasurementPreview preview(UUID initiative, Mapping mapping) {
        MeasurementSchema schema = (MeasurementSchema) mapping.schema();
        ParsedMeasurementSheet table = schema.read(mapping.sheet());
        FirmLookup firms = new FirmLookup(table.values(), batches);
        Map<UUID, List<Measurement>> stored = measurements.ofInitiative(initiative);
        Set<UUID> current = stored.values().stream()
                .flatMap(List::stream)
                .map(Measurement::id)
                .collect(Collectors.toSet());
        // The takeout also lists the measurements that were replaced. They must not come back.
        Stream<Measurement> known = mapping.sheet().sheet().header().contains(TAKEOUT_HEADING)
                ? measurements.history(initiative).stream()
                : stored.values().stream().flatMap(List::stream);
        Map<Slot, List<Measurement>> bySlot =
                known.collect(Collectors.groupingBy(it -> new Slot(it.indicator(), it.on())));
        MeasurementImportWarnings measurementImportWarnings = new MeasurementImportWarnings();
        List<CheckedValue> values = SeriesCheck.of(
                table.values().stream()
                        .filter(it -> !mapping.sheet().leavesOut(it.row()))
                        .map(it ->
                                check(mapping.sheet(), it, firms.find(it.cell()), schema.indicators(), bySlot, current))
                        .toList(),
                stored,
                measurementImportWarnings);
        if (values.stream().anyMatch(it -> it.firm() != null)) {
            table.values().stream()
                    .filter(it -> !it.cell().isOfFirm())
                    .forEach(
                            it -> measurementImportWarnings.add(MeasurementImportWarnings.Kind.WITHOUT_FIRM, it.row()));
        }
        return new MeasurementPreview(
                mapping,
                values,
                Stream.concat(measurementImportWarnings.remarks().stream(), table.remarks().stream())
                        .toList());
    }

    private CheckedValue check(
            MappedSheet sheet,
            SheetValue read,
            @Nullable Organisation firm,
            IndicatorNames names,
            Map<Slot, List<Measurement>> stored,
            Set<UUID> current) {
        List<FieldError> errors = cellErrors(read, firm, names);
        read.openQuestion(sheet)
                .ifPresent(it -> errors.add(new FieldError(
                        "value",
                        "required",
                        Map.of("kind", "open-question", "actual", it.problem().in(texts)))));
        if (!errors.isEmpty()) {
            return new CheckedValue(read, firm, null, null, CheckedValue.Outcome.INVALID, false, false, errors);
        }
        Indicator indicator = Objects.requireNonNull(read.indicator());
        String source = read.cell().source();
        RecordMeasurementForm form = new RecordMeasurementForm(
                Objects.requireNonNull(read.date()),
                Objects.requireNonNull(read.amount().value()),
                source.isEmpty() ? indicator.source() : source,
                List.of(),
                null);
        // Nobody may read the stored value of a single firm, so it is not compared either.
        List<Measurement> sameDay =
                firm == null ? stored.getOrDefault(new Slot(indicator.id(), form.day()), List.of()) : List.of();
        List<Measurement> equal = sameDay.stream()
                .filter(it -> it.value().compareTo(form.value()) == 0)
                .filter(it -> source.isEmpty() || NameNormaliser.of(it.source()).equals(NameNormaliser.of(source)))
                .toList();
        if (!equal.isEmpty()) {
            return new CheckedValue(
                    read,
                    firm,
                    form,
                    running(indicator, equal),
                    CheckedValue.Outcome.UNCHANGED,
                    false,
                    equal.stream().noneMatch(it -> current.contains(it.id())),
                    List.of());
        }
        List<FieldError> dayErrors = dayErrors(form);
        CheckedValue.Outcome outcome = dayErrors.isEmpty() ? CheckedValue.Outcome.READY : CheckedValue.Outcome.INVALID;
        return new CheckedValue(read, firm, form, running(indicator, sameDay), outcome, false, false, dayErrors);
    }

    private static @Nullable BigDecimal running(Indicator indicator, List<Measurement> stored) {
        return stored.stream()
                .filter(it -> it.series() == indicator.running().number())
                .map(Measurement::value)
                .findFirst()
                .orElse(null);
    }

    /** A value from before the baseline is history. Each error names the day, because a row can have several. */
    private List<FieldError> dayErrors(RecordMeasurementForm form) {
        return record.validateImported(form.day()).stream()
                .map(it -> new FieldError(
                        it.field(),
                        it.code(),
                        Map.of(
                                "kind",
                                "measured-day",
                                "limit",
                                it.args().getOrDefault("limit", ""),
                                "actual",
                                form.day().toString())))
                .toList();
    }

    private List<FieldError> cellErrors(SheetValue read, @Nullable Organisation firm, IndicatorNames names) {
        ValueCell cell = read.cell();
        List<FieldError> errors = new ArrayList<>();
        if (read.indicator() == null) {
            errors.add(new FieldError(
                    "indicator",
                    "option",
                    names.knows(cell.series())
                            ? Map.of(
                                    "kind",
                                    "namesakes",
                                    "limit",
                                    IndicatorNames.withUnit(
                                            names.matching(cell.series()).get(0)))
                            : Map.of("kind", cell.series().isEmpty() ? "unnamed-series" : "measured")));
        }
        if (cell.isOfFirm() && (firm == null || firm.kind() != ActorKind.FIRM)) {
            errors.add(new FieldError("firm", "option", Map.of("kind", "firm-unknown")));
        }
        if (read.day().isEmpty() && !NoValue.is(cell.period())) {
            errors.add(new FieldError("day", "type", Map.of("kind", "inherited-year")));
        } else if (read.date() == null) {
            errors.add(unreadable("day", cell.period(), read.day().error()));
        }
        BigDecimal amount = read.amount().value();
        if (cell.column() == null) {
            errors.add(new FieldError("value", "type", Map.of("kind", "value-column")));
        } else if (cell.amount().copy()) {
            errors.add(new FieldError("value", "type", Map.of("kind", "merged-value")));
        } else if (amount == null) {
            errors.add(unreadable("value", cell.amount(), read.amount().error()));
        } else if (amount.abs().compareTo(MAX_VALUE) > 0) {
            errors.add(new FieldError("value", "type", Map.of("kind", "value-too-large", "limit", MAX_VALUE)));
        }
        if (cell.source().length() > MAX_SOURCE) {
            errors.add(new FieldError(
                    "source",
                    "maxLength",
                    Map.of("limit", MAX_SOURCE, "actual", cell.source().length())));
        }
        return errors;
    }

    private FieldError unreadable(String field, Cell cell, @Nullable ValueError error) {
        return new FieldError(
                field,
                "type",
                error == null
                        ? Map.of("kind", "missing-" + field)
                        : Map.of(
                                "kind",
                                "measured-cell",
                                "cause",
                                error.name(),
                                "actual",
                                Message.of(error.key(), cell.text()).in(texts)));
    }
}
