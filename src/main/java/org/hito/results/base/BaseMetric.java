package org.hito.results.base;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The numbers from a mercantile register extract, such as new or closed firms, that can be recorded as measurements of an
 * indicator.
 */
enum BaseMetric {
    FIRMS,
    PARTICIPATING,
    PERCENT,
    NEW_FIRMS,
    CLOSED_FIRMS;

    Optional<BigDecimal> of(RegisterExtract extract) {
        return switch (this) {
            case FIRMS -> count(extract.firms());
            case PARTICIPATING -> count(extract.participating());
            case PERCENT ->
                Optional.ofNullable(extract.shareOf(extract.participating()))
                        .map(it -> it.movePointRight(2).setScale(2, RoundingMode.HALF_UP));
            case NEW_FIRMS -> count(extract.newFirms());
            case CLOSED_FIRMS -> count(extract.closedFirms());
        };
    }

    private static Optional<BigDecimal> count(@Nullable Integer firms) {
        return Optional.ofNullable(firms).map(BigDecimal::valueOf);
    }
}
