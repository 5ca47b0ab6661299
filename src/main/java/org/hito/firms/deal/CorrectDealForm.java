package org.hito.firms.deal;

import java.math.BigDecimal;
import java.time.LocalDate;
import org.jspecify.annotations.Nullable;

/**
 * The corrected values of a deal. For a removal, everything except the action and the reason is null.
 *
 * @param buyer also null, like {@code what}, if the firm did not name the buyer
 */
record CorrectDealForm(
        CorrectFirmEventResult.Action action,
        @Nullable String seller,
        @Nullable String buyer,
        @Nullable String what,
        @Nullable BigDecimal amount,
        @Nullable String currency,
        @Nullable LocalDate day,
        String grounds)
        implements CorrectFirmEventResult.Correction {}
