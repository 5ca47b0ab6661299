package org.hito.firms.deal;

import io.swagger.v3.oas.annotations.media.Schema;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Objects;
import java.util.UUID;
import org.hito.firms.need.Need;
import org.jspecify.annotations.Nullable;

/**
 * A sale that resulted from a firm event.
 *
 * @param buyer null if the firm reported only the amount
 * @param amount in that currency: nothing is converted
 * @param byFirm whether the firm reported it in the follow-up
 */
@Schema(name = "Deal")
public record FirmEventDeal(
        UUID id,
        UUID encounter,
        Need.Firm seller,
        @Nullable Counterparty buyer,
        @Nullable String what,
        BigDecimal amount,
        String currency,
        LocalDate day,
        boolean byFirm,
        Instant at) {

    public static FirmEventDeal of(Deal it) {
        return new FirmEventDeal(
                it.id(),
                Objects.requireNonNull(it.encounter()),
                it.seller(),
                it.buyer(),
                it.what(),
                it.amount(),
                it.currency(),
                it.day(),
                it.byFirm(),
                it.at());
    }
}
