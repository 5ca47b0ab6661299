package org.hito.results.measurement;

import java.math.BigDecimal;
import java.util.List;
import java.util.stream.Stream;
import org.hito.form.typed.QuantityParser;
import org.hito.results.indicator.Baseline;
import org.hito.results.indicator.Indicator;

/**
 * The range of plausible values for an indicator's measurements. It is used to warn about a value with a misread
 * decimal separator, percentage or unit.
 *
 * @param upToHundred whether it is a percentage that neither a known value nor a target puts above 100
 */
public record UsualRange(double low, double high, boolean upToHundred) {

    private static final int FACTOR = 10;
    private static final BigDecimal HUNDRED = BigDecimal.valueOf(100);

    /** The baseline and the measurements of the running series set the range. Without any, the median of the others does. */
    public static UsualRange of(Indicator indicator, List<Measurement> stored, Stream<BigDecimal> others) {
        List<BigDecimal> known = Stream.concat(
                        Stream.ofNullable(indicator.baseline()).map(Baseline::value),
                        stored.stream()
                                .filter(it -> it.series() == indicator.running().number())
                                .map(Measurement::value))
                .toList();
        boolean upToHundred = QuantityParser.isPercentage(indicator.unit())
                && Stream.concat(known.stream(), targets(indicator)).noneMatch(UsualRange::isAboveHundred);
        double[] sorted = magnitudes(known.stream());
        if (sorted.length > 0) {
            return new UsualRange(sorted[0] / FACTOR, sorted[sorted.length - 1] * FACTOR, upToHundred);
        }
        UsualRange median = around(others);
        return new UsualRange(median.low, median.high, upToHundred);
    }

    /** The range around the median of these values. Without any, it excludes nothing. */
    public static UsualRange around(Stream<BigDecimal> values) {
        double[] sorted = magnitudes(values);
        if (sorted.length == 0) {
            return new UsualRange(0, Double.POSITIVE_INFINITY, false);
        }
        double median = sorted[(sorted.length - 1) / 2];
        return new UsualRange(median / FACTOR, median * FACTOR, false);
    }

    /** Whether the baseline, or else the targets, show that values as large as this one are usual. */
    public static boolean reaches(Indicator indicator, BigDecimal value) {
        UsualRange range = of(indicator, List.of(), targets(indicator));
        return Double.isFinite(range.high) && value.abs().doubleValue() < range.high && !range.exceedsPercentage(value);
    }

    /** Zero has no magnitude, so it is never excluded. */
    public boolean excludes(BigDecimal value) {
        double magnitude = value.abs().doubleValue();
        return exceedsPercentage(value) || (magnitude > 0 && (magnitude <= low || magnitude >= high));
    }

    boolean exceedsPercentage(BigDecimal value) {
        return upToHundred && isAboveHundred(value);
    }

    static Stream<BigDecimal> targets(Indicator indicator) {
        return indicator.running().targets().stream().map(it -> it.value());
    }

    private static boolean isAboveHundred(BigDecimal value) {
        return value.abs().compareTo(HUNDRED) > 0;
    }

    private static double[] magnitudes(Stream<BigDecimal> values) {
        return values.mapToDouble(it -> it.abs().doubleValue())
                .filter(it -> it > 0)
                .sorted()
                .toArray();
    }
}
