package org.hito.workflow.task.form;

import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.UUID;
import org.hito.platform.Ids;
import org.jspecify.annotations.Nullable;

/**
 * Identifies the record for which a start form (a form that belongs to no task) was opened. A separate draft of the
 * form is saved for each record.
 *
 * @param about the initiative, body or firm that the form was opened for, or null for the community
 * @param chosen a record, such as a firm, that was chosen before opening the form, or null
 */
public record StartFormSubject(
        @Nullable UUID about, @Nullable UUID chosen) {

    /** Reads what {@link #toString()} wrote. */
    public static StartFormSubject of(String text) {
        String[] parts = text.split("/", 2);
        return new StartFormSubject(
                Ids.find(parts[0]).orElse(null),
                parts.length == 1 ? null : Ids.find(parts[1]).orElse(null));
    }

    /** @param thing its id, or any other text that identifies it */
    public StartFormSubject choosing(String thing) {
        return new StartFormSubject(
                about, Ids.find(thing).orElseGet(() -> UUID.nameUUIDFromBytes(thing.getBytes(StandardCharsets.UTF_8))));
    }

    /** Adds the choice that the submitting page carries, unless this topic already has one. */
    public StartFormSubject on(@Nullable String page) {
        StartFormSubject sent = page == null ? this : of(page);
        return chosen == null && Objects.equals(sent.about, about) ? sent : this;
    }

    @Override
    public String toString() {
        return Objects.toString(about, "") + (chosen == null ? "" : "/" + chosen);
    }
}
