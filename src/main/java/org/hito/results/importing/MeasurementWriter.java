package org.hito.results.importing;

import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import org.apache.commons.codec.digest.DigestUtils;
import org.hito.annulment.batch.ImportBatches;
import org.hito.annulment.batch.ImportItem;
import org.hito.annulment.batch.ImportKind;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.initiative.TeamAccess;
import org.hito.platform.CurrentUser;
import org.hito.results.ResultAuditEvents;
import org.hito.results.indicator.Indicator;
import org.hito.results.measurement.FirmValue;
import org.hito.results.measurement.FirmValues;
import org.hito.results.measurement.RecordMeasurement;
import org.hito.results.measurement.RecordMeasurementForm;
import org.hito.spreadsheet.upload.ImportProgress;
import org.jspecify.annotations.Nullable;
import org.springframework.context.annotation.Bean;
import org.springframework.stereotype.Component;

/** Stores the validated values of a measurement import in batches, with their audit entries. */
@Component
class MeasurementWriter {

    private static final String KIND = "measurements";

    private final RecordMeasurement record;
    private final FirmValues firms;
    private final ImportProgress progress;
    private final CurrentUser currentUser;
    private final AuditLog auditLog;
    private final Clock clock;
    private final ImportBatches batches;

    MeasurementWriter(
            RecordMeasurement record,
            FirmValues firms,
            ImportProgress progress,
            CurrentUser currentUser,
            AuditLog auditLog,
            Clock clock,
            ImportBatches batches) {
        this.record = record;
        this.firms = firms;
        this.progress = progress;
        this.currentUser = currentUser;
        this.auditLog = auditLog;
        this.clock = clock;
        this.batches = batches;
    }

    @Bean
    static ImportKind measurementImports(TeamAccess team) {
        return new ImportKind(
                KIND,
                it -> team.readsConfidential(it.owner()),
                it -> team.permission(it.owner()),
                it -> "/initiatives/" + it.owner() + "/results/lines");
    }

    /**
     * Indicators are locked in the order of their ids, so that concurrent imports cannot deadlock.
     *
     * @return the id of the import; null if there is no value
     */
    @Nullable
    UUID write(MeasurementTextImport source, @Nullable String text, List<CheckedValue> values) {
        if (values.isEmpty()) {
            return null;
        }
        UUID id = batches.open(
                        KIND,
                        source.initiative().id(),
                        source.fileName(),
                        source.sha256().isEmpty() ? DigestUtils.sha256Hex(Objects.toString(text, "")) : source.sha256())
                .id();
        Map<UUID, List<CheckedValue>> byIndicator = values.stream()
                .collect(Collectors.groupingBy(it -> it.indicator().id(), TreeMap::new, Collectors.toList()));
        try (ImportProgress.Task task = progress.track(source.fileName())) {
            task.expect(values.size());
            byIndicator.forEach((indicator, same) -> {
                task.inBatches(
                        same.stream()
                                .filter(it -> it.firm() == null)
                                .map(CheckedValue::measurement)
                                .toList(),
                        batch -> batches.add(id, record.recordAll(indicator, batch)));
                writeFirms(
                        id,
                        same.get(0).indicator(),
                        same.stream()
                                .filter(it -> it.firm() != null)
                                .map(this::firmValue)
                                .toList(),
                        task);
            });
        }
        return id;
    }

    private void writeFirms(UUID batch, Indicator indicator, List<FirmValue> values, ImportProgress.Task task) {
        if (values.isEmpty()) {
            return;
        }
        task.inBatches(values, firms::addAll);
        batches.add(
                batch,
                values.stream()
                        .map(it -> ImportItem.created(FirmValues.TYPE, it.id()))
                        .toList());
        auditLog.record(AuditEntry.of(AuditStream.initiative(indicator.initiative()), ResultAuditEvents.FIRMS_MEASURED)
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
                currentUser.person(),
                clock.instant());
    }
}
