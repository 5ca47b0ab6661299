package org.hito.firms.need;

import java.time.LocalDate;
import org.jspecify.annotations.Nullable;

/**
 * What a firm says it needs; what is known already is not asked.
 *
 * @param reached whether a firm that was called said anything
 */
public record RecordNeedForm(
        @Nullable Reached reached,
        @Nullable String firm,
        @Nullable String what,
        @Nullable NeedArea area,
        @Nullable NeedSource source,
        @Nullable LocalDate saidOn) {

    public enum Reached {
        YES,
        NO
    }
}
