package org.hito.results.importing;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.form.FieldError;
import org.hito.organisation.register.Organisation;
import org.hito.results.indicator.Indicator;
import org.hito.results.measurement.Measurement;
import org.hito.results.measurement.UsualRange;
import org.jspecify.annotations.Nullable;

/**
 * Finds repetitions, contradictions and outliers in a measurement import, by comparing each value with the others of
 * the same indicator and firm.
 */
final class SeriesCheck {

    private record SeriesKey(UUID indicator, @Nullable UUID firm) {

        static SeriesKey of(CheckedValue value) {
            Organisation firm = value.firm();
            return new SeriesKey(value.indicator().id(), firm == null ? null : firm.id());
        }
    }

    private final Set<LocalDate> conflicts = new HashSet<>();
    private final Set<LocalDate> seen = new HashSet<>();
    private final UsualRange usual;

    private SeriesCheck(List<CheckedValue> series, Map<UUID, List<Measurement>> stored) {
        // An export has two values for a day that was measured before and after a change of baseline.
        Map<LocalDate, List<CheckedValue>> byDay = series.stream()
                .filter(it -> it.ready() || it.replaced() != null)
                .collect(Collectors.groupingBy(it -> it.measurement().day()));
        byDay.forEach((day, same) -> {
            if (same.stream().anyMatch(CheckedValue::ready)
                    && amounts(same).distinct().count() > 1) {
                conflicts.add(day);
            }
        });
        Indicator indicator = series.get(0).indicator();
        usual = series.get(0).firm() == null
                ? UsualRange.of(indicator, stored.getOrDefault(indicator.id(), List.of()), amounts(series))
                : UsualRange.around(amounts(series));
    }

    static List<CheckedValue> of(
            List<CheckedValue> values,
            Map<UUID, List<Measurement>> stored,
            MeasurementImportWarnings measurementImportWarnings) {
        Map<SeriesKey, SeriesCheck> checks = values.stream()
                .filter(it -> !it.invalid())
                .collect(Collectors.groupingBy(
                        SeriesKey::of,
                        Collectors.collectingAndThen(Collectors.toList(), it -> new SeriesCheck(it, stored))));
        List<CheckedValue> checked = new ArrayList<>();
        for (CheckedValue value : values) {
            checked.add(
                    value.invalid()
                            ? value
                            : Objects.requireNonNull(checks.get(SeriesKey.of(value)))
                                    .check(value, measurementImportWarnings));
        }
        return checked;
    }

    private CheckedValue check(CheckedValue value, MeasurementImportWarnings measurementImportWarnings) {
        LocalDate day = value.measurement().day();
        int row = value.read().row();
        if (conflicts.contains(day)) {
            measurementImportWarnings.add(MeasurementImportWarnings.Kind.CONFLICTING, row);
            return value.with(
                    CheckedValue.Outcome.INVALID,
                    List.of(new FieldError("day", "option", Map.of("kind", "measured-twice"))));
        }
        if (!value.ready()) {
            measurementImportWarnings.add(MeasurementImportWarnings.Kind.UNCHANGED, row);
            return value;
        }
        if (!seen.add(day)) {
            measurementImportWarnings.add(MeasurementImportWarnings.Kind.REPEATED, row);
            return value.with(CheckedValue.Outcome.REPEATED, List.of());
        }
        if (value.replaced() != null) {
            measurementImportWarnings.add(MeasurementImportWarnings.Kind.REPLACES, row);
        }
        if (usual.excludes(value.measurement().value())) {
            measurementImportWarnings.add(MeasurementImportWarnings.Kind.OUTLIER, row);
            return value.asOutlier();
        }
        return value;
    }

    private static Stream<BigDecimal> amounts(List<CheckedValue> values) {
        return values.stream().map(it -> it.measurement().value().stripTrailingZeros());
    }
}
