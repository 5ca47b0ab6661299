package org.hito.results.reading;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.stream.Stream;

/** The y axis of a chart: round limits that enclose all values, a few steps apart. */
record ChartScale(BigDecimal low, BigDecimal high, BigDecimal step) {

    private static final BigDecimal STEPS = BigDecimal.valueOf(4);
    private static final List<BigDecimal> ROUND =
            List.of(BigDecimal.ONE, BigDecimal.valueOf(2), BigDecimal.valueOf(5), BigDecimal.TEN);

    static ChartScale of(List<BigDecimal> values) {
        BigDecimal least = values.stream().reduce(BigDecimal::min).orElse(BigDecimal.ZERO);
        BigDecimal most = values.stream().reduce(BigDecimal::max).orElse(BigDecimal.ONE);
        BigDecimal range = most.compareTo(least) == 0 ? most.abs().max(BigDecimal.ONE) : most.subtract(least);
        BigDecimal step = rounded(range.divide(STEPS, 6, RoundingMode.UP));
        BigDecimal low = least.divide(step, 0, RoundingMode.FLOOR).multiply(step);
        BigDecimal high = most.divide(step, 0, RoundingMode.CEILING).multiply(step);
        return new ChartScale(low, high.compareTo(low) == 0 ? high.add(step) : high, step);
    }

    private static BigDecimal rounded(BigDecimal step) {
        BigDecimal power = BigDecimal.ONE.scaleByPowerOfTen(step.precision() - step.scale() - 1);
        return ROUND.stream()
                .map(power::multiply)
                .filter(it -> it.compareTo(step) >= 0)
                .findFirst()
                .orElseThrow();
    }

    List<BigDecimal> lines() {
        return Stream.iterate(low, it -> it.compareTo(high) <= 0, it -> it.add(step))
                .toList();
    }

    double share(BigDecimal value) {
        return value.subtract(low).doubleValue() / high.subtract(low).doubleValue();
    }
}
