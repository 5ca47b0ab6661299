package org.hito.identity.invitation;

import java.time.Instant;
import java.util.Set;
import java.util.UUID;
import org.hito.identity.Role;
import org.jspecify.annotations.Nullable;

/**
 * An invitation with its current state, without its secret.
 *
 * @param by the name of the inviting user
 * @param mailed whether the link was mailed rather than handed over
 * @param endedAt when it was accepted or withdrawn
 * @param mailRejected whether the mail server rejected the mail with the current link
 */
public record Invitation(
        UUID person,
        String username,
        String displayName,
        @Nullable String email,
        Set<Role> roles,
        State state,
        String by,
        Instant madeAt,
        Instant expiresAt,
        boolean mailed,
        @Nullable Instant endedAt,
        boolean mailRejected) {

    public enum State {
        WAITING,
        EXPIRED,
        TAKEN_UP,
        WITHDRAWN
    }

    Invitation withRejectedMail() {
        return new Invitation(
                person, username, displayName, email, roles, state, by, madeAt, expiresAt, mailed, endedAt, true);
    }

    /** Whether another link can be made. */
    public boolean open() {
        return state != State.TAKEN_UP;
    }
}
