package org.hito.results.base;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.annulment.batch.ImportBatches;
import org.hito.annulment.batch.ImportItem;
import org.hito.annulment.batch.ImportKind;
import org.hito.annulment.batch.ImportReversal;
import org.hito.annulment.batch.KeptReason;
import org.hito.initiative.TeamAccess;
import org.hito.platform.lock.InitiativeLocks;
import org.hito.results.measurement.Measurement;
import org.springframework.context.annotation.Bean;
import org.springframework.stereotype.Component;

/**
 * Records each uploaded mercantile register extract as an import with the same id. Annulling the import withdraws the
 * extract, and annuls the measurements that were recorded from it.
 */
@Component
class ExtractImports implements ImportReversal {

    private static final String KIND = "business-base";
    private static final String TYPE = "register-extract";

    private final ImportBatches batches;
    private final ExtractTable table;
    private final InitiativeLocks locks;

    ExtractImports(ImportBatches batches, ExtractTable table, InitiativeLocks locks) {
        this.batches = batches;
        this.table = table;
        this.locks = locks;
    }

    @Bean
    static ImportKind extractImportKind(TeamAccess team) {
        return new ImportKind(
                KIND,
                it -> team.readsConfidential(it.owner()),
                it -> team.permission(it.owner()),
                it -> BusinessBases.PAGE.replace("{id}", it.owner().toString()));
    }

    UUID add(String fileName, String sha256, CountedExtract extract) {
        UUID initiative = extract.scope().initiative();
        locks.lock(initiative);
        UUID id = batches.open(KIND, initiative, fileName, sha256).id();
        table.add(id, extract);
        batches.add(id, List.of(ImportItem.created(TYPE, id)));
        return id;
    }

    /** An extract that an earlier version stored has no import. */
    void measured(RegisterExtract extract, Measurement made) {
        batches.find(extract.id())
                .ifPresent(it -> batches.add(it.id(), List.of(ImportItem.created(Measurement.TYPE, made.id()))));
    }

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public Map<UUID, KeptReason> reverse(List<ImportItem> items, String grounds) {
        items.forEach(it -> table.find(it.record()).ifPresent(table::withdraw));
        return Map.of();
    }
}
