package org.hito.council.session;

import java.util.Map;
import java.util.UUID;
import org.hito.council.round.MatterHandlers;
import org.hito.council.round.Round;
import org.hito.initiative.InitiativeStatus;
import org.hito.platform.Permission;
import org.jspecify.annotations.Nullable;

/**
 * The current user's roles in a session, loaded once for all permission checks.
 *
 * @param chairs presides over it; before it begins and while nobody presides, chairs its body
 * @param keeps is its secretary, or the acting one once it has begun
 * @param responsible is a regular or an acting officer, even if absent
 * @param initiatives the status of the initiatives on its agenda; loaded only for the chair and secretary
 * @param voting the round of the open agenda item, or null; loaded only for the chair and secretary
 */
public record SessionRoles(
        UUID person,
        boolean chairs,
        boolean keeps,
        boolean responsible,
        Map<UUID, InitiativeStatus> initiatives,
        @Nullable Round voting) {

    /** Whether the user runs the session, as chair or secretary. */
    public boolean runs() {
        return chairs || keeps;
    }

    /** Whether the vote on the open agenda item is secret. */
    public boolean secret() {
        return voting != null && voting.secret();
    }

    /** Refused while the open agenda item is a request that the user wrote. */
    public Permission conductOfVote(MatterHandlers matters) {
        return voting == null ? Permission.granted() : matters.conductOfVote(voting.item(), person);
    }
}
