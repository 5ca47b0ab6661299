package org.hito.results.measurement;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.annulment.batch.ImportItem;
import org.hito.annulment.batch.ImportReversal;
import org.hito.annulment.batch.KeptReason;
import org.hito.register.RowCorrections;
import org.hito.register.StoredRow;
import org.hito.results.indicator.Indicators;
import org.hito.spreadsheet.upload.ImportProgress;
import org.springframework.stereotype.Component;

/** Annuls imported measurements in bulk. A value of the same day that one of them replaced is still stored, and counts again. */
@Component
class MeasurementImportReversal implements ImportReversal {

    private final RowCorrections rowCorrections;
    private final Indicators indicators;
    private final LateMeasurements late;
    private final ImportProgress progress;

    MeasurementImportReversal(
            RowCorrections measurementCorrectionRegister,
            Indicators indicators,
            LateMeasurements late,
            ImportProgress progress) {
        this.rowCorrections = measurementCorrectionRegister;
        this.indicators = indicators;
        this.late = late;
        this.progress = progress;
    }

    @Override
    public String type() {
        return Measurement.TYPE;
    }

    @Override
    public Map<UUID, KeptReason> reverse(List<ImportItem> items, String grounds) {
        List<StoredRow> rows = items.stream()
                .flatMap(it -> rowCorrections.stored(it.record()).stream())
                .toList();
        List<UUID> measured =
                rows.stream().map(it -> it.id("indicator")).distinct().sorted().toList();
        measured.forEach(indicators::locked);
        try (ImportProgress.Task task = progress.track("")) {
            task.expect(rows.size());
            Map<UUID, KeptReason> kept = rowCorrections.annulUnchanged(rows, grounds, () -> task.advance(1));
            measured.forEach(late::review);
            return kept;
        }
    }
}
