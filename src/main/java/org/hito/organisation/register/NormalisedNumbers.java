package org.hito.organisation.register;

import java.math.BigDecimal;
import org.jspecify.annotations.Nullable;

/** Normalises the scale of numbers, so that records with equal amounts are equal. */
public final class NormalisedNumbers {

    private NormalisedNumbers() {}

    public static BigDecimal number(BigDecimal number) {
        BigDecimal stripped = number.stripTrailingZeros();
        return stripped.scale() < 0 ? stripped.setScale(0) : stripped;
    }

    static @Nullable BigDecimal numberOrNull(@Nullable BigDecimal number) {
        return number == null ? null : number(number);
    }
}
