package org.hito.council.round;

import java.util.Optional;
import java.util.UUID;

/** The information that a round needs about the session that votes on it. Implemented by the session package. */
public interface SessionLookup {

    /** Whether the matter is the open agenda item of a session. */
    boolean isOpen(UUID item);

    /** Whether the matter is reserved for a session: it is on an agenda, or it may be decided only in a session. */
    boolean isOnAgenda(UUID item);

    /** Whether the person is currently present for that seat at the round's session. */
    boolean isPresent(UUID round, UUID seat, UUID person);

    /** Returns the session that votes on the round, or on whose agenda its matter waits. */
    Optional<UUID> of(UUID round, UUID item);

    /** Who is at the session of that round. Empty if no session with recorded officers voted on it. */
    Optional<SessionPresence> presence(UUID round);

    /** Whether hands were shown in the round. A member may object to their recorded hand until it is counted. */
    boolean hasHands(UUID round);

    /** Whether the current user may open the session's page, whole or with only their teams' items. */
    boolean isSeen(UUID session);

    /** The page of the round's session, if there is one and the current user may open it. */
    default Optional<String> page(Round round) {
        return of(round.id(), round.item().id()).filter(this::isSeen).map(it -> "/sessions/" + it);
    }
}
