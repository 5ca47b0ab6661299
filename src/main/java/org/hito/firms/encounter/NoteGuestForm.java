package org.hito.firms.encounter;

import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * What the team learned of a firm on the list.
 *
 * @param who comes for it
 * @param grounds why it is taken off
 */
public record NoteGuestForm(
        UUID firm, Said said, @Nullable String who, @Nullable String wish, @Nullable String grounds) {

    /** The first one moves forward. */
    public enum Said {
        COMES,
        DOES_NOT,
        TAKEN_OFF
    }
}
