package org.hito.results.change;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.annulment.batch.ImportItem;
import org.hito.annulment.batch.ImportReversal;
import org.hito.annulment.batch.ImportedRecordAnnuller;
import org.hito.annulment.batch.KeptReason;
import org.hito.audit.ChangeLog;
import org.hito.audit.History;
import org.hito.results.ResultAuditEvents;
import org.hito.results.indicator.Indicator;
import org.hito.results.indicator.Indicators;
import org.hito.results.measurement.FirmValues;
import org.hito.results.measurement.Measurements;
import org.springframework.stereotype.Component;

/** Annuls imported indicators, except those with measurements or targets that did not come from the import. */
@Component
class IndicatorImportReversal implements ImportReversal {

    private final ImportedRecordAnnuller annuller;
    private final Indicators indicators;
    private final Measurements measurements;
    private final FirmValues firmValues;
    private final History history;

    IndicatorImportReversal(
            ImportedRecordAnnuller annuller,
            Indicators indicators,
            Measurements measurements,
            FirmValues firmValues,
            History history) {
        this.annuller = annuller;
        this.indicators = indicators;
        this.measurements = measurements;
        this.firmValues = firmValues;
        this.history = history;
    }

    @Override
    public String type() {
        return Indicator.TYPE;
    }

    @Override
    public Map<UUID, KeptReason> reverse(List<ImportItem> items, String grounds) {
        Map<UUID, KeptReason> kept = new HashMap<>();
        for (Indicator indicator :
                indicators.withIds(items.stream().map(ImportItem::record).toList())) {
            UUID id = indicators.locked(indicator.id()).id();
            ChangeLog changes = ChangeLog.ofInitiative(
                            indicator.initiative(),
                            ResultAuditEvents.TARGETS_ADDED,
                            ResultAuditEvents.BASELINE_FROZEN,
                            ResultAuditEvents.BASELINE_CHANGE_ASKED)
                    .about(id);
            if (!measurements.of(id).isEmpty() || firmValues.exist(id)) {
                kept.put(id, KeptReason.USED);
            } else if (!history.of(changes, 1).isEmpty()) {
                kept.put(id, KeptReason.CHANGED);
            }
        }
        kept.putAll(annuller.annul(
                items.stream().filter(it -> !kept.containsKey(it.record())).toList(), grounds));
        return kept;
    }
}
