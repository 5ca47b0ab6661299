package org.hito.finance.statement;

import io.swagger.v3.oas.annotations.media.Schema;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import org.hito.finance.ledger.LedgerEntry;
import org.jspecify.annotations.Nullable;

/**
 * A receipt or an expense in a funder's financial statement, with its whole amount rather than the funder's share.
 *
 * @param refund also true for the outgoing half of a transfer
 * @param additional whether it is a transfer on top of the pledge, which pays no part of it
 */
@Schema(name = "StatementEntry")
public record StatementEntry(
        UUID id,
        LocalDate day,
        BigDecimal amount,
        String concept,
        @Nullable String payee,
        @Nullable String contractNumber,
        @Nullable String invoiceNumber,
        @Nullable String budgetLine,
        List<String> evidence,
        boolean refund,
        boolean transfer,
        boolean additional) {

    /** It has the id of its contribution. */
    static StatementEntry ofClosure(UUID contribution, LocalDate day, BigDecimal amount, String concept) {
        return new StatementEntry(
                contribution, day, amount, concept, null, null, null, null, List.of(), false, false, false);
    }

    static StatementEntry of(LedgerEntry it) {
        return new StatementEntry(
                it.id(),
                it.day(),
                it.amount(),
                it.concept(),
                it.payee(),
                it.contractNumber(),
                it.invoiceNumber(),
                it.budgetLine(),
                it.evidence(),
                it.refund(),
                it.transfer(),
                it.additional());
    }
}
