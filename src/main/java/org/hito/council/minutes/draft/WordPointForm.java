package org.hito.council.minutes.draft;

import java.time.LocalDate;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The fields of the form {@code word-point}, which edits an agenda item in draft minutes. */
record WordPointForm(
        String title,
        @Nullable String discussed,
        @Nullable String recommendations,
        @Nullable List<Row> tasks) {

    /**
     * An action item.
     *
     * @param person username, or null
     * @param name of an assignee without an account, or null
     */
    public record Row(
            String text, @Nullable String person, @Nullable String name, LocalDate until) {

        boolean named() {
            return name != null && !name.isBlank();
        }
    }
}
