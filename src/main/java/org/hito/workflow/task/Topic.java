package org.hito.workflow.task;

import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.UUID;
import org.hito.platform.Ids;
import org.jspecify.annotations.Nullable;

/**
 * What a start form is filled in about; each topic has a draft of its own.
 *
 * @param about the initiative, body, firm ... that the form was asked for, or null for the community
 * @param chosen what was chosen on the way to the form, a firm for instance, or null
 */
public record Topic(@Nullable UUID about, @Nullable UUID chosen) {

    /** Reads what {@link #toString()} wrote. */
    public static Topic of(String text) {
        String[] parts = text.split("/", 2);
        return new Topic(
                Ids.find(parts[0]).orElse(null),
                parts.length == 1 ? null : Ids.find(parts[1]).orElse(null));
    }

    /** @param thing its id, or whatever else tells it from others of its kind */
    Topic choosing(String thing) {
        return new Topic(
                about, Ids.find(thing).orElseGet(() -> UUID.nameUUIDFromBytes(thing.getBytes(StandardCharsets.UTF_8))));
    }

    /** The same with what was chosen on the way to the page that sends the form, where nothing else tells it. */
    Topic on(@Nullable String page) {
        Topic sent = page == null ? this : of(page);
        return chosen == null && Objects.equals(sent.about, about) ? sent : this;
    }

    @Override
    public String toString() {
        return Objects.toString(about, "") + (chosen == null ? "" : "/" + chosen);
    }
}
