package org.hito.finance.contribution;

import java.util.UUID;
import org.hito.annulment.Annulments;
import org.hito.audit.AuditEntry;
import org.hito.finance.ledger.EntryOrigins;
import org.hito.finance.ledger.LedgerEntry;
import org.hito.finance.ledger.ProjectExpenses;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Stores the annulment of one ledger entry, with its audit entry. The caller has checked that it may be annulled. */
@Component
class EntryAnnulmentWriter {

    private final Annulments annulments;
    private final ContributionAuditWriter auditLog;
    private final EntryOrigins origins;

    EntryAnnulmentWriter(Annulments annulments, ContributionAuditWriter auditLog, EntryOrigins origins) {
        this.annulments = annulments;
        this.auditLog = auditLog;
        this.origins = origins;
    }

    /**
     * @param contribution null for a shared expense
     * @param replacedBy the entry that takes its place, if any. It inherits the record of the import that created this one
     */
    void write(LedgerEntry entry, @Nullable Contribution contribution, String grounds, @Nullable UUID replacedBy) {
        AuditEntry logged =
                contribution == null ? ProjectExpenses.annulled(entry) : auditLog.annulled(contribution, entry);
        annulments.add(LedgerEntry.TYPE, entry.id(), grounds, replacedBy, logged);
        if (replacedBy != null) {
            origins.copy(entry.id(), replacedBy);
        }
    }
}
