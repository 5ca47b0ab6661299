package org.hito.council.minutes;

import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * An agenda item in draft minutes.
 *
 * @param number its fixed number on the agenda; {@link #BESIDE} is other business outside the agenda
 * @param place its position in the minutes, from 1
 * @param wording the latest edit, or null if there is none
 */
public record DraftPoint(
        UUID id,
        UUID minutes,
        int number,
        int place,
        @Nullable Wording wording) {

    public static final int BESIDE = 0;

    /**
     * One version of the text written for an agenda item.
     *
     * @param title the title in the minutes
     * @param discussed the summary of the discussion; may be empty
     * @param recommendations of an advisory council, one per line
     */
    public record Wording(
            UUID id, int ordinal, String title, String discussed, String recommendations, UUID by, Instant at) {}

    public @Nullable UUID wordingId() {
        return wording == null ? null : wording.id();
    }

    /** Whether an editor changed the generated title. */
    public boolean isRenamed(String recorded) {
        return wording != null && !wording.title().equals(recorded);
    }

    public boolean outsideAgenda() {
        return number == BESIDE;
    }
}
