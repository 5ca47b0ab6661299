package org.hito.assurance.analysis;

import java.util.List;
import org.hito.workflow.engine.ProcessStatistics.Count;
import org.jspecify.annotations.Nullable;

/** How precisely a user may see process statistics: exactly, or anonymised by rounding and by withholding small counts. */
public enum Disclosure {
    /** For those who may open every case that was counted. */
    EXACT,
    /** Small counts are withheld, and the others are rounded so that subtracting them does not reveal a small one. */
    ANONYMOUS;

    /** The fewest different subjects behind an anonymous number, and the unit to which it is rounded. */
    public static final int MINIMUM = 5;

    boolean shows(Count count) {
        return this == EXACT || count.subjects() >= MINIMUM;
    }

    /** One hidden path could be worked out from the others, and a path that everybody took reveals everybody's answer. */
    boolean showsChoice(List<Count> takenPaths) {
        return this == EXACT || takenPaths.size() > 1 && takenPaths.stream().allMatch(this::shows);
    }

    int cases(Count count) {
        return round(count.cases());
    }

    /** Null if the whole is empty or withheld. */
    @Nullable
    Integer percent(int part, Count whole) {
        return whole.cases() == 0 || !shows(whole) ? null : round(100.0 * part / whole.cases());
    }

    private int round(double value) {
        int unit = this == EXACT ? 1 : MINIMUM;
        return (int) Math.round(value / unit) * unit;
    }
}
