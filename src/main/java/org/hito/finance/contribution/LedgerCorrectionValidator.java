package org.hito.finance.contribution;

import java.math.BigDecimal;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.hito.annulment.DependentRecords;
import org.hito.finance.ledger.EntryTitles;
import org.hito.finance.ledger.LedgerEntries;
import org.hito.finance.ledger.LedgerEntry;
import org.hito.finance.ledger.Spendings;
import org.hito.platform.i18n.Amounts;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * Rejects a correction or annulment of a ledger entry that would leave a contribution with more spent than received, or a
 * project with more spent than was released to it.
 */
@Component
class LedgerCorrectionValidator {

    private final LedgerEntries entries;
    private final EntryTitles titles;
    private final Spendings spendings;
    private final FundedProjectLookup projects;
    private final Amounts amounts;

    LedgerCorrectionValidator(
            LedgerEntries entries,
            EntryTitles titles,
            Spendings spendings,
            FundedProjectLookup projects,
            Amounts amounts) {
        this.entries = entries;
        this.titles = titles;
        this.spendings = spendings;
        this.projects = projects;
        this.amounts = amounts;
    }

    /**
     * Checks a new amount, which is zero for an annulment. A change that makes nothing worse always passes.
     *
     * @param contribution null for a shared expense
     */
    void check(LedgerEntry entry, @Nullable Contribution contribution, BigDecimal amount) {
        BigDecimal increase = amount.subtract(entry.amount());
        if (contribution != null) {
            checkReceipts(entry, contribution, increase);
        }
    }

    /** @param increase in pesos, of a project's cash expense */
    void checkReleased(LedgerEntry entry, BigDecimal increase) {
        if (increase.signum() > 0) {
            UUID project = Objects.requireNonNull(entry.project());
            BigDecimal excess = spendings
                    .total(project)
                    .add(increase)
                    .subtract(projects.owner().released(project));
            refuse(
                    "problem.expenses-above-released",
                    entry,
                    excess,
                    Spendings.CURRENCY,
                    () -> entries.of(List.of(), List.of(project)).stream().filter(it -> !it.receipt() && it.cash()));
        }
    }

    private void checkReceipts(LedgerEntry entry, Contribution contribution, BigDecimal increase) {
        Supplier<Stream<LedgerEntry>> all = () -> entries.of(List.of(contribution.id()), List.of()).stream();
        BigDecimal used = entry.receipt() ? increase.negate() : increase;
        if (used.signum() > 0) {
            refuse(
                    "problem.expenses-above-receipts",
                    entry,
                    used.subtract(contribution.unspent()),
                    entry.currency(),
                    () -> all.get().filter(it -> !entry.receipt() || !it.receipt()));
        } else if (entry.receipt() && !contribution.cash()) {
            refuse(
                    "problem.receipts-above-pledge",
                    entry,
                    increase.subtract(contribution.unreceived()),
                    entry.currency(),
                    () -> all.get().filter(LedgerEntry::receipt));
        }
    }

    /** Names the other entries, or the entry itself if it is the only one. */
    private void refuse(
            String problem,
            LedgerEntry entry,
            BigDecimal excess,
            String currency,
            Supplier<Stream<LedgerEntry>> related) {
        if (excess.signum() > 0) {
            List<LedgerEntry> others =
                    related.get().filter(it -> !it.id().equals(entry.id())).toList();
            throw new DependentRecords(
                    problem,
                    titles.dependents(others.isEmpty() ? Stream.of(entry) : others.stream()),
                    amounts.of(excess, currency));
        }
    }
}
