package org.hito.results.comparison;

import java.math.BigDecimal;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The median of an indicator in a group of firms. It is withheld for small groups, where it could reveal one firm's value.
 *
 * @param firms the number of firms with a value
 * @param median null if there are too few firms
 * @param change the median percentage change since the previous year, over the firms with both values; null if there are too
 *     few
 */
public record FirmGroup(
        int firms, @Nullable BigDecimal median, @Nullable BigDecimal change) {

    /** The smallest group whose median is shown. */
    static final int FEWEST = 5;

    static FirmGroup of(List<BigDecimal> values, List<BigDecimal> changes) {
        return new FirmGroup(values.size(), median(values), median(changes));
    }

    private static @Nullable BigDecimal median(List<BigDecimal> values) {
        if (values.size() < FEWEST) {
            return null;
        }
        List<BigDecimal> sorted = values.stream().sorted().toList();
        int half = sorted.size() / 2;
        return sorted.size() % 2 == 1
                ? sorted.get(half)
                : sorted.get(half - 1).add(sorted.get(half)).divide(BigDecimal.valueOf(2));
    }

    public boolean told() {
        return median != null;
    }
}
