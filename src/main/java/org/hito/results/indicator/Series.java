package org.hito.results.indicator;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A period in which an indicator is measured against one baseline (starting value), with its targets. A new baseline
 * starts a new series, and only measurements of the same series are comparable.
 *
 * @param number from 1
 * @param baseline null until it is known
 * @param targets ordered by date
 * @param begunAt when a new baseline started it; null for the first series, which starts with the indicator
 */
public record Series(int number, @Nullable Baseline baseline, List<Target> targets, @Nullable Instant begunAt) {

    public Series(int number, @Nullable Baseline baseline, List<Target> targets) {
        this(number, baseline, targets, null);
    }
}
