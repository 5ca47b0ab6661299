package org.hito.finance.contribution;

import java.math.BigDecimal;
import org.hito.finance.ledger.LedgerEntry;
import org.hito.finance.period.ClosedYearGuard;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Annuls a ledger entry without a replacement. The caller checks permissions, holds the locks and notifies the director. */
@Component
class EntryAnnulments {

    private final Contributions contributions;
    private final RefundCorrections refunds;
    private final LedgerCorrectionValidator validator;
    private final ClosedYearGuard closedYearGuard;
    private final EntryAnnulmentWriter annulmentWriter;
    private final PledgeEdits pledges;
    private final FundedProjectLookup projects;

    EntryAnnulments(
            Contributions contributions,
            RefundCorrections refunds,
            LedgerCorrectionValidator validator,
            ClosedYearGuard closedYearGuard,
            EntryAnnulmentWriter annulmentWriter,
            PledgeEdits pledges,
            FundedProjectLookup projects) {
        this.contributions = contributions;
        this.refunds = refunds;
        this.validator = validator;
        this.closedYearGuard = closedYearGuard;
        this.annulmentWriter = annulmentWriter;
        this.pledges = pledges;
        this.projects = projects;
    }

    /** Throws if more would be spent than received without the entry. */
    void requireAnnullable(LedgerEntry entry) {
        refunds.of(entry)
                .ifPresentOrElse(
                        it -> refunds.requireReducible(it, BigDecimal.ZERO),
                        () -> validator.check(entry, contributionOf(entry), BigDecimal.ZERO));
    }

    /** Annuls both halves if the entry is part of a transfer. */
    void annul(LedgerEntry entry, String grounds) {
        refunds.of(entry).ifPresentOrElse(it -> refunds.annul(it, grounds), () -> annulOrdinary(entry, grounds));
    }

    private void annulOrdinary(LedgerEntry entry, String grounds) {
        Contribution contribution = contributionOf(entry);
        validator.check(entry, contribution, BigDecimal.ZERO);
        closedYearGuard.announce(entry.initiative(), grounds, entry.day());
        annulmentWriter.write(entry, contribution, grounds, null);
        if (contribution != null) {
            pledges.keepingFirm(contribution);
        }
        projects.cashChanged(entry.project());
    }

    private @Nullable Contribution contributionOf(LedgerEntry entry) {
        return entry.contribution() == null ? null : contributions.get(entry.contribution());
    }
}
