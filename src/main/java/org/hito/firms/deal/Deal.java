package org.hito.firms.deal;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.util.UUID;
import org.hito.firms.need.Need;
import org.jspecify.annotations.Nullable;

/**
 * What a firm sold by what began at an encounter.
 *
 * @param buyer null where the firm told only how much
 * @param amount in that currency: nothing is converted
 * @param byFirm whether the firm said so when it was asked afterwards
 */
public record Deal(
        UUID id,
        UUID encounter,
        Need.Firm seller,
        @Nullable Party buyer,
        @Nullable String what,
        BigDecimal amount,
        String currency,
        LocalDate day,
        boolean byFirm,
        Instant at) {}
