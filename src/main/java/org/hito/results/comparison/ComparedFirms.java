package org.hito.results.comparison;

import org.hito.results.indicator.Indicator;

/**
 * One indicator compared between participating and other firms.
 *
 * @param missing how many participating firms have no value in that year
 */
public record ComparedFirms(Indicator indicator, FirmGroup tookPart, FirmGroup others, int missing) {

    /** Returns the indicator's name. */
    public String name() {
        return indicator.name();
    }

    public ComparisonReliability reach() {
        return ComparisonReliability.of(tookPart, others, missing);
    }
}
