package org.hito.finance.accounting;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.finance.ledger.LedgerEntry;
import org.hito.finance.ledger.Movement;
import org.hito.organisation.register.NormalisedNumbers;
import org.jspecify.annotations.Nullable;

/** The values by which a row of an imported accounting file is compared with a ledger entry. A missing text is empty. */
public record EntryValues(
        Movement.Kind kind,
        LocalDate day,
        BigDecimal amount,
        String currency,
        @Nullable UUID contribution,
        @Nullable UUID project,
        String source,
        String concept,
        String payee,
        String invoiceNumber,
        String contractNumber,
        String budgetLine) {

    /** Receipts come first, so that they can pay the expenses. No position in the file or the ledger is part of it. */
    static final Comparator<EntryValues> ORDER = Comparator.comparing(
                    (EntryValues it) -> it.kind == Movement.Kind.SPENT)
            .thenComparing(EntryValues::day)
            .thenComparing(EntryValues::amount)
            .thenComparing(EntryValues::source)
            .thenComparing(EntryValues::concept)
            .thenComparing(EntryValues::payee)
            .thenComparing(EntryValues::invoiceNumber)
            .thenComparing(EntryValues::contractNumber)
            .thenComparing(EntryValues::budgetLine);

    public EntryValues {
        amount = NormalisedNumbers.number(amount);
    }

    static EntryValues of(LedgerEntry it) {
        return new EntryValues(
                it.kind(),
                it.day(),
                it.amount(),
                it.currency(),
                it.contribution(),
                it.project(),
                Stream.of(it.contributor(), it.contributionPurpose(), it.projectName())
                        .filter(Objects::nonNull)
                        .collect(Collectors.joining(" · ")),
                it.concept(),
                Objects.toString(it.payee(), ""),
                Objects.toString(it.invoiceNumber(), ""),
                Objects.toString(it.contractNumber(), ""),
                Objects.toString(it.budgetLine(), ""));
    }
}
