package org.hito.finance.accounting;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.annulment.Annulment;
import org.hito.annulment.Annulments;
import org.hito.finance.ledger.LedgerEntries;
import org.hito.finance.ledger.LedgerEntry;
import org.hito.finance.ledger.LedgerFilter;
import org.hito.platform.PageOf;
import org.springframework.stereotype.Component;

/**
 * Loads an initiative's ledger entries for comparison with an imported accounting file, each with its values before any
 * correction.
 */
@Component
class RecordedEntries {

    private final LedgerEntries entries;
    private final Annulments annulments;

    RecordedEntries(LedgerEntries entries, Annulments annulments) {
        this.entries = entries;
        this.annulments = annulments;
    }

    List<Reconciliation.Recorded> of(UUID initiative) {
        Map<UUID, LedgerEntry> replaced = new HashMap<>();
        for (LedgerEntry annulled : list(initiative, true)) {
            annulments
                    .find(LedgerEntry.TYPE, annulled.id())
                    .map(Annulment::replacedBy)
                    .ifPresent(it -> replaced.put(it, annulled));
        }
        // A file has no rows for refunds, so they would always be reported as missing.
        return list(initiative, false).stream()
                .filter(it -> !it.refund())
                .map(entry -> {
                    List<EntryValues> earlier = new ArrayList<>();
                    for (LedgerEntry it = replaced.get(entry.id()); it != null; it = replaced.get(it.id())) {
                        earlier.add(EntryValues.of(it));
                    }
                    return new Reconciliation.Recorded(entry.id(), EntryValues.of(entry), earlier);
                })
                .toList();
    }

    private List<LedgerEntry> list(UUID initiative, boolean annulled) {
        LedgerFilter filter = new LedgerFilter(null, null, null, null, null, null, annulled);
        return PageOf.all(after -> entries.page(initiative, filter, after, AccountingFileReader.MAX_ROWS))
                .toList();
    }
}
