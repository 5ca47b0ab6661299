package org.hito.organisation.register;

import java.math.BigDecimal;
import java.time.LocalDate;
import org.jspecify.annotations.Nullable;

/** What an organisation has promised to give an initiative, such as time or money, and who signed for it. */
public record Commitment(
        String actor,
        CommitmentKind kind,
        String description,
        @Nullable BigDecimal hoursPerMonth,
        @Nullable BigDecimal amount,
        @Nullable String currency,
        String signatory,
        @Nullable LocalDate until) {

    public Commitment {
        hoursPerMonth = NormalisedNumbers.numberOrNull(hoursPerMonth);
        amount = NormalisedNumbers.numberOrNull(amount);
    }

    /** Without the texts that can be reworded. */
    Commitment terms() {
        return new Commitment(actor, kind, "", hoursPerMonth, amount, currency, "", until);
    }

    Commitment by(String name) {
        return new Commitment(name, kind, description, hoursPerMonth, amount, currency, signatory, until);
    }
}
