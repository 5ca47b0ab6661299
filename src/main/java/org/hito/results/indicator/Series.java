package org.hito.results.indicator;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.stream.Stream;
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
public record Series(
        int number,
        @Nullable Baseline baseline,
        List<Target> targets,
        @Nullable Instant begunAt) {

    public Series(int number, @Nullable Baseline baseline, List<Target> targets) {
        this(number, baseline, targets, null);
    }

    /** Takes the targets after the day from another version of this series. */
    Series withTargetsAfter(LocalDate day, Series other) {
        return new Series(
                number,
                baseline,
                Stream.concat(
                                targets.stream().filter(it -> !it.by().isAfter(day)),
                                other.targets.stream().filter(it -> it.by().isAfter(day)))
                        .toList(),
                begunAt);
    }
}
