package org.hito.finance.accounting;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;
import org.hito.annulment.Annulment;
import org.hito.annulment.Annulments;
import org.hito.annulment.batch.ImportBatches;
import org.hito.finance.ledger.EntryOrigins;
import org.hito.finance.ledger.LedgerEntries;
import org.hito.finance.ledger.LedgerEntry;
import org.hito.finance.ledger.LedgerFilter;
import org.hito.platform.sql.PageOf;
import org.springframework.stereotype.Component;

/**
 * Loads an initiative's ledger entries for comparison with an imported accounting file, each with its values before any
 * correction.
 */
@Component
class RecordedEntries {

    private final LedgerEntries entries;
    private final Annulments annulments;
    private final EntryOrigins origins;
    private final ImportBatches batches;

    RecordedEntries(LedgerEntries entries, Annulments annulments, EntryOrigins origins, ImportBatches batches) {
        this.entries = entries;
        this.annulments = annulments;
        this.origins = origins;
        this.batches = batches;
    }

    /** @param annulled the entries that were annulled singly, and not corrected or annulled with their import */
    record Ledger(List<Reconciliation.Recorded> current, List<Reconciliation.Recorded> annulled) {}

    Ledger of(UUID initiative) {
        Map<UUID, LedgerEntry> replaced = new HashMap<>();
        List<LedgerEntry> annulled = new ArrayList<>();
        for (LedgerEntry entry : list(initiative, true)) {
            annulments
                    .find(LedgerEntry.TYPE, entry.id())
                    .map(Annulment::replacedBy)
                    .ifPresentOrElse(it -> replaced.put(it, entry), () -> annulled.add(entry));
        }
        Set<UUID> undone =
                batches.ofAnnulledImports(annulled.stream().map(LedgerEntry::id).toList());
        annulled.removeIf(it -> undone.contains(it.id()));
        List<LedgerEntry> current = list(initiative, false);
        Map<UUID, EntryOrigins.Origin> imported = origins.of(Stream.concat(current.stream(), annulled.stream())
                .map(LedgerEntry::id)
                .toList());
        Function<LedgerEntry, Reconciliation.Recorded> recorded = entry -> {
            List<EntryValues> earlier = new ArrayList<>();
            for (LedgerEntry it = replaced.get(entry.id()); it != null; it = replaced.get(it.id())) {
                earlier.add(EntryValues.of(it));
            }
            return new Reconciliation.Recorded(
                    entry.id(),
                    EntryValues.of(entry),
                    earlier,
                    imported.getOrDefault(entry.id(), EntryOrigins.Origin.NONE),
                    Objects.toString(entry.contributor(), ""),
                    entry.transfer());
        };
        return new Ledger(
                current.stream().map(recorded).toList(),
                annulled.stream().map(recorded).toList());
    }

    private List<LedgerEntry> list(UUID initiative, boolean annulled) {
        LedgerFilter filter = new LedgerFilter(null, null, null, null, null, null, annulled, null, null, null, null);
        return PageOf.all(after -> entries.page(initiative, filter, after, AccountingFileReader.MAX_ROWS))
                .toList();
    }
}
