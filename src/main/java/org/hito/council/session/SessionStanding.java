package org.hito.council.session;

import java.util.Map;
import java.util.UUID;
import org.hito.council.round.Round;
import org.hito.initiative.InitiativeStatus;
import org.jspecify.annotations.Nullable;

/**
 * What the acting person is to a session, read once for all that may be done there.
 *
 * @param chairs presides over it; before it begins and while nobody presides, chairs its body
 * @param keeps is its secretary, or the acting one once it has begun
 * @param responsible is a regular or an acting officer, even if absent
 * @param initiatives where the initiatives of its points stand; read only for whoever runs it
 * @param voting the round of the point that is open, or null; read only for whoever runs it
 */
public record SessionStanding(
        UUID person,
        boolean chairs,
        boolean keeps,
        boolean responsible,
        Map<UUID, InitiativeStatus> initiatives,
        @Nullable Round voting) {

    /** Chair and secretary run it together. */
    public boolean runs() {
        return chairs || keeps;
    }

    /** Nobody may learn who votes what on the point that is open. */
    boolean secret() {
        return voting != null && voting.secret();
    }
}
