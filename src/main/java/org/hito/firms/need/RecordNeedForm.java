package org.hito.firms.need;

import java.time.LocalDate;
import org.jspecify.annotations.Nullable;

/**
 * The form data for a firm's need. Fields whose values are already known are hidden.
 *
 * @param reached whether the firm answered, if it was called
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
