package org.hito.firms.referral;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.UUID;
import org.hito.audit.record.Audited;
import org.hito.register.Listed;
import org.jspecify.annotations.Nullable;

/**
 * The referral of a firm's need to a bank or another institution.
 *
 * @param notes the firm reads them too
 * @param decidedOn the date of the outcome, or null while there is none
 * @param amount what the firm obtained, in Colombian pesos
 */
public record Referral(
        @Audited("referral") UUID id,
        UUID initiative,
        @Audited("need") UUID need,

        @Audited("institution") @Listed(value = "institution", title = true)
        String institution,

        @Listed("need") String needTitle,
        @Listed("firm") @Nullable String firmName,
        @Audited("day") @Listed("date") LocalDate referredOn,
        @Audited("referralNotes") @Nullable String notes,
        @Audited("referralOutcome") @Listed("outcome") ReferralOutcome outcome,
        @Audited("referralDecidedOn") @Nullable LocalDate decidedOn,

        @Audited("amount") @Listed(value = "amount", currency = "COP") @Nullable
        BigDecimal amount) {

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
