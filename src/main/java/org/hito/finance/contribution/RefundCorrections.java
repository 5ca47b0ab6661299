package org.hito.finance.contribution;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.finance.ledger.LedgerEntries;
import org.hito.finance.ledger.LedgerEntry;
import org.hito.finance.period.ClosedYearGuard;
import org.hito.platform.problem.StateConflict;
import org.hito.workflow.task.command.FormInput;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Corrects and annuls refunds. The two halves of a transfer always change together. */
@Component
class RefundCorrections {

    /** @param receipt null unless it is a transfer */
    record Halves(LedgerEntry refund, @Nullable LedgerEntry receipt) {}

    record Values(
            LocalDate day,
            BigDecimal amount,
            @Nullable List<String> evidence,
            @Nullable Boolean additional) {}

    private final LedgerEntries entries;
    private final Refunds refunds;
    private final Contributions contributions;
    private final LedgerCorrectionValidator ledgerCorrectionValidator;
    private final PledgeEdits pledges;
    private final FundedProjectLookup projects;
    private final ClosedYearGuard closedYearGuard;
    private final EntryAnnulmentWriter annulmentWriter;

    RefundCorrections(
            LedgerEntries entries,
            Refunds refunds,
            Contributions contributions,
            LedgerCorrectionValidator ledgerCorrectionValidator,
            PledgeEdits pledges,
            FundedProjectLookup projects,
            ClosedYearGuard closedYearGuard,
            EntryAnnulmentWriter annulmentWriter) {
        this.entries = entries;
        this.refunds = refunds;
        this.contributions = contributions;
        this.ledgerCorrectionValidator = ledgerCorrectionValidator;
        this.pledges = pledges;
        this.projects = projects;
        this.closedYearGuard = closedYearGuard;
        this.annulmentWriter = annulmentWriter;
    }

    /** Empty for an ordinary receipt or expense. */
    Optional<Halves> of(LedgerEntry entry) {
        Optional<LedgerEntry> other = entries.counterpart(entry);
        return entry.refund()
                ? Optional.of(new Halves(entry, other.orElse(null)))
                : other.map(it -> new Halves(it, entry));
    }

    void lock(Halves halves) {
        Stream.concat(Stream.of(halves.refund()), Stream.ofNullable(halves.receipt()))
                .forEach(it -> refunds.lock(Objects.requireNonNull(it.contribution())));
    }

    /** Refuses to take from the receiving contribution what it has spent. */
    void requireReducible(Halves halves, BigDecimal amount) {
        Optional.ofNullable(halves.receipt())
                .ifPresent(it -> ledgerCorrectionValidator.check(it, contribution(it), amount));
    }

    void annul(Halves halves, String grounds) {
        requireReducible(halves, BigDecimal.ZERO);
        closedYearGuard.announce(
                halves.refund().initiative(), grounds, halves.refund().day());
        Optional<Contribution> to = Optional.ofNullable(halves.receipt()).map(this::contribution);
        annul(halves.refund(), grounds, null);
        Optional.ofNullable(halves.receipt()).ifPresent(it -> annul(it, grounds, null));
        to.ifPresent(pledges::keepingFirm);
        projects.cashChanged(halves.refund().project());
    }

    Refunds.Recorded correct(Halves halves, FormInput input, String grounds) {
        LedgerEntry refund = halves.refund();
        LedgerEntry receipt = halves.receipt();
        Contribution before = contribution(refund);
        UUID to = receipt == null ? null : receipt.contribution();
        Values values = input.validate(Values.class, answers -> refunds.check(before, to, answers));
        if (EntryForm.changed(input, input.data()).isEmpty()) {
            throw StateConflict.harmless("problem.record-unchanged");
        }
        requireReducible(halves, values.amount());
        Optional<Contribution> target = Optional.ofNullable(receipt).map(this::contribution);
        if (receipt != null && values.amount().compareTo(receipt.amount()) > 0) {
            refunds.requireReceiving(target.orElseThrow());
        }
        closedYearGuard.announce(refund.initiative(), grounds, refund.day(), values.day());
        Refunds.Recorded next = new Refunds.Recorded(UUID.randomUUID(), receipt == null ? null : UUID.randomUUID());
        annul(refund, grounds, next.refund());
        if (receipt != null) {
            annul(receipt, grounds, next.receipt());
        }
        refunds.add(
                contribution(refund),
                new RefundForm(
                        to,
                        values.day(),
                        values.amount(),
                        refund.concept(),
                        values.evidence(),
                        receipt != null && Objects.requireNonNullElse(values.additional(), receipt.additional()),
                        null),
                next,
                input.evidence());
        pledges.keepingFirm(before);
        target.ifPresent(pledges::keepingFirm);
        return next;
    }

    private void annul(LedgerEntry entry, String grounds, @Nullable UUID replacedBy) {
        annulmentWriter.write(entry, contribution(entry), grounds, replacedBy);
    }

    private Contribution contribution(LedgerEntry entry) {
        return contributions.get(Objects.requireNonNull(entry.contribution()));
    }
}
