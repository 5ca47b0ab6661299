package org.hito.firms.deal;

import java.math.BigDecimal;
import org.hito.firms.need.Contentment;
import org.hito.firms.need.RecordNeedForm.Reached;
import org.jspecify.annotations.Nullable;

/**
 * What a firm says some time after an encounter: two questions.
 *
 * @param reached whether a firm that was called said anything
 * @param sold since it was last asked
 */
public record TellSalesForm(
        @Nullable Reached reached,
        @Nullable BigDecimal sold,
        @Nullable String currency,
        @Nullable Contentment content) {}
