package org.hito.results.importing;

import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.audit.AuditStream;
import org.hito.audit.Trail;
import org.hito.audit.TrailEntry;
import org.hito.platform.CurrentActor;
import org.hito.results.indicator.Indicator;
import org.hito.results.measurement.FirmValue;
import org.hito.results.measurement.FirmValues;
import org.hito.results.measurement.RecordMeasurement;
import org.hito.results.measurement.RecordMeasurementForm;
import org.hito.spreadsheet.upload.ImportProgress;
import org.springframework.stereotype.Component;

/** Stores checked values in batches, with their audit entries. */
@Component
class MeasurementWriter {
    private final RecordMeasurement record;
    private final FirmValues firms;
    private final ImportProgress progress;
    private final CurrentActor actor;
    private final Trail trail;
    private final Clock clock;

    MeasurementWriter(
            RecordMeasurement record,
            FirmValues firms,
            ImportProgress progress,
            CurrentActor actor,
            Trail trail,
            Clock clock) {
        this.record = record;
        this.firms = firms;
        this.progress = progress;
        this.actor = actor;
        this.trail = trail;
        this.clock = clock;
    }

    /** Indicators are locked in the order of their ids, so that concurrent imports cannot deadlock. */
    void write(List<CheckedValue> values) {
        Map<UUID, List<CheckedValue>> byIndicator = values.stream()
                .collect(Collectors.groupingBy(it -> it.indicator().id(), TreeMap::new, Collectors.toList()));
        try (ImportProgress.Task task = progress.track("")) {
            task.expect(values.size());
            byIndicator.forEach((id, same) -> {
                task.inBatches(
                        same.stream()
                                .filter(it -> it.firm() == null)
                                .map(CheckedValue::measurement)
                                .toList(),
                        batch -> record.recordAll(id, batch));
                writeFirms(
                        same.get(0).indicator(),
                        same.stream()
                                .filter(it -> it.firm() != null)
                                .map(this::firmValue)
                                .toList(),
                        task);
            });
        }
    }

    private void writeFirms(Indicator indicator, List<FirmValue> values, ImportProgress.Task task) {
        if (values.isEmpty()) {
            return;
        }
        task.inBatches(values, firms::addAll);
        trail.record(TrailEntry.of(AuditStream.initiative(indicator.initiative()), "results.firms-measured")
                .with("id", indicator.id().toString())
                .with("indicator", indicator.name())
                .with("count", (int)
                        values.stream().map(FirmValue::organisation).distinct().count()));
    }

    private FirmValue firmValue(CheckedValue value) {
        RecordMeasurementForm form = value.measurement();
        return new FirmValue(
                UUID.randomUUID(),
                value.indicator().id(),
                Objects.requireNonNull(value.firm()).id(),
                form.value(),
                form.day(),
                form.source().strip(),
                actor.person(),
                clock.instant());
    }
}
