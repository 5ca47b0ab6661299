package org.hito.results.comparison;

/** How reliable a comparison of firms is. It never shows a cause, because participants select themselves. */
public enum ComparisonReliability {
    /** Both groups are large, and few values are missing. */
    FAIR,
    WEAK,
    /** One of the groups is too small to say anything. */
    NONE;

    private static final int MANY = 30;

    /** @param missing how many participating firms have no value */
    static ComparisonReliability of(FirmGroup tookPart, FirmGroup others, int missing) {
        if (!tookPart.told() || !others.told()) {
            return NONE;
        }
        return Math.min(tookPart.firms(), others.firms()) >= MANY && 2 * missing < tookPart.firms() ? FAIR : WEAK;
    }
}
