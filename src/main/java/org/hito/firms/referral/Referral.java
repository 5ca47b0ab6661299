package org.hito.firms.referral;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The referral of a firm's need to a bank or another institution.
 *
 * @param notes the firm reads them too
 * @param decidedOn the date of the outcome, or null while there is none
 * @param amount what the firm obtained, in Colombian pesos
 */
public record Referral(
        UUID id,
        UUID initiative,
        UUID need,
        String institution,
        LocalDate referredOn,
        @Nullable String notes,
        ReferralOutcome outcome,
        @Nullable LocalDate decidedOn,
        @Nullable BigDecimal amount) {

    /** What came of a referral. */
    public enum ReferralOutcome {
        OBTAINED,
        DENIED,
        /** The firm did not pursue it. */
        ABANDONED,
        PENDING,
        /** It was recorded by mistake. */
        ANNULLED
    }
}
