package org.hito.firms.deal;

import java.math.BigDecimal;
import java.time.LocalDate;
import org.jspecify.annotations.Nullable;

/**
 * A deal as it really was; all but reason and act is null where there was none.
 *
 * @param buyer null too where the firm never said to whom it sold, as is {@code what}
 */
public record CorrectDealForm(
        CorrectResult.Action action,
        @Nullable String seller,
        @Nullable String buyer,
        @Nullable String what,
        @Nullable BigDecimal amount,
        @Nullable String currency,
        @Nullable LocalDate day,
        String grounds)
        implements CorrectResult.Correction {}
