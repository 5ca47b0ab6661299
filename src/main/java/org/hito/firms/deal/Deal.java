package org.hito.firms.deal;

import io.swagger.v3.oas.annotations.media.Schema;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.util.UUID;
import org.hito.firms.need.Need;
import org.jspecify.annotations.Nullable;

/**
 * A sale that a firm made through the initiative.
 *
 * @param encounter null unless the channel is EVENT, as is {@code encounterName}
 * @param buyer null if the firm reported only the amount
 * @param amount in that currency: nothing is converted
 * @param byFirm whether the firm reported it in the follow-up of a firm event
 */
@Schema(name = "InitiativeDeal")
public record Deal(
        UUID id,
        UUID initiative,
        DealChannel channel,
        @Nullable UUID encounter,
        @Nullable String encounterName,
        Need.Firm seller,
        @Nullable Counterparty buyer,
        @Nullable String what,
        BigDecimal amount,
        String currency,
        LocalDate day,
        boolean byFirm,
        Instant at) {

    /** The page that shows the deal. */
    String page() {
        return encounter == null ? "/initiatives/" + initiative + "/deals" : "/encounters/" + encounter;
    }
}
