package org.hito.council.minutes;

import java.time.LocalDate;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What the form {@code word-point} asks. */
public record WordPointForm(
        String title, @Nullable String discussed, @Nullable String recommendations, @Nullable List<Row> tasks) {

    /**
     * Something that was agreed to be done.
     *
     * @param person username, or null
     * @param name of somebody without an account, or null
     */
    public record Row(String text, @Nullable String person, @Nullable String name, LocalDate until) {

        boolean named() {
            return name != null && !name.isBlank();
        }
    }
}
