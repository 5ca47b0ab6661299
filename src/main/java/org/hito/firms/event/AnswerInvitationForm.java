package org.hito.firms.event;

import org.hito.firms.need.RecordNeedForm.Reached;
import org.jspecify.annotations.Nullable;

/**
 * A firm's reply to an invitation.
 *
 * @param reached whether the firm answered, if it was called
 * @param who who will attend
 * @param wish what the firm seeks or offers
 */
public record AnswerInvitationForm(
        @Nullable Reached reached,
        @Nullable GuestAnswer coming,
        @Nullable String who,
        @Nullable String wish) {}
