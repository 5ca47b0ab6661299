package org.hito.finance.contribution;

import java.math.BigDecimal;
import org.jspecify.annotations.Nullable;

/**
 * The quantity of a contribution in kind and how it was valued.
 *
 * @param quantity null, like the unit, if the form has only a value field
 */
public record InKindMeasure(
        @Nullable BigDecimal quantity, @Nullable String unit, Valuation valuation) {}
