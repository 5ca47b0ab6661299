package org.hito.results.reading;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.hito.results.indicator.Baseline;
import org.hito.results.indicator.Direction;
import org.hito.results.indicator.Series;

/** Calculates an indicator's expected value on any date, by linear interpolation between its baseline and targets. */
final class TargetPath {

    private static final int HUNDRED = 100;

    private final Baseline baseline;
    private final Direction direction;
    private final NavigableMap<LocalDate, BigDecimal> points = new TreeMap<>();

    TargetPath(Baseline baseline, Series series, Direction direction) {
        this.baseline = baseline;
        this.direction = direction;
        points.put(baseline.on(), baseline.value());
        series.targets().stream()
                .filter(it -> it.by().isAfter(baseline.on()))
                .forEach(it -> points.put(it.by(), it.value()));
    }

    NavigableMap<LocalDate, BigDecimal> points() {
        return points;
    }

    /** Returns the first point's value for earlier dates, and the last point's for later dates. */
    BigDecimal expected(LocalDate day) {
        Map.Entry<LocalDate, BigDecimal> before = points.floorEntry(day);
        Map.Entry<LocalDate, BigDecimal> after = points.ceilingEntry(day);
        if (before == null) {
            return points.firstEntry().getValue();
        }
        if (after == null || after.getKey().equals(before.getKey())) {
            return before.getValue();
        }
        BigDecimal way = after.getValue().subtract(before.getValue());
        return way.multiply(BigDecimal.valueOf(ChronoUnit.DAYS.between(before.getKey(), day)))
                .divide(
                        BigDecimal.valueOf(ChronoUnit.DAYS.between(before.getKey(), after.getKey())),
                        2,
                        RoundingMode.HALF_UP)
                .add(before.getValue());
    }

    /**
     * Returns how far a value is behind the expected one, as a percentage of the distance from the baseline to the next
     * target; 0 if it is not behind. If the target equals the baseline, it is a percentage of that value.
     */
    int lag(LocalDate day, BigDecimal measured) {
        BigDecimal gap = expected(day).subtract(measured);
        BigDecimal missing = direction == Direction.UP ? gap : gap.negate();
        if (missing.signum() <= 0) {
            return 0;
        }
        Map.Entry<LocalDate, BigDecimal> next = points.ceilingEntry(day);
        BigDecimal goal = (next == null ? points.lastEntry() : next).getValue();
        BigDecimal way = goal.subtract(baseline.value()).abs();
        BigDecimal whole = way.signum() == 0 ? goal.abs() : way;
        return whole.signum() == 0
                ? HUNDRED
                : missing.multiply(BigDecimal.valueOf(HUNDRED))
                        .divide(whole, 0, RoundingMode.HALF_UP)
                        .min(BigDecimal.valueOf(HUNDRED))
                        .intValue();
    }
}
