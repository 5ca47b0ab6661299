package org.hito.results.importing;

import java.math.BigDecimal;
import java.util.stream.Stream;

/** The magnitudes that are plausible in a series. A misread decimal sign, percentage or unit falls outside them. */
record UsualRange(double low, double high) {
    private static final int FACTOR = 10;

    /** Stored values set the range. Without any, the median of the imported ones does. */
    static UsualRange of(Stream<BigDecimal> stored, Stream<BigDecimal> imported) {
        double[] known = magnitudes(stored);
        if (known.length > 0) {
            return new UsualRange(known[0] / FACTOR, known[known.length - 1] * FACTOR);
        }
        double[] added = magnitudes(imported);
        double median = added.length == 0 ? 0 : added[(added.length - 1) / 2];
        return new UsualRange(median / FACTOR, median * FACTOR);
    }

    /** Zero has no magnitude, so it is never excluded. */
    boolean excludes(BigDecimal value) {
        double magnitude = value.abs().doubleValue();
        return magnitude > 0 && (magnitude <= low || magnitude >= high);
    }

    private static double[] magnitudes(Stream<BigDecimal> values) {
        return values.mapToDouble(it -> it.abs().doubleValue())
                .filter(it -> it > 0)
                .sorted()
                .toArray();
    }
}
