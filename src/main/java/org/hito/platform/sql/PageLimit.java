package org.hito.platform.sql;

import org.hito.platform.problem.BadInput;
import org.jspecify.annotations.Nullable;

/** Validates the page size of a list: 1 to 200, 50 by default. */
public final class PageLimit {

    public static final int DEFAULT = 50;
    public static final int MAX = 200;

    private PageLimit() {}

    public static int of(@Nullable Integer requested) {
        if (requested == null) {
            return DEFAULT;
        }
        if (requested < 1 || requested > MAX) {
            throw new BadInput("problem.bad-limit", MAX);
        }
        return requested;
    }
}
