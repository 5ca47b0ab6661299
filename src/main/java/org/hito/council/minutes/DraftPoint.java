package org.hito.council.minutes;

import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A point of the agenda in a draft.
 *
 * @param number on the agenda, which it keeps; {@link #BESIDE} is what was said outside of its points
 * @param place in the order of the minutes, from 1
 * @param wording the last one, or null while nobody has worded it
 */
public record DraftPoint(UUID id, UUID minutes, int number, int place, @Nullable Wording wording) {

    static final int BESIDE = 0;

    /**
     * What somebody wrote.
     *
     * @param title as minutes call the point
     * @param discussed empty where nothing is told
     * @param recommendations of an advisory council, one per line
     */
    public record Wording(
            UUID id, int ordinal, String title, String discussed, String recommendations, UUID by, Instant at) {}

    public @Nullable UUID worded() {
        return wording == null ? null : wording.id();
    }

    /** Somebody gave it another title than the record. */
    boolean isRenamed(String recorded) {
        return wording != null && !wording.title().equals(recorded);
    }

    public boolean beside() {
        return number == BESIDE;
    }
}
