package org.hito.firms.event;

import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The form data for recording a guest's reply or removing the guest.
 *
 * @param who who attends for the firm
 * @param grounds the reason for the removal
 */
record NoteGuestForm(
        UUID firm,
        GuestUpdate said,
        @Nullable String who,
        @Nullable String wish,
        @Nullable String grounds) {

    /** The first constant is the positive choice. */
    public enum GuestUpdate {
        COMES,
        DOES_NOT,
        TAKEN_OFF
    }
}
