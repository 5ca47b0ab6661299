package org.hito.firms.deal;

import java.math.BigDecimal;
import org.hito.firms.need.Contentment;
import org.hito.firms.need.RecordNeedForm.Reached;
import org.jspecify.annotations.Nullable;

/**
 * A firm's answers to the two follow-up questions after a firm event.
 *
 * @param reached whether the firm answered, if it was called
 * @param sold the sales since it was last asked
 */
public record TellSalesForm(
        @Nullable Reached reached,
        @Nullable BigDecimal sold,
        @Nullable String currency,
        @Nullable Contentment content) {}
