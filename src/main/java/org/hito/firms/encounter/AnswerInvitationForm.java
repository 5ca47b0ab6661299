package org.hito.firms.encounter;

import org.hito.firms.need.RecordNeedForm.Reached;
import org.jspecify.annotations.Nullable;

/**
 * What a firm says to an invitation.
 *
 * @param reached whether a firm that was called said anything
 * @param who comes
 * @param wish what it looks for or offers
 */
public record AnswerInvitationForm(
        @Nullable Reached reached, @Nullable GuestAnswer coming, @Nullable String who, @Nullable String wish) {}
