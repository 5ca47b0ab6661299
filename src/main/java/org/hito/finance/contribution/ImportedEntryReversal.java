package org.hito.finance.contribution;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.annulment.batch.ImportItem;
import org.hito.annulment.batch.ImportReversal;
import org.hito.annulment.batch.ImportedRecordAnnuller;
import org.hito.annulment.batch.KeptReason;
import org.hito.finance.ledger.LedgerEntries;
import org.hito.finance.ledger.LedgerEntry;
import org.hito.finance.period.DirectorMoneyNotifier;
import org.hito.spreadsheet.mapping.Message;
import org.hito.spreadsheet.upload.ImportProgress;
import org.springframework.context.MessageSource;
import org.springframework.stereotype.Component;

/**
 * Undoes a spreadsheet import by annulling the receipts and expenses that it recorded. The initiative's director gets a
 * single notification for all of them.
 */
@Component
class ImportedEntryReversal implements ImportReversal {

    private final ImportedRecordAnnuller annuller;
    private final LedgerEntries entries;
    private final DirectorMoneyNotifier director;
    private final ImportProgress progress;
    private final MessageSource texts;
    private final EntryAnnulments annulments;

    ImportedEntryReversal(
            ImportedRecordAnnuller annuller,
            LedgerEntries entries,
            DirectorMoneyNotifier director,
            ImportProgress progress,
            MessageSource texts,
            EntryAnnulments annulments) {
        this.annuller = annuller;
        this.entries = entries;
        this.director = director;
        this.progress = progress;
        this.texts = texts;
        this.annulments = annulments;
    }

    @Override
    public String type() {
        return LedgerEntry.TYPE;
    }

    @Override
    public Map<UUID, KeptReason> reverse(List<ImportItem> items, String grounds) {
        List<UUID> annulled = new ArrayList<>();
        try (ImportProgress.Task task = progress.track("")) {
            task.expect(items.size());
            Map<UUID, KeptReason> kept = annuller.annul(items, record -> {
                annulments.annul(entries.readable(record.id()), grounds);
                annulled.add(record.id());
                task.advance(1);
            });
            if (!annulled.isEmpty()) {
                UUID initiative = entries.readable(annulled.get(0)).initiative();
                String title =
                        Message.of("finance.imported-entries", annulled.size()).in(texts);
                director.changed(initiative, false, title, "/initiatives/" + initiative + "/annulled");
            }
            return kept;
        }
    }
}
